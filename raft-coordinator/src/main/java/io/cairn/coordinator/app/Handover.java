package io.cairn.coordinator.app;

import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.ReplicatedState;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership before a coordinator stops. The others would notice its end and elect a
 * leader too, but a pod's address can vanish with its process, and they then wait for a timeout.
 */
final class Handover {
  private static final Logger LOG = LoggerFactory.getLogger(Handover.class);

  /** This allows for several tries, and leaves time within the 10 s that Docker gives a process. */
  private static final Duration BOUND = Duration.ofSeconds(4);

  /**
   * How long to wait for a successor once this replica has stepped down. If none appears, the
   * others are probably stopping too.
   */
  private static final Duration ELECTION = Duration.ofSeconds(1);

  private static final long LOOK_MILLIS = 10;

  private Handover() {}

  /** Returns when another coordinator leads, or when that cannot be expected soon. */
  static void perform(Cluster cluster) throws InterruptedException {
    ReplicatedState replica = cluster.replica();
    String self = cluster.members().selfId();
    if (!replica.leadership().isReady() || cluster.group().status().voters().size() < 2) {
      return;
    }
    replica.explainHandover("because it was told to stop");
    long begun = System.nanoTime();
    long ledUntil = begun;
    boolean requested = false;
    while (System.nanoTime() - begun < BOUND.toNanos()
        && System.nanoTime() - ledUntil < ELECTION.toNanos()) {
      Leadership now = replica.leadership();
      Optional<String> successor = now.leaderId().filter(id -> !id.equals(self));
      if (successor.isPresent()) {
        LOG.info("told to stop; {} has taken over the leadership", successor.get());
        return;
      }
      if (now.isReady()) {
        ledUntil = System.nanoTime();
        // This replica learns a moment late that it has stepped down. Meanwhile jraft refuses
        // further requests, because the first transfer is in progress.
        requested |= replica.transferLeadership();
        if (!requested) {
          break;
        }
      }
      Thread.sleep(LOOK_MILLIS);
    }
    LOG.info("told to stop; no other coordinator has taken over the leadership");
  }
}
