package io.cairn.flink.cdc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.flink.FlinkCluster;
import io.cairn.localcluster.JobHandle;
import io.cairn.servers.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.Driver;

/**
 * Copies a changing table of PostgreSQL with Flink CDC 3.5. The job writes each change to a file.
 * The rows that it has added, minus those that it has retracted, must be the table. A lost or a
 * repeated change leaves a row with another count than 1.
 */
@Tag("full")
final class PostgresCdcIT {
  private static final int ROWS = 6_000;

  private static final String SCRIPT =
      """
      SET 'execution.checkpointing.interval' = '1s';
      CREATE TABLE accounts (id INT PRIMARY KEY NOT ENFORCED, version INT) WITH (
        'connector' = 'postgres-cdc', 'hostname' = '127.0.0.1', 'port' = '%d',
        'username' = 'cairn', 'password' = '${secret:file:%s}', 'database-name' = 'postgres',
        'schema-name' = 'public', 'table-name' = 'accounts', 'slot.name' = 'copy',
        'decoding.plugin.name' = 'pgoutput', 'scan.incremental.snapshot.enabled' = 'true',
        'scan.incremental.snapshot.chunk.size' = '60');
      CREATE TABLE changes (id INT, version INT) WITH (
        'connector' = 'filesystem', 'path' = '%s', 'format' = 'debezium-json',
        'sink.rolling-policy.rollover-interval' = '1s',
        'sink.rolling-policy.check-interval' = '200ms');
      INSERT INTO changes SELECT * FROM accounts;
      """;

  @TempDir Path directory;

  @Test
  void theCopyIsExactAfterKillsInTheSnapshotAndInTheLog() throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path password = Files.writeString(directory.resolve("password"), "unchecked");
    ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    try (PostgresServer postgres = PostgresServer.start(directory);
        Connection connection = new Driver().connect(postgres.url(), new Properties());
        Statement sql = connection.createStatement();
        FlinkCluster cluster = FlinkCluster.named("cdc").coordinators(3).agents(2, 2).start()) {
      sql.execute("CREATE TABLE accounts (id INT PRIMARY KEY, version INT)");
      sql.execute("ALTER TABLE accounts REPLICA IDENTITY FULL");
      sql.execute("INSERT INTO accounts SELECT generate_series(1, " + ROWS + "), 0");
      Random random = new Random(1);
      Future<?> changing =
          writer.scheduleWithFixedDelay(() -> change(sql, random), 0, 20, TimeUnit.MILLISECONDS);
      String script = SCRIPT.formatted(postgres.port(), password, output().toUri());
      JobHandle job = cluster.sql(script, "-p", "2", "--name", "copy");

      awaitMoreChanges();
      assertThat(files().copy().size()).as("rows before the first kill").isLessThan(ROWS / 2);
      cluster.killAgent(job, "a1");
      FlinkCluster.await(() -> "the job reads the log", () -> files().hasRetraction());
      injectFaults(cluster, job);

      assertThat(changing).as("the writer of the table").isNotDone();
      writer.shutdown();
      assertThat(writer.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
      sql.execute("INSERT INTO accounts VALUES (0, 0)");
      FlinkCluster.await(() -> "the last row is copied", () -> files().copy().containsKey("0/0"));
      cluster.cairn("job", "stop", "copy", "--drain", "--yes");
      FlinkCluster.await(() -> "the job has ended", () -> job.info().hasEnded());
      assertThat(files().copy()).isEqualTo(table(sql));
    } finally {
      writer.shutdownNow();
    }
  }

  private void injectFaults(FlinkCluster cluster, JobHandle job) throws Exception {
    long attempt = job.awaitRunning().attempt();
    cluster.killLeader();
    awaitMoreChanges();
    assertThat(job.attempt()).as("the attempt after the leader's death").isEqualTo(attempt);
    job.rescale(3);
    for (String agent : new String[] {"a2", "a1"}) {
      awaitMoreChanges();
      cluster.killAgent(job, agent);
    }
    awaitMoreChanges();
  }

  private static void change(Statement sql, Random random) {
    int id = 1 + random.nextInt(ROWS);
    try {
      sql.execute(
          random.nextInt(5) == 0
              ? "DELETE FROM accounts WHERE id = " + id
              : "INSERT INTO accounts VALUES ("
                  + id
                  + ", 1) ON CONFLICT (id) DO UPDATE SET version = accounts.version + 1");
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Map<String, Integer> table(Statement sql) throws SQLException {
    Map<String, Integer> counts = new TreeMap<>();
    try (ResultSet rows = sql.executeQuery("SELECT id || '/' || version FROM accounts")) {
      while (rows.next()) {
        counts.put(rows.getString(1), 1);
      }
    }
    return counts;
  }

  private void awaitMoreChanges() throws Exception {
    long before = files().count();
    FlinkCluster.await(() -> "more changes are committed", () -> files().count() > before);
  }

  private ChangeFiles files() {
    return new ChangeFiles(output());
  }

  private Path output() {
    return directory.resolve("changes");
  }
}
