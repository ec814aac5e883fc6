package io.cairn.chaos.faults;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import io.cairn.chaos.faults.net.LinkState;
import io.cairn.chaos.faults.net.Partition;
import io.cairn.localcluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real processes whose network fails: no checkpoint is lost or aborted, no task restarted, the
 * states are equal afterwards and the output is exact.
 */
@Tag("slow")
class NetworkFaultsIT {
  /** So that a checkpoint is for a while one with some acks and not all. */
  private static final long SLOW_UPLOAD_BYTES_PER_SECOND = 60_000;

  /** What a checkpoint is once it has been completed. */
  private static final Set<String> COMPLETED = Set.of("COMPLETED", "SUBSUMED", "DISCARDED");

  @TempDir Path root;

  @Test
  void theCheckpointInFlightOutlivesTheIsolationOfItsLeader() throws Exception {
    try (FaultyCluster cluster = new FaultyCluster(root, 3, 2, SLOW_UPLOAD_BYTES_PER_SECOND)) {
      cluster.startAll();
      FlightsUnderFault flights = FlightsUnderFault.submit(cluster, 4);
      String old = cluster.leader();
      long inFlight = flights.awaitSomeAcks(old);
      // From the agents too: what it knows of the rest of the world is nothing.
      List<String> all = new java.util.ArrayList<>(cluster.coordinators());
      all.addAll(cluster.agents());
      inject(cluster, Partition.isolate(old, all), LinkState.CUT);

      List<String> majority = others(cluster, old);
      String next = cluster.leader(majority);
      assertNotEquals(old, next);
      flights.awaitCompleted(next, inFlight);
      // The history is a file, which may be written after the API has answered.
      Await.until(
          FaultyCluster.BOUND,
          () -> flights.completed(next, inFlight),
          () -> "checkpoint " + inFlight + " is completed under its id");
      flights.awaitProgress(majority);
      cluster.network().heal();
      flights.assertUnharmed();
      // Not by its history: it may have caught up by a snapshot, which tells no events.
      String learnt = flights.stateOf(inFlight, old);
      assertTrue(COMPLETED.contains(learnt), "the isolated one has learnt of it: " + learnt);
    }
  }

  @Test
  @Tag("full")
  void progressIsMadeInEveryPartitionThatLeavesAMajorityAndAfterTheOthers() throws Exception {
    try (FaultyCluster cluster = new FaultyCluster(root, 3, 2, SLOW_UPLOAD_BYTES_PER_SECOND)) {
      cluster.startAll();
      FlightsUnderFault flights = FlightsUnderFault.submit(cluster, 8);
      List<String> all = cluster.coordinators();
      flights.awaitProgress(all);

      String leader = cluster.leader();
      inject(cluster, Partition.mute(leader, all), LinkState.CUT);
      flights.awaitProgress(others(cluster, leader));
      cluster.network().heal();

      flights.awaitProgress(all);
      leader = cluster.leader();
      inject(cluster, Partition.deaf(leader, all), LinkState.CUT);
      cluster.network().heal();
      flights.awaitProgress(all);

      String follower = others(cluster, cluster.leader()).get(0);
      inject(cluster, Partition.isolate(follower, all), LinkState.CUT);
      flights.awaitProgress(others(cluster, follower));
      cluster.network().heal();
      flights.awaitProgress(all);

      leader = cluster.leader();
      inject(cluster, Partition.bridge(others(cluster, leader).get(0), all), LinkState.CUT);
      flights.awaitProgress(all);
      cluster.network().heal();

      inject(cluster, Partition.majorityRing(all), LinkState.CUT);
      cluster.network().heal();
      flights.awaitProgress(all);

      inject(cluster, Partition.halves(all), LinkState.CUT);
      flights.awaitProgress(all.subList(1, 3));
      cluster.network().heal();
      flights.assertUnharmed();
    }
  }

  @Test
  @Tag("full")
  void aBadNetworkIsSlowAndNothingElse() throws Exception {
    try (FaultyCluster cluster = new FaultyCluster(root, 3, 2, SLOW_UPLOAD_BYTES_PER_SECOND)) {
      cluster.startAll();
      FlightsUnderFault flights = FlightsUnderFault.submit(cluster, 8);
      List<String> all = cluster.coordinators();
      flights.awaitProgress(all);
      Set<Pair> everywhere = Partition.between(all);
      for (LinkState bad :
          List.of(
              LinkState.late(Duration.ofMillis(40)),
              LinkState.lossy(3),
              LinkState.narrow(100_000))) {
        inject(cluster, everywhere, bad);
        flights.awaitProgress(all);
        cluster.network().heal();
        flights.awaitProgress(all);
      }
      assertTrue(cluster.network().reset(everywhere) >= 2, "there were connections to reset");
      flights.awaitProgress(all);
      flights.assertUnharmed();
    }
  }

  private static List<String> others(FaultyCluster cluster, String but) {
    return cluster.coordinators().stream().filter(name -> !name.equals(but)).toList();
  }

  /** Returns when each of the links has harmed something: heartbeats go over all that are used. */
  private static void inject(FaultyCluster cluster, Set<Pair> pairs, LinkState state) {
    FaultNetwork network = cluster.network();
    long before = network.affected(pairs);
    network.set(pairs, state);
    Await.until(
        FaultyCluster.BOUND,
        () -> network.affected(pairs) >= before + pairs.size(),
        () -> "the fault " + state + " between " + pairs + " is hit");
  }
}
