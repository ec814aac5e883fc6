package io.cairn.coordinator.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import io.cairn.coordinator.replication.ReplicaStartException.Reason;
import io.cairn.coordinator.replication.disk.GuardedLogStorage;
import io.cairn.coordinator.replication.disk.OpenFailures;
import io.cairn.coordinator.replication.disk.ReplicaFiles;
import io.cairn.coordinator.replication.node.JraftReplicatedState;
import io.cairn.coordinator.replication.node.TestCluster;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real damage on the files of a real replica, many times: it must refuse, or, where the damage hit
 * nothing that counts (the padding of a block), come back with all that it had. Each trial prints
 * its seed; {@code -Dcairn.seed=N} replays from it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class DamagedReplicaTest {
  private static final long SEED = Long.getLong("cairn.seed", System.nanoTime() & 0xffffff);
  private static final int FACTOR = Boolean.getBoolean("cairn.full") ? 10 : 1;

  private Path root;
  private TestCluster cluster;
  private int copies;

  /** As a kill leaves it: all in the write-ahead log; in tables; behind snapshots. */
  private Path inWal;

  private Path inTables;
  private Path behindSnapshot;
  private final Map<Path, Long> sums = new TreeMap<>();

  @BeforeAll
  void write(@TempDir Path shared) throws Exception {
    root = shared;
    cluster = new TestCluster(root.resolve("cluster"), 1);
    cluster.startAll();
    register(0, 300);
    inWal = crash("wal");
    cluster.stop("c1");
    cluster.start("c1"); // moves what the write-ahead log had into tables
    register(300, 320);
    inTables = crash("tables");
    Await.get(cluster.replica("c1").snapshot());
    register(320, 340);
    Await.get(cluster.replica("c1").snapshot());
    register(340, 360);
    behindSnapshot = crash("snapshot");
    cluster.stop("c1");
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  private void register(int from, int to) throws Exception {
    cluster.awaitLeader();
    JraftReplicatedState replica = cluster.replica("c1");
    Term term = replica.leadership().readyTerm().orElseThrow();
    for (int i = from; i < to; i++) { // one at a time: an entry each
      AgentId id = new AgentId("agent-with-a-long-name-" + i);
      Event event =
          new AgentEvent.RegisterAgent(
              id, "nonce-" + i, "host-" + i + ".example", 9000, 4, SalvageWait.NONE, "", "");
      assertTrue(Await.get(replica.propose(term, List.of(event))).get(0).isAccepted());
    }
  }

  private Path crash(String name) throws Exception {
    Path copy = CopiedDirectory.copy(root.resolve("cluster/c1"), root.resolve(name));
    sums.put(copy, cluster.replica("c1").state().agents().sum());
    return copy;
  }

  private JraftReplicatedState started(Path directory) throws ReplicaStartException {
    ReplicationSettings settings =
        new ReplicationSettings(
            cluster.membership("c1"),
            directory,
            true,
            Duration.ofMillis(300),
            Duration.ofMillis(100),
            Duration.ZERO);
    return TestCluster.started(
        () ->
            new JraftReplicatedState(
                settings, (what, cause) -> System.err.println("halt: " + what)));
  }

  /** Why it refuses to start; empty when it started with all that it had. */
  private Optional<String> start(Path directory, long sum) {
    JraftReplicatedState replica;
    try {
      replica = started(directory);
    } catch (ReplicaStartException e) {
      String line = String.valueOf(e.getMessage());
      assertEquals(Reason.DAMAGED, e.reason(), line);
      assertTrue(line.contains(directory.toString()), line);
      assertTrue(line.contains("restore") && !line.contains("\n"), line);
      return Optional.of(line);
    }
    try {
      Await.until("the log is replayed", () -> replica.leadership().isReady());
      assertEquals(sum, replica.state().agents().sum(), "it started with something else");
      return Optional.empty();
    } finally {
      replica.close();
    }
  }

  private interface Damage {
    void to(Path directory, Random random) throws IOException;
  }

  /** Damages copies of the directory; at least {@code least} of them must refuse. */
  private void trials(String what, Path from, int count, int least, Damage damage)
      throws Exception {
    int refused = 0;
    Map<String, Integer> reasons = new TreeMap<>();
    for (int trial = 0; trial < count * FACTOR; trial++) {
      long seed = SEED + trial;
      Path copy = CopiedDirectory.copy(from, root.resolve("copy" + copies++));
      damage.to(copy, new Random(seed));
      try {
        Optional<String> line = start(copy, sums.get(from));
        refused += line.isPresent() ? 1 : 0;
        line.ifPresent(said -> reasons.merge(shape(said, copy), 1, Integer::sum));
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError(what + ": trial with -Dcairn.seed=" + seed, e);
      }
      CopiedDirectory.delete(copy);
    }
    System.out.printf("%s: refused %d of %d, seed %d%n", what, refused, count * FACTOR, SEED);
    reasons.forEach((said, times) -> System.out.printf("  %d x %s%n", times, said));
    assertTrue(refused >= least * FACTOR, what + ": refused " + refused + ", seed " + SEED);
  }

  private static String shape(String line, Path directory) {
    return line.replace(directory.toString(), "DIR")
        .replaceAll("[0-9a-f]*[0-9][0-9a-f]*", "N")
        .split("; ", 2)[0];
  }

  private static Path log(Path directory, String suffix, Random random) throws IOException {
    List<Path> found =
        CopiedDirectory.files(directory.resolve("log")).stream()
            .filter(file -> file.toString().endsWith(suffix) && file.toFile().length() > 0)
            .toList();
    return found.get(random.nextInt(found.size()));
  }

  private static Path snapshot(Path directory, String name) throws IOException {
    return CopiedDirectory.files(directory.resolve("snapshot")).stream()
        .filter(file -> file.endsWith(name))
        .findFirst()
        .orElseThrow();
  }

  private static void flip(Path file, Random random) throws IOException {
    try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
      long offset = random.nextLong(access.length());
      access.seek(offset);
      int old = access.read();
      access.seek(offset);
      access.write(old ^ (1 << random.nextInt(8)));
    }
  }

  private static void cut(Path file, Random random) throws IOException {
    try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
      access.setLength(random.nextLong(access.length()));
    }
  }

  @Test
  void withoutDamageItStarts() {
    sums.forEach((directory, sum) -> assertEquals(Optional.empty(), start(directory, sum)));
  }

  @Test
  void aLogThatAnotherUserHasLockedIsNotCalledDamaged() throws Exception {
    Path copy = CopiedDirectory.copy(inTables, root.resolve("locked"));
    GuardedLogStorage other =
        new GuardedLogStorage(new ReplicaFiles(copy), new RaftOptions(), new OpenFailures());
    LogStorageOptions options = new LogStorageOptions();
    options.setGroupId("other");
    options.setConfigurationManager(new ConfigurationManager());
    options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
    assertTrue(other.init(options));
    try {
      assertRefusedWithoutDamage(copy, "log/LOCK");
    } finally {
      other.shutdown();
    }
    assertEquals(Optional.empty(), start(copy, sums.get(inTables)));
  }

  @Test
  void anUnknownExceptionIsNamedAndNotCalledDamage() throws Exception {
    Path copy = CopiedDirectory.copy(behindSnapshot, root.resolve("stranger"));
    Path stranger = Files.createDirectory(copy.resolve("snapshot/snapshot_old"));
    assertRefusedWithoutDamage(copy, "NumberFormatException");
    Files.delete(stranger);
    assertEquals(Optional.empty(), start(copy, sums.get(behindSnapshot)));
  }

  /** Permissions do not stop root, but a link to itself or to nothing stops everybody. */
  @Test
  void aFileThatCannotBeReachedIsNotCalledMissing() throws Exception {
    Path copy = CopiedDirectory.copy(behindSnapshot, root.resolve("unreachable"));
    Path aside = root.resolve("aside");
    for (Path file :
        List.of(
            copy.resolve("vote"),
            copy.resolve("log"),
            copy.resolve("log/CURRENT"),
            log(copy, ".sst", new Random(SEED)),
            snapshot(copy, "__raft_snapshot_meta"),
            snapshot(copy, "cluster-state"))) {
      Files.move(file, aside);
      for (Path target : List.of(file, root.resolve("not-mounted"))) {
        Files.createSymbolicLink(file, target);
        assertRefusedWithoutDamage(copy, file.toString());
        Files.delete(file);
      }
      Files.move(aside, file);
    }
    assertEquals(Optional.empty(), start(copy, sums.get(behindSnapshot)));
  }

  private void assertRefusedWithoutDamage(Path directory, String cause) {
    ReplicaStartException refused =
        assertThrows(ReplicaStartException.class, () -> started(directory).close(), cause);
    String line = String.valueOf(refused.getMessage());
    assertEquals(Reason.OTHER, refused.reason(), line);
    assertTrue(line.contains(cause) && line.contains("keep " + directory), line);
    assertFalse(line.contains("restore") || line.contains("\n"), line);
  }

  @Test
  void aFlippedBitInTheWriteAheadLog() throws Exception {
    trials("bit in WAL", inWal, 20, 19, (dir, random) -> flip(log(dir, ".log", random), random));
  }

  /** RocksDB's reader never comes back from a record that claims to be of a recycled file. */
  @Test
  void aRecordOfAKindThatIsNeverWritten() throws Exception {
    for (String name : List.of(".log", "MANIFEST-[0-9]+")) {
      trials(
          "kind of the first record in " + name,
          inWal,
          1,
          1,
          (dir, random) -> recycle(dir, name, 0));
      trials("kind of the second in " + name, inWal, 1, 1, (dir, random) -> recycle(dir, name, 1));
    }
  }

  /** Flips the one bit that makes a record of the journal a recycled one. */
  private static void recycle(Path directory, String pattern, int record) throws IOException {
    Path file =
        CopiedDirectory.files(directory.resolve("log")).stream()
            .filter(each -> each.getFileName().toString().matches(".*" + pattern))
            .findFirst()
            .orElseThrow();
    byte[] bytes = Files.readAllBytes(file);
    int at = 0;
    for (int i = 0; i < record; i++) {
      at += 7 + (bytes[at + 4] & 0xff) + ((bytes[at + 5] & 0xff) << 8);
    }
    bytes[at + 6] ^= 4;
    Files.write(file, bytes);
  }

  @Test
  void aTruncatedWriteAheadLog() throws Exception {
    trials("cut WAL", inWal, 10, 10, (dir, random) -> cut(log(dir, ".log", random), random));
  }

  @Test
  void aDamagedTable() throws Exception {
    trials("bit in SST", inTables, 6, 5, (dir, random) -> flip(log(dir, ".sst", random), random));
    trials("cut SST", inTables, 2, 2, (dir, random) -> cut(log(dir, ".sst", random), random));
  }

  @Test
  void aMissingFileOfTheLog() throws Exception {
    for (String name : List.of("CURRENT", ".sst", "MANIFEST-[0-9]+")) {
      trials("no " + name, inTables, 1, 1, (dir, random) -> remove(dir, name));
    }
    trials("no WAL", inWal, 1, 1, (dir, random) -> Files.delete(log(dir, ".log", random)));
    trials("no log", inWal, 1, 1, (dir, random) -> CopiedDirectory.delete(dir.resolve("log")));
  }

  private static void remove(Path directory, String pattern) throws IOException {
    for (Path file : CopiedDirectory.files(directory.resolve("log"))) {
      if (file.getFileName().toString().matches(".*" + pattern)) {
        Files.delete(file);
      }
    }
  }

  @Test
  void aMissingOrAlteredVoteOrWatermark() throws Exception {
    for (String name : List.of("vote", "log-watermark")) {
      trials("no " + name, inWal, 1, 1, (dir, random) -> Files.delete(dir.resolve(name)));
      trials("cut " + name, inWal, 3, 3, (dir, random) -> cut(dir.resolve(name), random));
    }
    trials("bit in vote", inWal, 5, 5, (dir, random) -> flip(dir.resolve("vote"), random));
    trials(
        "old vote",
        inTables,
        1,
        1,
        (dir, random) ->
            Files.write(dir.resolve("vote"), Files.readAllBytes(inWal.resolve("vote"))));
  }

  @Test
  void aDamagedSnapshot() throws Exception {
    for (String name : List.of("cluster-state", "__raft_snapshot_meta")) {
      trials(
          "bit in " + name,
          behindSnapshot,
          6,
          name.startsWith("c") ? 6 : 5,
          (dir, random) -> flip(snapshot(dir, name), random));
      trials("no " + name, behindSnapshot, 1, 1, (dir, r) -> Files.delete(snapshot(dir, name)));
    }
    trials(
        "no snapshot",
        behindSnapshot,
        1,
        1,
        (dir, random) -> CopiedDirectory.delete(dir.resolve("snapshot")));
  }
}
