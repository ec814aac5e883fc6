package io.cairn.coordinator.replication.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.replication.CopiedDirectory;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.replication.ReplicaStartException;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class JraftReplicatedStateTest {
  @TempDir Path root;

  private static Event agent(int number) {
    return new AgentEvent.RegisterAgent(
        new AgentId("a" + number),
        "nonce-" + number,
        "127.0.0.1",
        9000,
        4,
        SalvageWait.NONE,
        "",
        "");
  }

  private static Term term(TestCluster cluster, String id) {
    return cluster.replica(id).leadership().readyTerm().orElseThrow();
  }

  private static void write(TestCluster cluster, int from, int to) throws Exception {
    String leader = cluster.awaitLeader();
    List<CompletableFuture<List<Outcome>>> answers = new ArrayList<>();
    for (int i = from; i < to; i++) {
      answers.add(cluster.replica(leader).propose(term(cluster, leader), List.of(agent(i))));
    }
    for (CompletableFuture<List<Outcome>> answer : answers) {
      assertTrue(Await.get(answer).get(0).isAccepted());
    }
  }

  private static void awaitSameState(TestCluster cluster) throws Exception {
    for (String id : cluster.ids()) {
      assertTrue(read(cluster.replica(id)).isBootstrapped());
    }
    Await.until(
        "all replicas have the same state",
        () ->
            cluster.ids().stream()
                    .map(id -> cluster.replica(id).state().stateHash())
                    .distinct()
                    .count()
                == 1);
  }

  /** Again, where nobody led for longer than a read waits. */
  private static ClusterState read(JraftReplicatedState replica) throws Exception {
    for (int tries = 1; ; tries++) {
      try {
        return Await.get(replica.readLinearizable());
      } catch (NotLeaderException notYet) {
        if (tries == 10) {
          throw notYet;
        }
      }
    }
  }

  @Test
  void survivesTheLossOfItsLeaderAndARestartFromDisk() throws Exception {
    try (TestCluster cluster = new TestCluster(root, 3)) {
      cluster.startAll();
      String first = cluster.awaitLeader();
      Term firstTerm = term(cluster, first);
      write(cluster, 0, 300);
      String clusterId = cluster.replica(first).state().clusterId();
      assertFalse(clusterId.isEmpty());

      cluster.stop(first);
      String second = cluster.awaitLeader();
      assertNotEquals(first, second);
      Term secondTerm = term(cluster, second);
      assertTrue(secondTerm.compareTo(firstTerm) > 0);
      assertThrows(
          NotLeaderException.class,
          () -> Await.get(cluster.replica(second).propose(firstTerm, List.of(agent(1)))));
      write(cluster, 300, 310);

      cluster.start(first);
      awaitSameState(cluster);
      assertEquals(310, cluster.replica(first).state().agents().size());
      assertEquals(clusterId, cluster.replica(first).state().clusterId());

      for (String id : cluster.ids()) {
        cluster.stop(id);
      }
      cluster.startAll();
      cluster.awaitLeader();
      awaitSameState(cluster);
      assertEquals(310, cluster.replica(first).state().agents().size());
      assertEquals(List.of(), cluster.faults);
    }
  }

  @Test
  void aFollowerReadsWhatWasAnsweredAndRefusesProposals() throws Exception {
    try (TestCluster cluster = new TestCluster(root, 3)) {
      cluster.startAll();
      String leader = cluster.awaitLeader();
      String follower =
          cluster.ids().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
      Term term = term(cluster, leader);
      for (int i = 0; i < 20; i++) {
        write(cluster, i, i + 1);
        ClusterState read = read(cluster.replica(follower));
        assertEquals(i + 1, read.agents().size());
      }
      assertEquals(leader, cluster.replica(follower).leadership().leaderId().orElseThrow());
      assertThrows(
          NotLeaderException.class,
          () -> Await.get(cluster.replica(follower).propose(term, List.of(agent(0)))));
    }
  }

  @Test
  void restoresASnapshotAndRefusesADamagedOne() throws Exception {
    try (TestCluster cluster = new TestCluster(root, 1)) {
      cluster.startAll();
      write(cluster, 0, 50);
      Await.get(cluster.replica("c1").snapshot());
      write(cluster, 50, 60);
      long hash = cluster.replica("c1").state().agents().sum();
      cluster.stop("c1");

      TestCluster.awaitFree(cluster.membership("c1").self().raft().port());
      JraftReplicatedState replica = cluster.make("c1", true);
      List<Long> replaced = new CopyOnWriteArrayList<>();
      replica.subscribe(
          new AppliedListener() {
            @Override
            public void onApplied(Applied applied) {}

            @Override
            public void onReplaced(long index, ClusterState state) {
              replaced.add(index);
            }
          });
      replica.start();
      try {
        Await.until("the log is replayed", () -> replica.leadership().isReady());
        assertEquals(1, replaced.size());
        assertEquals(hash, replica.state().agents().sum());
      } finally {
        replica.close();
      }

      damage(snapshotFile());
      ReplicaStartException refused =
          assertThrows(ReplicaStartException.class, () -> cluster.start("c1"));
      assertEquals(ReplicaStartException.Reason.DAMAGED, refused.reason());
    }
  }

  /** Whole files, and a checksum over them, as a newer release would write them. */
  @Test
  void filesOfANewerReleaseAreNoDamage() throws Exception {
    try (TestCluster cluster = new TestCluster(root, 1)) {
      cluster.startAll();
      write(cluster, 0, 5);
      cluster.stop("c1");
      Path vote = find("vote");
      byte[] old = Files.readAllBytes(vote);
      Files.write(vote, newer(old, 0, old.length - Integer.BYTES));
      assertNewer(cluster, "CRNVOTE2");
      Files.write(vote, old);

      Path watermark = find("log-watermark");
      byte[] slots = Files.readAllBytes(watermark);
      for (int slot = 0; slot < slots.length; slot += slots.length / 2) {
        slots = newer(slots, slot, slot + 32);
      }
      Files.write(watermark, slots);
      assertNewer(cluster, "CRNMARK2");
    }
  }

  private static void assertNewer(TestCluster cluster, String format) {
    ReplicaStartException refused =
        assertThrows(ReplicaStartException.class, () -> cluster.start("c1"));
    assertEquals(ReplicaStartException.Reason.NEWER_RELEASE, refused.reason());
    String line = String.valueOf(refused.getMessage());
    assertTrue(line.contains("newer release of Cairn, in format " + format), line);
  }

  /** With the version 2 in the magic at {@code begin}, and the checksum at {@code end}. */
  private static byte[] newer(byte[] file, int begin, int end) {
    byte[] newer = file.clone();
    newer[begin + 7] = '2';
    CRC32C crc = new CRC32C();
    crc.update(newer, begin, end - begin);
    ByteBuffer.wrap(newer).putInt(end, (int) crc.getValue());
    return newer;
  }

  private Path snapshotFile() throws Exception {
    return find(SnapshotFiles.FILE);
  }

  private Path find(String name) throws Exception {
    return CopiedDirectory.files(root.resolve("c1")).stream()
        .filter(file -> file.endsWith(name))
        .findFirst()
        .orElseThrow();
  }

  private static void damage(Path file) throws Exception {
    try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
      access.seek(access.length() / 2);
      int old = access.read();
      access.seek(access.length() / 2);
      access.write(old ^ 1);
    }
  }

  @Test
  void aReplicaThatIsNewAndMayNotFoundWaitsForTheOthers() throws Exception {
    try (TestCluster cluster = new TestCluster(root, 3)) {
      JraftReplicatedState waiting = cluster.start("c3", false);
      cluster.start("c1", true);
      cluster.start("c2", true);
      assertNotEquals("c3", cluster.awaitLeader());
      write(cluster, 0, 10);
      Await.until("the log has come", () -> waiting.state().agents().size() == 10);
    }
  }

  @Test
  void aSecondProcessOnTheSameDirectoryIsRefused() throws Exception {
    try (TestCluster cluster = new TestCluster(root, 1)) {
      cluster.startAll();
      ReplicaStartException refused =
          assertThrows(ReplicaStartException.class, () -> cluster.make("c1", true).start());
      assertEquals(ReplicaStartException.Reason.DIRECTORY_IN_USE, refused.reason());
      write(cluster, 0, 1);
    }
  }

  @Test
  void leadershipIsToldInPairsAndCanBeHandedOver() throws Exception {
    try (TestCluster cluster = new TestCluster(root, 3)) {
      cluster.startAll();
      String leader = cluster.awaitLeader();
      Term term = term(cluster, leader);
      List<String> reported = new CopyOnWriteArrayList<>();
      cluster
          .replica(leader)
          .subscribe(
              new LeadershipListener() {
                @Override
                public void onLeaderReady(Term ready) {
                  reported.add("ready " + ready);
                }

                @Override
                public void onLeaderLost(Term lost) {
                  reported.add("lost " + lost);
                }
              });
      assertTrue(cluster.replica(leader).transferLeadership());
      Await.until("another leads", () -> reported.contains("lost " + term));
      assertEquals(List.of("ready " + term, "lost " + term), reported.subList(0, 2));
      assertNotEquals("", cluster.awaitLeader());
    }
  }
}
