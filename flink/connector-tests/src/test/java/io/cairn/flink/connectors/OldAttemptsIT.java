package io.cairn.flink.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.admin.JobClient;
import io.cairn.flink.FlinkCluster;
import io.cairn.flink.FlinkProgram;
import io.cairn.localcluster.JobHandle;
import io.cairn.servers.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.Driver;

/** An old attempt of a job with Flink's JDBC sink does not overwrite the rows of a new one. */
@Tag("full")
class OldAttemptsIT {
  private static final Duration CUT = Duration.ofMinutes(2);
  private static final String PAUSES = "pauses its sinks without fencing";

  private final SessionCut network = new SessionCut();
  @TempDir private Path directory;

  @BeforeEach
  void needsPostgres() throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  @AfterEach
  void closeNetwork() throws Exception {
    network.close();
  }

  private FlinkCluster.Builder cluster() {
    return FlinkCluster.named("old-attempts").libraries("postgresql").sessionsOver(network);
  }

  /** Runs a query. DriverManager may have looked for drivers with another job's libraries. */
  private static List<Long> numbers(Upserts program, String query) throws SQLException {
    try (Connection connection = new Driver().connect(program.url(), new Properties());
        Statement sql = connection.createStatement()) {
      List<Long> numbers = new ArrayList<>();
      if (sql.execute(query)) {
        for (ResultSet rows = sql.getResultSet(); rows.next(); ) {
          numbers.add(rows.getLong(1));
        }
      }
      return numbers;
    }
  }

  private Upserts program(PostgresServer postgres, String table) throws Exception {
    Path signals = Files.createDirectory(directory.resolve(table));
    Upserts program = new Upserts(postgres.url(), table, signals.toString());
    var unused = numbers(program, "CREATE TABLE " + table + " (id BIGINT PRIMARY KEY, n BIGINT)");
    return program;
  }

  private static List<Long> rows(Upserts program) throws SQLException {
    return numbers(program, "SELECT n FROM " + program.table() + " ORDER BY id");
  }

  private static JobHandle start(
      FlinkCluster cluster, Upserts program, int batchSize, long flushMillis) throws Exception {
    JobHandle job =
        cluster.submit(
            program.table(),
            FlinkProgram.of(
                env -> {
                  program.define(env, batchSize, flushMillis);
                  env.execute();
                }));
    FlinkCluster.await(() -> "each key has a row", () -> rows(program).size() == Upserts.KEYS);
    return job;
  }

  private static void finish(JobHandle job, Upserts program) throws Exception {
    Files.createFile(program.signal(Upserts.FINISH));
    job.awaitFinished();
  }

  private static void assertRight(Upserts program) throws SQLException {
    assertEquals(
        LongStream.range(Upserts.COUNT - Upserts.KEYS, Upserts.COUNT).boxed().toList(),
        rows(program));
  }

  private static void awaitLine(FlinkCluster cluster, String agent, String text) throws Exception {
    Path log = cluster.processes().log(agent);
    FlinkCluster.await(() -> agent + " logs: " + text, () -> Files.readString(log).contains(text));
  }

  private static boolean hasStuckTask(FlinkCluster cluster) throws Exception {
    return cluster.admin().health().toString().contains("task-not-stopped");
  }

  /** The old sink has rows in its buffer, which its timer or its closing would flush. */
  @Test
  void anAgentThatIsCutOffForTwoMinutesLeavesTheTableRight() throws Exception {
    try (PostgresServer postgres = PostgresServer.start(directory);
        FlinkCluster cluster = cluster().coordinators(3).lease(Duration.ofSeconds(12)).start()) {
      Upserts program = program(postgres, "orders");
      JobHandle job = start(cluster, program, 100_000, 70_000);
      String agent = job.agentsOf("").first();

      network.cutOff(agent);
      long healsNanos = System.nanoTime() + CUT.toNanos();
      job.awaitAttemptAfter(1);
      assertFalse(job.agentsOf("").contains(agent));
      awaitLine(cluster, agent, PAUSES);
      finish(job, program);
      FlinkCluster.await(
          () -> "the cut has lasted for " + CUT,
          () -> {
            assertRight(program);
            return System.nanoTime() - healsNanos >= 0;
          });
      network.heal();

      awaitLine(cluster, agent, "paused sinks are not closed");
      cluster.processes().kill(agent);
      assertRight(program);
    }
  }

  @Test
  void aPausedAttemptThatIsStillValidGoesOnWithoutARestart() throws Exception {
    try (PostgresServer postgres = PostgresServer.start(directory);
        FlinkCluster cluster =
            cluster().agents(1, 8).agentSettings("pauseUnfencedSinksSeconds: 15\n").start()) {
      Upserts program = program(postgres, "orders");
      JobHandle job = start(cluster, program, 100_000, 200);

      network.cutOff("a1");
      awaitLine(cluster, "a1", PAUSES);
      long paused = rows(program).get(0);
      network.heal();

      FlinkCluster.await(() -> "rows are written", () -> rows(program).get(0) > paused + 20);
      job.awaitNextCheckpoint();
      assertEquals(1, job.attempt());
    }
  }

  @Test
  void aStuckAttemptIsCutOffFromItsSinkOrWaitedFor() throws Exception {
    try (PostgresServer postgres = PostgresServer.start(directory);
        FlinkCluster cluster = cluster().lease(Duration.ofSeconds(12)).start()) {
      Upserts before = program(postgres, "stuck_before");
      JobHandle job = restartStuck(cluster, before, Upserts.HANG_BEFORE_SINK);
      finish(job, before);
      Files.delete(before.signal(Upserts.HANG_BEFORE_SINK));
      FlinkCluster.await(() -> "the old task has ended", () -> !hasStuckTask(cluster));
      assertRight(before);

      Upserts inside = program(postgres, "stuck_inside");
      job = restartStuck(cluster, inside, Upserts.HANG_IN_SINK);
      assertEquals(1, job.attempt());
      Files.delete(inside.signal(Upserts.HANG_IN_SINK));
      finish(job, inside);
      assertRight(inside);
    }
  }

  /** Returns when the agent has given up waiting for the task. */
  private static JobHandle restartStuck(FlinkCluster cluster, Upserts program, String signal)
      throws Exception {
    JobHandle job = start(cluster, program, 1, 0);
    Files.createFile(program.signal(signal));
    FlinkCluster.await(() -> "a call hangs", () -> Files.exists(program.signal(Upserts.HANGS)));
    var unused = job.command(JobClient::restart);
    FlinkCluster.await(() -> "the task is known to be stuck", () -> hasStuckTask(cluster));
    return job;
  }
}
