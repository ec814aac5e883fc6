package io.cairn.coordinator.replication;

import static io.cairn.coordinator.replication.node.TestCluster.freePort;
import static io.cairn.coordinator.replication.node.TestCluster.loopback;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.replication.node.JraftReplicatedState;
import io.cairn.coordinator.replication.node.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only replica of a cluster elects itself while jraft is still opening it. */
class SingleReplicaStartTest {
  private static final int STARTS = 10;

  private final List<String> faults = new CopyOnWriteArrayList<>();

  @TempDir Path directory;

  /** A timeout of one millisecond has the same effect as an overloaded machine. */
  @Test
  void anElectionThatTimesOutDuringTheStartIsNotReportedAsDamage() throws IOException {
    ClusterMember self = new ClusterMember("c1", loopback(freePort()), loopback(1), loopback(1));
    for (int start = 1; start <= STARTS; start++) {
      assertDoesNotThrow(
              () -> TestCluster.started(() -> replica(self, Duration.ofMillis(1))),
              "start " + start)
          .close();
    }
    assertEquals(List.of(), faults);
  }

  private JraftReplicatedState replica(ClusterMember self, Duration timeout) {
    Membership alone = new Membership(self.id(), List.of(self));
    return new JraftReplicatedState(
        new ReplicationSettings(alone, directory, true, timeout, timeout, Duration.ZERO),
        (what, cause) -> faults.add(what));
  }
}
