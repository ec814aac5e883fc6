package io.cairn.connect;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.cli.demo.JobJar;
import io.cairn.connect.LifecycleJob.From;
import io.cairn.connect.LifecycleJob.To;
import io.cairn.connect.LifecycleStores.Pair;
import io.cairn.connect.LifecycleStores.Row;
import io.cairn.jdbc.Database;
import io.cairn.kafka.Kafka;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.Jvm;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes every shipped source and sink through a job's whole life, with the commands of a user, on a
 * cluster of processes and with real servers. Input keeps arriving during each step. {@link
 * ShippedConnectorsTest} fails for a connector that is missing here.
 */
class ConnectorLifecycleIT {
  private static final Logger log = LoggerFactory.getLogger(ConnectorLifecycleIT.class);
  private static final Duration BOUND = Duration.ofMinutes(4);
  private static final long INPUT_PAUSE_MILLIS = 100;

  /** The version whose output a return to the cut commits again. */
  private static final String BAD = "bad";

  private static LocalCluster cluster;
  private static LifecycleStores stores;
  private static Path jar;

  private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
  private final AtomicLong written = new AtomicLong();
  private Pair pair;
  private String name;
  private JobHandle job;
  private boolean returned;

  static List<Pair> onEachChange() {
    return List.of(new Pair(From.KAFKA, To.KAFKA));
  }

  static List<Pair> atNight() {
    return List.of(
        new Pair(From.DIRECTORY, To.FILES),
        new Pair(From.LOG, To.KAFKA_AT_LEAST_ONCE),
        new Pair(From.GENERATOR, To.INSERTS),
        new Pair(From.LOG, To.UPSERTS),
        new Pair(From.DEBEZIUM, To.INSERTS),
        new Pair(From.GENERATOR, To.DEBEZIUM));
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    stores = new LifecycleStores(directory);
    jar =
        JobJar.withLibraries(
            directory.resolve("job.jar"),
            LifecycleJob.class,
            Connector.class,
            Kafka.class,
            Database.class);
    ClusterPlan plan =
        ClusterPlan.small(
                "lifecycle", ClusterPlan.Store.FILE, Boolean.getBoolean("cairn.test.keep"))
            .withCoordinators(List.of("c1"))
            .withAgents(List.of("a1", "a2"), 9, Jvm.quickStart(512));

    cluster = LocalCluster.create(plan, log::info);
    cluster.start();
  }

  @AfterAll
  static void stop() throws IOException {
    try {
      if (cluster != null) {
        cluster.close();
      }
    } finally {
      stores.close();
    }
  }

  @AfterEach
  void freeTheCluster() throws Exception {
    writer.shutdownNow();
    if (job != null && !job.info().hasEnded()) {
      job.cancel();
    }
    for (String agent : cluster.agents()) {
      cluster.admin().undrainAgent(agent);
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("onEachChange")
  void kafkaIsExactThroughAJobsLife(Pair tested) throws Exception {
    connectorsAreExactThroughAJobsLife(tested);
  }

  @Tag("full")
  @ParameterizedTest
  @MethodSource("atNight")
  void connectorsAreExactThroughAJobsLife(Pair tested) throws Exception {
    pair = tested;
    name = pair.place().replace('_', '-');
    List<String> options = stores.prepare(pair);
    write();
    Future<?> input =
        writer.scheduleWithFixedDelay(this::write, 0, INPUT_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    submit(options);

    upgradeTo("second");
    cairn(0, "job", "rollback", name, "--keep-state");
    awaitNewOutputOf("first");
    upgradeTo(BAD);
    String version = returnToTheCut();
    awaitNewOutputOf(version);
    cairn(0, "job", "rescale", name, "--parallelism=3");
    awaitNewOutputOf(version);
    drain();
    awaitNewOutputOf(version);
    stopAndRestore();
    awaitNewOutputOf(version);

    assertTrue(input.cancel(false), input::toString);
    assertExact();
  }

  private void write() {
    assertDoesNotThrow(() -> stores.write(pair, written.get()));
    written.incrementAndGet();
  }

  private void submit(List<String> options) throws Exception {
    List<String> words =
        new ArrayList<>(
            List.of(
                "job",
                "submit",
                jar.toString(),
                "--class=" + LifecycleJob.class.getName(),
                "--name=" + name,
                "--set=version=first"));
    words.addAll(options);
    cairn(0, words.toArray(String[]::new));
    job = JobHandle.of(cluster, name).within(BOUND);
    job.set(Map.of("intervalMillis", 300L, "jitterMillis", 0L));
    awaitNewOutputOf("first");
  }

  private void upgradeTo(String version) throws Exception {
    String said = cairn(0, "job", "upgrade", name, jar.toString(), "--set=version=" + version);
    assertTrue(said.contains("in: can read") && said.contains("out: can write"), said);
    assertEquals(pair.to() == To.KAFKA_AT_LEAST_ONCE, said.contains("not held"), said);
    awaitNewOutputOf(version);
  }

  /** Returns the version that runs afterwards. */
  private String returnToTheCut() throws Exception {
    // PostgreSQL discards the changes that a job has confirmed, so that job must go on as it is.
    returned = pair.from() != From.DEBEZIUM;
    if (!returned) {
      job.await("the slot has passed the cut", stores.slotHasMovedOn());
    }
    String said = cairn(returned ? 0 : 1, "job", "rollback", name, "--to-cut", "--yes");
    assertTrue(said.contains(returned ? "committed again" : "has moved on"), said);
    return returned ? "first" : BAD;
  }

  private void drain() throws Exception {
    String agent = job.agentOf("in", 0);
    long attempt = job.attempt();
    cairn(0, "agent", "drain", agent, "--wait");
    job.awaitAttemptAfter(attempt);
    assertFalse(job.agentsOf("").contains(agent));
  }

  private void stopAndRestore() throws Exception {
    cairn(0, "job", "stop", name, "--savepoint=last", "--yes");
    job.awaitFinished();
    String root = cluster.store().replaceFirst("/*$", "/");
    cairn(0, "job", "restore", root + job.client().savepoints().get(0).path());
    job = JobHandle.of(cluster, name).within(BOUND);
  }

  /** Waits until a version has committed a number above all that the output has now. */
  private void awaitNewOutputOf(String version) throws Exception {
    long highest = highestId();
    job.await(
        "version " + version + " commits a number above " + highest,
        () ->
            stores.committed(pair).stream()
                .anyMatch(row -> row.id() > highest && row.version().equals(version)));
  }

  private long highestId() throws Exception {
    return stores.committed(pair).stream().mapToLong(Row::id).max().orElse(-1);
  }

  /** Returns the output without that of the version whose state was given up. */
  private List<Row> valid() throws Exception {
    return stores.committed(pair).stream()
        .filter(row -> !returned || !row.version().equals(BAD))
        .toList();
  }

  private void assertExact() throws Exception {
    long end = pair.from() == From.GENERATOR ? highestId() : written.get();
    Await.value(
        BOUND,
        () -> {
          Set<Long> ids = valid().stream().map(Row::id).collect(Collectors.toSet());
          return LongStream.range(0, end).boxed().filter(id -> !ids.contains(id)).toList();
        },
        List::isEmpty,
        "no number is missing");
    cairn(0, "job", "stop", name, "--drain", "--yes");
    job.awaitFinished();
    List<Row> rows = valid();
    Set<Long> seen = new HashSet<>();
    assertEquals(List.of(), rows.stream().filter(row -> !seen.add(row.id())).toList(), "repeated");
    // The counts also show a repetition that an upsert hides, and any loss of state.
    for (List<Row> ofKey :
        rows.stream()
            .collect(Collectors.groupingBy(row -> row.id() % LifecycleJob.KEYS))
            .values()) {
      assertEquals(
          LongStream.rangeClosed(1, ofKey.size()).boxed().toList(),
          ofKey.stream().map(Row::count).sorted().toList());
    }
  }

  /** Runs a command that must end with this exit code, and returns what it has printed. */
  private static String cairn(int exitCode, String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--coordinators=" + cluster.adminAddress("c1"), "--request-timeout=60"));
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    int exit = CairnMain.commandLine().setOut(out).setErr(out).execute(all.toArray(String[]::new));
    log.info("cairn {}: {}", String.join(" ", all.subList(0, 3)), said);
    assertEquals(exitCode, exit, said::toString);
    return said.toString();
  }
}
