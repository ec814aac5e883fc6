package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.entity.NodeId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.timer.Timer;
import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.replication.ReplicationSettings;
import io.cairn.coordinator.replication.election.RaftTimers;
import io.cairn.coordinator.replication.rpc.JraftAddresses;
import io.cairn.process.HostPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The timer that ends a candidate's wait for votes. */
@Tag("slow")
class VoteTimerTest {
  /** A candidate waits 16 times as long for votes, which is longer than this test waits. */
  private static final Duration TIMEOUT = Duration.ofMillis(1_500);

  private final AtomicBoolean fired = new AtomicBoolean();

  @Test
  void closedConnectionsBringTheTimerForwardAndNeverPostponeIt(@TempDir Path directory) {
    HostPort unused = TestCluster.loopback(1);
    ClusterMember self = new ClusterMember("c1", unused, unused, unused);
    ReplicationSettings settings =
        new ReplicationSettings(
            new Membership(self.id(), List.of(self)),
            directory,
            true,
            TIMEOUT,
            TIMEOUT.multipliedBy(16),
            Duration.ZERO,
            Duration.ZERO);
    NodeId node = new NodeId("vote-timer", new PeerId(JraftAddresses.endpoint(unused), 0));
    try (LeaderLookout lookout = new LeaderLookout(settings, node, List::of)) {
      Timer timer = new RaftTimers().getVoteTimer(false, "votes-" + node);
      try {
        timer.newTimeout(timeout -> fired.set(true), 1, TimeUnit.DAYS);
        Await.until(
            "the vote timer fires",
            () -> {
              lookout.connectionLost();
              return fired.get();
            });
      } finally {
        timer.stop();
      }
    }
  }
}
