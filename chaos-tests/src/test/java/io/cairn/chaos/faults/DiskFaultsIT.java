package io.cairn.chaos.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.chaos.faults.disk.Damage;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.localcluster.Await;
import io.cairn.process.ExitCode;
import io.cairn.process.HostPort;
import io.cairn.process.launch.ChildProcess;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real processes whose disks fail. The damages are drawn from a seed, which {@code -Dcairn.seed}
 * repeats.
 */
@Tag("full")
class DiskFaultsIT {
  private static final long SEED = Long.getLong("cairn.seed", System.nanoTime() & 0xffffff);
  private static final long SLOW_UPLOAD_BYTES_PER_SECOND = 60_000;
  private static final int DISK_MEGABYTES = 256;
  private static final int TRIES = 20;

  @TempDir Path root;

  @Test
  void aCoordinatorWaitsWithAFullDiskAndHaltsWithAFailedOneAndIsNotMissed() throws Exception {
    Optional<String> missing = SmallDisk.missing();
    assumeTrue(missing.isEmpty(), "skipped: " + missing.orElse(""));
    try (SmallDisk first = SmallDisk.create(root.resolve("disk1"), DISK_MEGABYTES);
        SmallDisk second = SmallDisk.create(root.resolve("disk2"), DISK_MEGABYTES);
        SmallDisk third = SmallDisk.create(root.resolve("disk3"), DISK_MEGABYTES);
        FaultyCluster cluster = new FaultyCluster(root, 3, 2, SLOW_UPLOAD_BYTES_PER_SECOND)) {
      List<SmallDisk> disks = List.of(first, second, third);
      for (int i = 0; i < disks.size(); i++) {
        cluster.place(cluster.coordinators().get(i), disks.get(i).path().resolve("data"));
      }
      cluster.startAll();
      FlightsUnderFault flights = FlightsUnderFault.submit(cluster, 8);
      String leader = cluster.leader();
      String filled = leader;
      SmallDisk full = disks.get(cluster.coordinators().indexOf(leader));
      long inFlight = flights.awaitSomeAcks(leader);
      full.fill();
      assertWaitsForRoom(cluster, leader, 1);
      flights.awaitCompleted(cluster.leader(others(cluster, leader)), inFlight);
      assertOthersKnowWhy(cluster, leader, "make room there; it then goes on by itself");
      full.free();
      cluster.awaitEqual();

      leader = cluster.leader();
      SmallDisk broken = disks.get(cluster.coordinators().indexOf(leader));
      inFlight = flights.awaitSomeAcks(leader);
      broken.fail();
      assertHaltsForItsDisk(cluster, leader);
      flights.awaitCompleted(cluster.leader(others(cluster, leader)), inFlight);
      assertOthersKnowWhy(cluster, leader, "it could not write to its disk");
      broken.recover();
      restart(cluster, leader);
      flights.assertUnharmed();

      cluster.node(filled).kill();
      full.fill();
      cluster.start(filled);
      assertWaitsForRoom(cluster, filled, 2);
      full.free();
      cluster.awaitServing(List.of(filled));
      cluster.awaitEqual();
    }
  }

  @Test
  void aDamagedCoordinatorRefusesAndIsRebuiltFromTheOthers() throws Exception {
    Random random = new Random(SEED);
    try (FaultyCluster cluster = new FaultyCluster(root, 3, 2, 0)) {
      cluster.startAll();
      FlightsUnderFault flights = FlightsUnderFault.submit(cluster, 8);
      flights.awaitProgress(cluster.coordinators());
      int turn = 0;
      for (Damage damage : Damage.values()) {
        for (Damage.Target target :
            List.of(Damage.Target.RAFT_LOG, Damage.Target.VOTE, Damage.Target.SNAPSHOT)) {
          // The leader and a follower in turn.
          String leader = cluster.leader();
          String victim = turn % 2 == 0 ? leader : others(cluster, leader).get(0);
          turn++;
          Await.until(
              FaultyCluster.BOUND,
              () -> !target.files(cluster.directory(victim)).isEmpty(),
              () -> victim + " has files of " + target);
          cluster.node(victim).kill();
          assertRefused(cluster, victim, target, damage, random);
          Path raft = cluster.directory(victim).resolve("raft");
          Files.move(raft, raft.resolveSibling("raft.damaged-" + turn));
          restart(cluster, victim);
          // The next loss would cost the majority if it came before this replica may vote.
          Await.until(
              FaultyCluster.BOUND,
              () -> !Files.exists(raft.resolve("rebuilding")),
              () -> victim + " may vote again");
        }
      }
      flights.assertUnharmed();
    }
  }

  /** Nobody has asked it between the fault and its end. */
  private static void assertOthersKnowWhy(FaultyCluster cluster, String halted, String words)
      throws Exception {
    for (String other : others(cluster, halted)) {
      var unused =
          Await.value(
              FaultyCluster.BOUND,
              () -> cluster.admin(List.of(other)).health().alarms().toString(),
              alarms -> alarms.contains(words),
              other + " says: " + words);
    }
  }

  /** Damages files until the process refuses to start. Damaged padding may go unnoticed. */
  private static void assertRefused(
      FaultyCluster cluster, String victim, Damage.Target target, Damage damage, Random random)
      throws Exception {
    String output = "";
    for (int tried = 0; tried < TRIES; tried++) {
      List<Path> files = target.files(cluster.directory(victim));
      Path file = files.get(random.nextInt(files.size()));
      damage.inject(file, random);
      int before = cluster.node(victim).log().size();
      cluster.start(victim);
      ChildProcess node = cluster.node(victim);
      Await.until(
          FaultyCluster.BOUND,
          () -> !node.alive() || node.ready(),
          () -> victim + " ends or serves");
      output = damage + " in " + file + ", seed " + SEED + ": " + cluster.node(victim).log();
      if (!node.alive()) {
        assertEquals(ExitCode.DATA_DAMAGED, node.awaitExitCode(FaultyCluster.BOUND), output);
        List<String> lines = node.log().subList(before, node.log().size());
        String last = lines.get(lines.size() - 1);
        assertTrue(last.startsWith("the coordinator cannot start: "), last);
        assertTrue(last.contains(cluster.directory(victim).toString()), last);
        assertTrue(last.contains("docs/troubleshooting.md"), last);
        return;
      }
      cluster.awaitEqual(); // it had all that it should have
      node.kill();
    }
    throw new AssertionError("none of " + TRIES + " damages was refused; the last: " + output);
  }

  @Test
  void anAgentWhoseLocalStateIsDamagedGivesAnExactResult() throws Exception {
    Random random = new Random(SEED);
    try (FaultyCluster cluster = new FaultyCluster(root, 3, 2, 0)) {
      cluster.startAll();
      FlightsUnderFault flights = FlightsUnderFault.submit(cluster, 6);
      for (Damage damage : Damage.values()) {
        flights.awaitProgress(cluster.coordinators());
        long attempt = flights.job().attempt();
        String agent = withMostLocalState(cluster);
        cluster.node(agent).kill();
        List<Path> files = Damage.Target.LOCAL_STATE.files(cluster.directory(agent));
        assertFalse(files.isEmpty(), "there is local state");
        long droppedBefore = dropped(cluster, agent);
        for (Path file : files) {
          damage.inject(file, random);
        }
        cluster.start(agent);
        cluster.awaitServing(List.of(agent));
        Await.until(
            FaultyCluster.BOUND,
            () -> dropped(cluster, agent) > droppedBefore,
            () -> agent + " sees the damage, seed " + SEED);
        flights.job().await("a new attempt begins, seed " + SEED, job -> job.attempt() > attempt);
        flights.awaitProgress(cluster.coordinators());
      }
      flights.assertExact();
      cluster.awaitEqual();
    }
  }

  /** After a restart all tasks may run on one of them. */
  private static String withMostLocalState(FaultyCluster cluster) throws IOException {
    String most = cluster.agents().get(0);
    for (String agent : cluster.agents()) {
      if (Damage.Target.LOCAL_STATE.files(cluster.directory(agent)).size()
          > Damage.Target.LOCAL_STATE.files(cluster.directory(most)).size()) {
        most = agent;
      }
    }
    return most;
  }

  private static long dropped(FaultyCluster cluster, String agent) throws IOException {
    return cluster.node(agent).log().stream()
        .filter(line -> line.contains("a local snapshot is dropped"))
        .count();
  }

  private static void assertWaitsForRoom(FaultyCluster cluster, String name, int times)
      throws IOException {
    Await.until(
        FaultyCluster.BOUND,
        () ->
            cluster.node(name).log().stream()
                    .filter(line -> line.contains("waits for room"))
                    .count()
                >= times,
        () -> name + " waits for room");
    HostPort admin = cluster.adminAddresses().get(cluster.coordinators().indexOf(name));
    assertEquals(200, Await.answer(FaultyCluster.BOUND, () -> probe(admin, "/live"), "an answer"));
    assertEquals(503, probe(admin, "/ready"));
  }

  private static int probe(HostPort admin, String path) throws IOException {
    return ((HttpURLConnection) URI.create("http://" + admin + path).toURL().openConnection())
        .getResponseCode();
  }

  private static void assertHaltsForItsDisk(FaultyCluster cluster, String name)
      throws IOException, InterruptedException {
    assertEquals(ExitCode.DISK_FAILED, cluster.node(name).awaitExitCode(FaultyCluster.BOUND), name);
    assertTrue(
        cluster.node(name).log().stream().anyMatch(line -> line.startsWith("DISK " + name)),
        () -> name + " says so");
  }

  private static void restart(FaultyCluster cluster, String name) throws IOException {
    cluster.start(name);
    cluster.awaitServing(List.of(name));
    cluster.awaitEqual();
  }

  private static List<String> others(FaultyCluster cluster, String but) {
    return cluster.coordinators().stream().filter(name -> !name.equals(but)).toList();
  }
}
