package io.cairn.flink.savepoint;

import static io.cairn.flink.savepoint.RetainedCheckpointTest.HEAP_MEBIBYTES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.agent.Directories;
import io.cairn.cli.demo.JobJar;
import io.cairn.flink.ClassPaths;
import io.cairn.flink.FlinkCluster;
import io.cairn.flink.exact.Lines;
import io.cairn.localcluster.JobHandle;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts jobs from checkpoints of Flink's RocksDB backend with Cairn's commands, on a cluster. */
@Tag("full")
final class ImportOnClusterIT {
  /** So many keys are read again after the move. */
  private static final long SAMPLE = 1_000;

  @TempDir static Path shared;

  private static FlinkCluster cluster;
  private static Path home;
  private static Path jar;

  @TempDir Path directory;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = FlinkCluster.named("flink-import").agents(1, 8).start();
    home = ClassPaths.flinkHome(shared.resolve("flink"));
    Path classes =
        Path.of(Ballast.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    jar = JobJar.pack(shared.resolve("ballast.jar"), List.of(classes));
    cluster.awaitLeader();
  }

  @AfterAll
  static void stopCluster() throws Exception {
    cluster.close();
  }

  private static Trip.Leg onFlink(Trip trip, long keys) {
    return Leftover.ROCKSDB_INCREMENTAL.configure(trip.leg(2, keys));
  }

  private static List<String> expected(long keys) {
    return LongStream.range(0, keys).mapToObj(key -> key + " true").sorted().toList();
  }

  /**
   * Measures the time from {@code cairn flink run -s} to the first output, for a checkpoint and for
   * a canonical savepoint of the same state. The property {@code cairn.state.megabytes} sets
   * another size than 1 GB.
   */
  @Test
  void aCheckpointIsTimedBesideACanonicalSavepoint() throws Exception {
    long megabytes = Long.getLong("cairn.state.megabytes", 1_000);
    long keys = megabytes * 1_000_000 / Ballast.VALUE_BYTES;
    Trip trip = Ballast.trip(directory.resolve("trip"), keys);
    List<String> written =
        OtherProcess.onFlink(
            directory,
            HEAP_MEBIBYTES,
            flink -> {
              OnFlink.Job job = flink.start(onFlink(trip, keys)).readTo(keys);
              return List.of(job.checkpoint(), job.savepointAndCancel().toString());
            });
    System.out.printf(
        Locale.ROOT,
        "%d MB in %d keys, from a parallelism of 2 to 3; %d processors, %s, Java %s%n",
        megabytes,
        keys,
        Runtime.getRuntime().availableProcessors(),
        System.getProperty("os.name"),
        Runtime.version());
    // This job has no state to import. It uploads Flink's jars, and warms the cluster up.
    var unused = measure("no-state", Ballast.trip(directory.resolve("small"), 2 * SAMPLE));
    assertEquals(expected(SAMPLE), measure("checkpoint", trip, "-s", written.get(0)));
    assertEquals(expected(SAMPLE), measure("canonical", trip, "-s", written.get(1)));
  }

  @Test
  void aJobFileStartsFromACheckpointOnlyTheFirstTime() throws Exception {
    Trip trip = Ballast.trip(directory.resolve("trip"), SAMPLE);
    String checkpoint =
        OtherProcess.onFlink(
            directory,
            HEAP_MEBIBYTES,
            flink -> flink.start(onFlink(trip, SAMPLE)).readTo(SAMPLE).checkpoint());
    Path output = Files.createDirectories(trip.path("applied"));
    String text =
        """
        name: applied
        jar: "%s"
        class: %s
        flink:
          home: "%s"
          savepoint: "%s"
          arguments: ["%s", "%d", applied]
          settings: {parallelism.default: 3, execution.checkpointing.interval: 1s}
        """
            .formatted(jar, Ballast.class.getName(), home, checkpoint, trip.directory(), SAMPLE);
    String file = Files.writeString(directory.resolve("job.yaml"), text).toString();
    trip.gate().allow(SAMPLE + SAMPLE / 2);
    cluster.cairn("job", "apply", "-f", file);
    JobHandle first = cluster.job("applied");
    first.await("it commits half", () -> Lines.committed(output).size() >= SAMPLE / 2);
    first.stopWithSavepoint("half");

    Directories.delete(trip.path("checkpoints"));
    trip.gate().allow(2 * SAMPLE);
    cluster.cairn("job", "apply", "-f", file);
    cluster.job("applied").awaitFinished();
    assertEquals(expected(SAMPLE), Lines.committed(output));
  }

  /** Runs a job until it has committed a sample of lines, and returns them. It prints the times. */
  private static List<String> measure(String name, Trip trip, String... options) throws Exception {
    long keys = trip.end() / 2;
    Path output = Files.createDirectories(trip.path(name));
    trip.gate().allow(keys + SAMPLE);
    List<String> words = new ArrayList<>(List.of("flink", "run", "-d", "-p", "3", "--name", name));
    words.addAll(List.of("--flink-home=" + home, "-Dexecution.checkpointing.interval=1s"));
    words.add("--coordinators=" + cluster.coordinatorAddresses());
    words.addAll(List.of(options));
    words.addAll(List.of("-c", Ballast.class.getName(), jar.toString()));
    words.addAll(List.of(trip.directory(), Long.toString(keys), name));

    long submitted = System.nanoTime();
    cluster.cairn(words.toArray(String[]::new));
    JobHandle job = cluster.job(name);
    job.awaitRunning();
    long running = System.nanoTime();
    job.await("it commits output", () -> !Lines.committed(output).isEmpty());
    System.out.printf(
        Locale.ROOT,
        "%s: running after %.1f s, committed output after %.1f s, load average %.1f%n",
        name,
        (running - submitted) / 1e9,
        (System.nanoTime() - submitted) / 1e9,
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    job.await("it commits the sample", () -> Lines.committed(output).size() >= SAMPLE);
    job.cancel();
    job.awaitState("CANCELLED");
    return Lines.committed(output);
  }
}
