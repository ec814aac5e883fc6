package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.admin.Restore;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Serializers;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.jdbc.Database;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.servers.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on a cluster write to PostgreSQL, and get past what would keep their output waiting. */
abstract class StuckOutputScenario extends SharedClusterScenario {
  private static final Pattern ADVICE = Pattern.compile("cairn (job bad-records \\S+ table) skip");

  @TempDir static Path directory;
  private static PostgresServer server;

  private static Path jar;

  /** Writes numbered comments; PostgreSQL refuses the text of the one that "bad" names. */
  public static final class Comments implements Job {
    /** A row. */
    public record Comment(long id, String text) {}

    @Override
    public void define(JobBuilder job, JobArguments arguments) {
      long bad = Long.parseLong(arguments.text("bad"));
      long count = Long.parseLong(arguments.text("count"));
      job.source(
              "comments",
              1,
              () ->
                  new GeneratorSource<>(
                      id -> new Comment(id, id == bad ? "private\0text" : "fine"), count, 500),
              Serializers.records(Comment.class))
          .sink(
              "table",
              1,
              Database.at(arguments.text("database")).insert(Comment.class, "comments"));
    }
  }

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    server = PostgresServer.start(directory);
    jar =
        JobJar.withLibraries(
            directory.resolve("job.jar"),
            Comments.class,
            Database.class,
            org.postgresql.Driver.class);
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void theCommandInTheAlarmGetsAJobPastARefusedRow() throws Exception {
    String url = database("refused");
    JobHandle job = submit("refused", url, 1_000, 500, Restore.FRESH);
    // The first failures are alarms only while the job restarts; this one lasts between them.
    String alarms =
        Await.value(
            FlightDelaysRun.BOUND,
            this::health,
            seen -> seen.contains("job-keeps-failing"),
            "an alarm about the job");
    assertFalse(alarms.contains("private"), alarms);
    Matcher advice = ADVICE.matcher(alarms);
    assertTrue(advice.find(), alarms);

    cairnLine(0, advice.group(1) + " dead-letter --yes");

    job.awaitFinished();
    assertEquals(999, number(url, "select count(distinct id) from comments"));
    assertEquals(999, number(url, "select count(*) from comments"));
    assertEquals(1, number(url, "select count(*) from cairn_dead_letters"));
  }

  @Test
  void aSecondJobFromASavepointWritesToAnotherDatabase() throws Exception {
    String first = database("first");
    String second = database("second");
    submit("first", first, 1_000_000, -1, Restore.FRESH);
    awaitRows(first);
    cairnLine(0, "savepoint create first trial");

    submit("second", second, 1_000_000, -1, new Restore("first/trial", List.of()));

    awaitRows(second);
    cairnLine(0, "job cancel first --yes");
    cairnLine(0, "job cancel second --yes");
    assertTrue(number(second, "select min(id) from comments") > 0);
  }

  @CanIgnoreReturnValue
  private JobHandle submit(String name, String url, long count, long bad, Restore restore) {
    Map<String, String> arguments = Map.of("database", url, "count", "" + count, "bad", "" + bad);
    var policy = new JobSubmission.Policy(500, 120_000, 3, 200);
    return JobHandle.submit(
        cluster,
        new JobSubmission(jar, Comments.class.getName(), name, arguments, policy, restore));
  }

  private String health() throws InterruptedException {
    return cluster.admin().health().toString();
  }

  private void awaitRows(String url) {
    Await.until(
        FlightDelaysRun.BOUND,
        () -> number(url, "select count(*) from comments") > 0,
        () -> "rows in " + url + ": " + CliResult.at(cluster, List.of("status")).output());
  }

  /** Makes a database with the table, and returns its address. */
  private static String database(String name) throws SQLException {
    String url = server.url().replaceFirst("/\\w+\\?", "/" + name + "?");
    execute(server.url(), "create database " + name);
    execute(url, "create table comments (id bigint, text text)");
    return url;
  }

  private static void execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static long number(String url, String query) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(query)) {
      assertTrue(found.next());
      return found.getLong(1);
    }
  }
}
