package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.admin.SilentGroup;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.replication.ReplicaStatus;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.process.HostPort;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicaComparisonTest {
  private static final HostPort RAFT = new HostPort("127.0.0.1", 1);

  private final InMemoryReplicatedState replica = new InMemoryReplicatedState();
  private final ClusterMember self = new ClusterMember("c1", RAFT, RAFT, RAFT);
  private Cluster cluster;
  private ReplicaStatus status;

  @BeforeEach
  void begin() {
    replica.applyAsOther(List.of(new MemberEvent.Bootstrap("k1")));
    replica.takeLeadership();
    SilentGroup group = new SilentGroup(replica);
    cluster =
        new Cluster(
            replica,
            group,
            new CurrentMembership(new Membership("c1", List.of(self)), replica::state));
    status = group.status();
  }

  private MemberHealth judged(String json) throws Exception {
    ReplicaInfo answer =
        Answers.read(json.formatted(status.appliedIndex(), hash()), ReplicaInfo.class);
    return new ReplicaComparison(cluster, status)
        .judge(List.of(new ReplicaComparison.Answer(self, answer, "")))
        .get(0);
  }

  private String hash() {
    return ReplicaRoute.hex(status.hashWithoutTexts());
  }

  private void assertJudged(ReplicaComparison.Verdict verdict, String json) throws Exception {
    assertEquals(verdict.name(), judged(json).verdict(), json);
  }

  @Test
  void theAskedIndexIsComparedFirst() throws Exception {
    String same =
        "{'id':'c1','clusterId':'k1','appliedIndex':99,'hashWithoutTexts':'later',"
            + "'askedIndex':%d,'askedHash':'worded','askedHashWithoutTexts':'%s'}";
    assertJudged(ReplicaComparison.Verdict.OK, json(same));
    assertJudged(ReplicaComparison.Verdict.DIFFERS, json(same.replace("%s", "00%%s")));
  }

  @Test
  void withoutItTheReplicaSOwnIndexIsComparedIfItIsKnownHere() throws Exception {
    String own =
        "{'id':'c1','clusterId':'k1','appliedIndex':%d,'stateHash':'worded',"
            + "'hashWithoutTexts':'%s'}";
    assertJudged(ReplicaComparison.Verdict.OK, json(own));
    assertJudged(ReplicaComparison.Verdict.DIFFERS, json(own.replace("%s", "00%%s")));
    assertJudged(ReplicaComparison.Verdict.NOT_COMPARED, json(own.replace("%d", "%d7")));
    assertJudged(ReplicaComparison.Verdict.LAGS, json(own.replace("%d", "0")).replace("%s", "x"));
  }

  @Test
  void whoIsEmptyForeignOrSilentIsNotCompared() throws Exception {
    assertJudged(ReplicaComparison.Verdict.EMPTY, json("{'id':'c1','clusterId':''}"));
    assertJudged(ReplicaComparison.Verdict.FOREIGN, json("{'id':'c1','clusterId':'k2'}"));
    assertJudged(ReplicaComparison.Verdict.FOREIGN, json("{'id':'c7','clusterId':'k1'}"));
    MemberHealth silent =
        new ReplicaComparison(cluster, status)
            .judge(List.of(new ReplicaComparison.Answer(self, null, "no answer at h:3")))
            .get(0);
    assertEquals("UNREACHABLE", silent.verdict());
    assertEquals("no answer at h:3", silent.detail());
  }

  @Test
  void aReplicaWithoutStateCallsNobodyForeignAndARestartedOneIsNotEmpty() throws Exception {
    assertJudged(
        ReplicaComparison.Verdict.LAGS, json("{'id':'c1','clusterId':'','lastLogIndex':9}"));
    InMemoryReplicatedState empty = new InMemoryReplicatedState();
    cluster = new Cluster(empty, new SilentGroup(empty), cluster.members());

    assertJudged(ReplicaComparison.Verdict.NOT_COMPARED, json("{'id':'c1','clusterId':'k1'}"));
  }

  private static String json(String quoted) {
    return quoted.replace('\'', '"').replace("00%%s", "00%s");
  }
}
