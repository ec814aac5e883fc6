package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.admin.SilentGroup;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.codec.ReleasedLog;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.replication.ReplicaStatus;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.RequestLog;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.process.HostPort;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what earlier releases have computed from a log with what this release computes. */
class MixedReleasesTest {
  private static final HostPort ADDRESS = new HostPort("127.0.0.1", 1);
  private static final ClusterMember MEMBER = new ClusterMember("c1", ADDRESS, ADDRESS, ADDRESS);
  private static final long INDEX = 900;

  @ParameterizedTest
  @CsvSource({"0.1.0, false", "0.2.0, false", "0.3.0, true", "0.4.0, true"})
  void theReplayDiffersFromTheSnapshotAtMostInTexts(String release, boolean sameTexts)
      throws IOException {
    ReleasedLog log = ReleasedLog.of(release);
    ClusterState replayed = log.replayed();

    assertEquals(log.hash(), log.snapshot().stateHash());
    assertEquals(log.snapshot().hash(false), replayed.hash(false));
    assertEquals(sameTexts, log.hash() == replayed.stateHash());

    ClusterState raised = ReleasedLog.raised(replayed);
    assertTrue(raised.hasLevel(RuleLevel.HASH_WITHOUT_TEXTS));
    assertEquals(ReleasedLog.raised(log.snapshot()).stateHash(), raised.stateHash());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0", "0.4.0"})
  void theLogHasManyRefusalsAndAStopDuringARescale(String release) throws IOException {
    ReleasedLog log = ReleasedLog.of(release);
    Set<String> stops = new HashSet<>();
    for (Batch entry : log.entries()) {
      if (entry.events().get(0) instanceof JobEvent.StopJob stop
          && stop.mode() == StopMode.SAVEPOINT) {
        stops.add(stop.requestId());
      }
    }
    Set<String> reasons = new HashSet<>();
    boolean duringRescale = false;
    for (RequestLog.Answer answer : log.snapshot().requests().answers().values()) {
      if (answer.outcome() instanceof Outcome.Rejected refusal) {
        reasons.add(refusal.reason().replaceAll("[0-9]+|[A-Z]{4,}", ""));
        duringRescale |=
            refusal.reason().contains("rescal") && stops.stream().anyMatch(answer.key()::endsWith);
      }
    }
    assertTrue(reasons.size() >= 20, reasons.toString());
    assertTrue(duringRescale, reasons.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0", "0.4.0"})
  void anUpgradedReplicaAgreesAlthoughItsSnapshotHasTheOldTexts(String release) throws IOException {
    ReleasedLog log = ReleasedLog.of(release);
    for (long asked : new long[] {0, INDEX}) {
      assertEquals("OK", judge(log.replayed(), reported(log.snapshot(), asked)).verdict());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0", "0.4.0"})
  void aRealDifferenceIsFoundBeforeAndAfterTheLevelIsRaised(String release) throws IOException {
    ReleasedLog log = ReleasedLog.of(release);
    ClusterState here = log.replayed();
    ClusterState wrong = log.snapshot().with().lastJob(here.lastJob() + 1).done();
    for (long asked : new long[] {0, INDEX}) {
      for (MemberHealth member :
          List.of(
              judge(here, reported(wrong, asked)),
              judge(ReleasedLog.raised(here), reported(ReleasedLog.raised(wrong), asked)))) {
        assertEquals("DIFFERS", member.verdict());
        assertEquals("diverged", HealthReport.statusOf(List.of(member)));
      }
    }
  }

  private static MemberHealth judge(ClusterState here, ReplicaInfo other) {
    Cluster cluster = clusterWith(here);
    return new ReplicaComparison(cluster, cluster.group().status())
        .judge(List.of(new ReplicaComparison.Answer(MEMBER, other, "")))
        .get(0);
  }

  /**
   * Returns what a replica of this release reports if it is asked about an index, or about none.
   */
  private static ReplicaInfo reported(ClusterState state, long asked) {
    Cluster cluster = clusterWith(state);
    ReplicaInfo.Observations none = Answers.read("{}", ReplicaInfo.Observations.class);
    return new ReplicaRoute(cluster, () -> none, Runnable::run)
        .view(cluster.group().status(), asked);
  }

  /** Returns a cluster whose replica has the hashes of this state at {@link #INDEX}. */
  private static Cluster clusterWith(ClusterState state) {
    InMemoryReplicatedState replica = new InMemoryReplicatedState();
    replica.applyAsOther(List.of(new MemberEvent.Bootstrap(state.clusterId())));
    SilentGroup group =
        new SilentGroup(replica) {
          @Override
          public ReplicaStatus status() {
            return new ReplicaStatus(
                1, INDEX, INDEX, state.stateHash(), state.hash(false), List.of(ADDRESS));
          }

          @Override
          public OptionalLong stateHashAt(long index) {
            return index == INDEX ? OptionalLong.of(state.stateHash()) : OptionalLong.empty();
          }

          @Override
          public OptionalLong hashWithoutTextsAt(long index) {
            return index == INDEX ? OptionalLong.of(state.hash(false)) : OptionalLong.empty();
          }
        };
    return new Cluster(
        replica,
        group,
        new CurrentMembership(new Membership("c1", List.of(MEMBER)), replica::state));
  }
}
