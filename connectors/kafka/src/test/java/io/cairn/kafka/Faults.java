package io.cairn.kafka;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminException;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.Leaders;
import io.cairn.localcluster.LocalCluster;
import io.cairn.servers.KafkaServer;
import io.cairn.servers.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Kills whatever {@link CopyJob} needs, one after the other, and rescales it now and then. */
final class Faults {
  private static final Logger log = LoggerFactory.getLogger(Faults.class);
  private static final Duration BOUND = Duration.ofMinutes(2);

  /** A checkpoint and its commit take about this long, so a fault may hit either of them. */
  private static final int MOMENTS_MILLIS = 700;

  private static final int LOG_LINES = 60;

  private static final List<String> ALL =
      List.of("a1", "a2", "c1", "c2", "c3", "leader", "kafka", "database", "rescale");

  private final Random random = new Random(1);
  private final LocalCluster cluster;
  private final KafkaServer server;
  private final PostgresServer database;
  private final Topics topics;
  private final JobHandle job;

  interface Condition {
    boolean holds() throws Exception;
  }

  /** Submits the job. */
  Faults(LocalCluster cluster, KafkaServer server, PostgresServer database, Topics topics, Path jar)
      throws Exception {
    this.cluster = cluster;
    this.server = server;
    this.database = database;
    this.topics = topics;
    Path password = Files.writeString(jar.resolveSibling("password"), KafkaServer.PASSWORD);
    JobSubmission submission =
        new JobSubmission(
            jar,
            CopyJob.class.getName(),
            "copy",
            Map.of(
                "kafka",
                server.securedAddress(),
                "trusted",
                server.keys().toString(),
                "password",
                "file:" + password,
                "database",
                database.url()),
            new JobSubmission.Policy(500, 120_000, 3, 200));
    this.job = JobHandle.submit(cluster, submission);
  }

  /** The next kill, and the rescales that are drawn before it; returns when output comes again. */
  void next() throws Exception {
    String struck;
    do {
      struck = ALL.get(random.nextInt(ALL.size()));
      strike(struck);
    } while (struck.equals("rescale"));
  }

  private void strike(String struck) throws Exception {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(MOMENTS_MILLIS)));
    long before = topics.size("out");

    log.info("injecting fault {}", struck);
    switch (struck) {
      case "kafka" -> {
        server.kill();
        server.restart();
      }
      case "database" -> database.crash();
      case "rescale" -> rescale();
      case "leader" -> restart(Leaders.await(BOUND, cluster.admin(), cluster.coordinators()));
      default -> restart(struck);
    }
    awaitOutput(struck, before);
  }

  /** No coordinator is there for so long. */
  void outage(Duration time) throws Exception {
    long before = topics.size("out");
    List<String> all = List.of("c1", "c2", "c3");
    all.forEach(cluster::kill);
    LockSupport.parkNanos(time.toNanos());
    all.forEach(cluster::restart);
    awaitOutput("an outage of " + time, before);
  }

  private void awaitOutput(String after, long before) throws Exception {
    await(after, () -> topics.size("out") > before + 200);
    await(after, () -> state().state().equals("RUNNING"));
  }

  private JobInfo state() throws InterruptedException {
    return job.info();
  }

  private void restart(String name) throws Exception {
    cluster.kill(name);
    cluster.restart(name);
    until(name + " was killed", () -> cluster.ready(name));
  }

  /** Every other time an agent dies meanwhile. */
  private void rescale() throws Exception {
    askFor(1 + random.nextInt(3));
    if (random.nextBoolean()) {
      restart("a" + (1 + random.nextInt(2)));
    }
    awaitRescaled();
  }

  /** Returns when each operator has so many instances. */
  void rescale(int parallelism) throws Exception {
    askFor(parallelism);
    await(
        "a rescale to " + parallelism,
        () -> state().operators().get(0).parallelism() == parallelism);
    awaitRescaled();
  }

  private void askFor(int parallelism) {
    job.command(client -> client.rescale(parallelism));
  }

  private void awaitRescaled() throws Exception {
    await("a rescale", () -> state().rescale() == null);
  }

  /** Waits for something of the job. */
  void await(String after, Condition condition) throws Exception {
    try {
      until(after, condition);
    } catch (AssertionError late) {
      throw new AssertionError(late.getMessage() + "\n" + evidence(), late);
    }
  }

  static void until(String after, Condition condition) throws Exception {
    long deadline = System.nanoTime() + BOUND.toNanos();
    while (!holds(condition)) {
      assertTrue(System.nanoTime() < deadline, "not in time: after " + after);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
  }

  /** Tells output that is held up from output that is lost; the cluster's files go with it. */
  private String evidence() throws Exception {
    StringBuilder said = new StringBuilder();
    var unused = holds(() -> !said.append(cluster.admin().health()).append('\n').isEmpty());
    var unusedToo = holds(() -> !said.append(state()).append('\n').isEmpty());
    said.append(topics.transactions(List.of("out", Marks.TOPIC)));
    for (String agent : cluster.agents()) {
      Path file = cluster.directory().resolve("logs").resolve(agent + ".log");
      List<String> lines = Files.readAllLines(file);
      lines
          .subList(Math.max(0, lines.size() - LOG_LINES), lines.size())
          .forEach(line -> said.append(agent).append(": ").append(line).append('\n'));
    }
    return said.toString();
  }

  /** Whoever is asked may be the one that was killed. */
  private static boolean holds(Condition condition) throws Exception {
    try {
      return condition.holds();
    } catch (AdminException e) {
      return false;
    }
  }
}
