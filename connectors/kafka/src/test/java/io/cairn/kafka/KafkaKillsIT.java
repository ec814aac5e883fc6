package io.cairn.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.cli.demo.JobJar;
import io.cairn.jdbc.Database;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.servers.KafkaServer;
import io.cairn.servers.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.Driver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * From a topic to a topic and a table, through a cluster whose processes are killed, and so are the
 * broker and the database.
 */
class KafkaKillsIT {
  private static final Logger log = LoggerFactory.getLogger(KafkaKillsIT.class);

  /**
   * Three times as long as a transaction of ours may last, and the broker looks each ten seconds.
   */
  private static final Duration LONGER_THAN_TRANSACTIONS = Duration.ofSeconds(55);

  /** Some 50 KiB for each of two instances. */
  private static final int WAITING = 5_000;

  @TempDir Path directory;

  @Test
  @Tag("full")
  void isExactAfterSomeKills() throws Exception {
    copy(6, Duration.ZERO);
  }

  @Test
  @Tag("full")
  void isExactAfterAHundredKillsAndAnOutageLongerThanAnyTransaction() throws Exception {
    copy(100, LONGER_THAN_TRANSACTIONS);
  }

  private void copy(int kills, Duration outage) throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    ClusterPlan plan = ClusterPlan.small("kafka", ClusterPlan.Store.FILE, false);
    try (KafkaServer server = KafkaServer.start(directory);
        PostgresServer database = PostgresServer.start(directory);
        Topics topics = new Topics(server);
        LocalCluster cluster = LocalCluster.create(plan, log::info)) {
      topics.make("in", 4);
      topics.make("out", 4);
      execute(database, "create table copies (text text)");
      cluster.start();
      Path jar =
          JobJar.withLibraries(
              directory.resolve("job.jar"),
              CopyJob.class,
              Kafka.class,
              Producer.class,
              Database.class,
              Driver.class);
      Faults faults = new Faults(cluster, server, database, topics, jar);
      rescaleWhileOutputWaits(faults, topics, database);
      Writing writing = new Writing(topics);
      try {
        for (int kill = 1; kill <= kills; kill++) {
          faults.next();
          if (kill == kills / 2 && !outage.isZero()) {
            faults.outage(outage);
          }
        }
      } finally {
        writing.end();
      }
      int written = writing.written();
      assertTrue(written > 100 * kills, "" + written);
      List<String> expected = counted(topics.committed("in"));
      faults.await("all of " + written, () -> topics.committed("out").size() >= expected.size());
      assertEquals(expected, topics.committed("out").stream().sorted().toList());
      faults.await("all rows", () -> rows(database).size() >= expected.size());
      assertEquals(expected, rows(database).stream().sorted().toList());
    }
  }

  /** The table takes nothing meanwhile, and more waits for it than a small state holds. */
  private static void rescaleWhileOutputWaits(Faults faults, Topics topics, PostgresServer database)
      throws Exception {
    try (Connection holder = DriverManager.getConnection(database.url());
        Statement statement = holder.createStatement()) {
      holder.setAutoCommit(false);
      statement.execute("lock table copies");
      topics.write("in", IntStream.range(0, WAITING).mapToObj(i -> "waiting " + i).toList());
      faults.await("the first records", () -> topics.committed("out").size() == WAITING);
      faults.rescale(3);
      holder.rollback();
    }
    faults.await("the rows that have waited", () -> rows(database).size() == WAITING);
  }

  /** Each with how often it has come: the writer repeats some when the broker dies. */
  private static List<String> counted(List<String> values) {
    Map<String, Integer> times = new HashMap<>();
    return values.stream()
        .map(value -> value + " " + times.merge(value, 1, Integer::sum))
        .sorted()
        .toList();
  }

  private static void execute(PostgresServer database, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(database.url());
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static List<String> rows(PostgresServer database) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(database.url());
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery("select text from copies")) {
      while (found.next()) {
        rows.add(found.getString(1));
      }
    }
    return rows;
  }
}
