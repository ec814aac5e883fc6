package io.cairn.flink.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.flink.FlinkCluster;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Manages and watches jobs with the command, the SQL tools and the plugins of the distribution. */
@Tag("full")
class DistributionToolsIT {
  private static final String INSERT =
      """
      SET 'pipeline.name' = '%s';
      SET 'execution.checkpointing.interval' = '1 s';
      CREATE TABLE numbers (n BIGINT) WITH ('connector' = 'datagen', 'rows-per-second' = '5');
      CREATE TABLE nowhere (n BIGINT, seen BIGINT) WITH ('connector' = 'blackhole');
      INSERT INTO nowhere SELECT MOD(n, 3), COUNT(*) FROM numbers GROUP BY MOD(n, 3);
      SHOW JOBS;
      """;

  private static Installation installed;
  private static FlinkCluster cluster;

  @BeforeAll
  static void startCluster(@TempDir Path directory) throws Exception {
    installed = new Installation(directory);
    cluster = installed.cluster("distribution").agents(1, 8).start();
    cluster.awaitLeader();
    installed.target(cluster);
  }

  @AfterAll
  static void stopCluster() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void theCommandListsSavesStopsResumesAndCancelsAJob() throws Exception {
    String id = run("managed");
    JobHandle job = cluster.job("managed");
    awaitLog(job, "tick 3.");
    assertThat(installed.flink("list")).contains(id + " : managed (RUNNING)");

    assertThat(savepointIn(installed.flink("savepoint", id))).isIn(savepointsOf(job));
    assertThat(job.info().state()).isEqualTo("RUNNING");
    String last = savepointIn(installed.flink("stop", id));
    job.awaitFinished();
    assertThat(savepointsOf(job)).hasSize(2).contains(last);

    String resumedId = run("resumed", "-s", last);
    JobHandle resumed = cluster.job("resumed");
    long first = Long.parseLong(find("SLF4J sees (\\d+) first", awaitLog(resumed, "SLF4J sees")));
    assertThat(cluster.cairn("job", "logs", job.name()))
        .contains("tick " + (first - 1) + ".")
        .doesNotContain("tick " + first + ".");

    assertThat(installed.flink("cancel", resumedId)).contains("Cancelled job " + resumedId);
    resumed.awaitState("CANCELLED");
    assertThat(installed.flink("list", "--all"))
        .contains(id + " : managed (FINISHED)", resumedId + " : resumed (CANCELED)");
  }

  @Test
  void theJobsLogHasTheLinesOfEachLoggingApi() throws Exception {
    var unused = run("logging");
    JobHandle job = cluster.job("logging");
    assertThat(awaitLog(job, "tick 0."))
        .containsOnlyOnce("SLF4J sees 0 first")
        .containsOnlyOnce("Log4j 1 sees 0 first")
        .containsOnlyOnce("Log4j 2 sees 0 first")
        .containsOnlyOnce("the JDK sees 0 first");
    job.cancel();
  }

  @Test
  void twoJobsOnOneAgentReportThroughThePrometheusPlugin() throws Exception {
    List<Integer> ports = FreePorts.find(2);
    String[] reporter = {
      "-Dmetrics.reporter.prom.factory.class="
          + "org.apache.flink.metrics.prometheus.PrometheusReporterFactory",
      "-Dmetrics.reporter.prom.port=" + ports.get(0) + "," + ports.get(1)
    };
    List<String> ids = List.of(run("north", reporter), run("south", reporter));
    for (String id : ids) {
      awaitPositive(ports, id, "flink_taskmanager_job_task_operator_shop_ticks");
      awaitPositive(ports, id, "flink_jobmanager_job_numberOfCompletedCheckpoints");
    }
    cluster.job("north").cancel();
    cluster.job("south").cancel();
    FlinkCluster.await(
        () -> "the reporters have ended", () -> !listens(ports.get(0)) && !listens(ports.get(1)));
  }

  @Test
  void theSqlClientStartsShowsAndStopsAJob() throws Exception {
    String id = insert("embedded", "embedded");
    assertThat(installed.sqlClient("STOP JOB '" + id + "';\n", "embedded"))
        .doesNotContain("[ERROR]");
    cluster.job("embedded").awaitState("CANCELLED");
  }

  @Test
  void theSqlGatewayStartsShowsAndStopsAJobWithASavepoint() throws Exception {
    int port = FreePorts.find(1).get(0);
    try (ChildProcess gateway = installed.sqlGateway(port)) {
      FlinkCluster.await(gateway::described, () -> listens(port) || !gateway.alive());
      assertThat(gateway.alive()).as(gateway.described()).isTrue();
      String[] mode = {"gateway", "--endpoint", "localhost:" + port};
      String id = insert("served", mode);
      JobHandle job = cluster.job("served");
      String stop =
          """
          SET 'execution.checkpointing.savepoint-dir' = 'file:///unused';
          STOP JOB '%s' WITH SAVEPOINT;
          SHOW JOBS;
          """;
      String printed = installed.sqlClient(stop.formatted(id), mode);
      assertThat(savepointsOf(job)).as(printed).hasSize(1);
      assertThat(printed)
          .contains(savepointsOf(job).get(0))
          .containsPattern(id + " \\| +served \\| +FINISHED");
    }
  }

  /** Submits the program with {@code flink run}, and returns the id that the command prints. */
  private static String run(String name, String... options) throws Exception {
    List<String> words = new ArrayList<>(List.of("run", "-d", "-c", Ticks.class.getName()));
    words.addAll(List.of(options));
    words.addAll(List.of(installed.jobJar().toString(), name));
    return find("JobID (\\w{32})", installed.flink(words.toArray(String[]::new)));
  }

  /** Starts a job of SQL, checks that {@code SHOW JOBS} has it, and returns its id. */
  private static String insert(String name, String... mode) throws Exception {
    String printed = installed.sqlClient(INSERT.formatted(name), mode);
    String id = find("Job ID: (\\w{32})", printed);
    assertThat(printed).containsPattern(id + " \\| +" + name + " \\| +RUNNING");
    cluster.job(name).awaitNextCheckpoint();
    return id;
  }

  private static String savepointIn(String printed) {
    return find("Savepoint completed. Path: (\\S+)", printed);
  }

  private static List<String> savepointsOf(JobHandle job) throws InterruptedException {
    return job.client().savepoints().stream()
        .map(savepoint -> "job-" + job.id() + "/" + savepoint.name())
        .toList();
  }

  private static String awaitLog(JobHandle job, String text) {
    return Await.value(
        Installation.BOUND,
        () -> cluster.cairn("job", "logs", job.name()),
        log -> log.contains(text),
        "the job's log has '" + text + "'");
  }

  private static void awaitPositive(List<Integer> ports, String id, String name) throws Exception {
    FlinkCluster.await(
        () -> name + " of the job " + id + " is positive",
        () ->
            Series.scrape(ports).stream()
                .anyMatch(
                    one ->
                        one.name().equals(name)
                            && one.label("job_id").equals(id)
                            && one.value() > 0));
  }

  private static boolean listens(int port) throws IOException {
    try {
      new Socket(InetAddress.getLoopbackAddress(), port).close();
      return true;
    } catch (ConnectException e) {
      return false;
    }
  }

  private static String find(String regex, String printed) {
    Matcher matcher = Pattern.compile(regex).matcher(printed);
    assertThat(matcher.find()).as("%s is in: %s", regex, printed).isTrue();
    return matcher.group(1);
  }
}
