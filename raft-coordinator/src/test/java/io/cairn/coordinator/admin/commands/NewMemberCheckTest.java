package io.cairn.coordinator.admin.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.GroupChangeException;
import io.cairn.process.HostPort;
import org.junit.jupiter.api.Test;

class NewMemberCheckTest {
  private static final ClusterMember C4 =
      new ClusterMember("c4", new HostPort("h", 7), new HostPort("h", 8), new HostPort("h", 9));

  private static String judged(String view) throws Exception {
    return NewMemberCheck.refusal(
            C4, "k1", false, Answers.read(view.replace('\'', '"'), ReplicaInfo.class), "")
        .map(GroupChangeException::reason)
        .map(Enum::name)
        .orElse("");
  }

  @Test
  void onlyAnEmptyOneOrOneOfThisClusterMayJoin() throws Exception {
    assertEquals("", judged("{'id':'c4','raft':'h:7','clusterId':'','empty':true}"));
    assertEquals("", judged("{'id':'c4','raft':'h:7','clusterId':'k1','empty':false}"));
    assertEquals("CONFLICT", judged("{'id':'c4','raft':'h:7','clusterId':'k2','empty':false}"));
    assertEquals("CONFLICT", judged("{'id':'c4','raft':'h:7','clusterId':'','empty':false}"));
  }

  @Test
  void itMustBeTheOneThatIsMeant() throws Exception {
    assertEquals("CONFLICT", judged("{'id':'c5','raft':'h:7','empty':true}"));
    assertEquals("CONFLICT", judged("{'id':'c4','raft':'h:6','empty':true}"));
    assertEquals("CONFLICT", judged("{'detail':'some other service'}"));
    assertEquals(
        GroupChangeException.Reason.UNREACHABLE,
        NewMemberCheck.refusal(C4, "k1", false, null, "no answer").orElseThrow().reason());
  }
}
