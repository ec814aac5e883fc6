package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Serializers;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.cli.CairnMain;
import io.cairn.cli.admin.JobSubmission;
import io.cairn.cli.demo.JobJar;
import io.cairn.jdbc.Database;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.servers.PostgresServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on a cluster write to PostgreSQL, and get past what would keep their output waiting. */
@Tag("slow")
class StuckOutputIT {
  private static final Pattern ADVICE = Pattern.compile("cairn (job bad-records \\S+ table) skip");

  @TempDir static Path directory;
  private static PostgresServer server;
  private static LocalCluster cluster;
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
    ClusterPlan plan =
        ClusterPlan.small("stuck", ClusterPlan.Store.FILE, false)
            .withAgents(List.of("a1"), 8, List.of());
    cluster = LocalCluster.create(plan, new Unhurried(), System.out::println);
    cluster.start();
  }

  @AfterAll
  static void stop() throws Exception {
    try {
      if (cluster != null) {
        cluster.close();
      }
    } finally {
      if (server != null) {
        server.close();
      }
    }
  }

  @Test
  void theCommandInTheAlarmGetsAJobPastARefusedRow() throws Exception {
    String url = database("refused");
    submit("refused", url, 1_000, 500, JobSubmission.Restore.FRESH);
    // The first failures are alarms only while the job restarts; this one lasts between them.
    String[] seen = {""};
    Await.until(
        FlightDelaysRun.BOUND,
        () -> {
          seen[0] = health();
          return seen[0].contains("job-keeps-failing");
        },
        () -> seen[0]);
    String alarms = seen[0];
    assertFalse(alarms.contains("private"), alarms);
    Matcher advice = ADVICE.matcher(alarms);
    assertTrue(advice.find(), alarms);

    cairn(advice.group(1) + " dead-letter --yes");

    awaitState("refused", "FINISHED");
    assertEquals(999, number(url, "select count(distinct id) from comments"));
    assertEquals(999, number(url, "select count(*) from comments"));
    assertEquals(1, number(url, "select count(*) from cairn_dead_letters"));
  }

  @Test
  void aSecondJobFromASavepointWritesToAnotherDatabase() throws Exception {
    String first = database("first");
    String second = database("second");
    submit("first", first, 1_000_000, -1, JobSubmission.Restore.FRESH);
    awaitRows(first);
    cairn("savepoint create first trial");

    submit("second", second, 1_000_000, -1, new JobSubmission.Restore("first/trial", List.of()));

    awaitRows(second);
    cairn("job cancel first --yes");
    cairn("job cancel second --yes");
    assertTrue(number(second, "select min(id) from comments") > 0);
  }

  private static void submit(
      String name, String url, long count, long bad, JobSubmission.Restore restore)
      throws Exception {
    Map<String, String> arguments = Map.of("database", url, "count", "" + count, "bad", "" + bad);
    var policy = new JobSubmission.Policy(500, 120_000, 3, 200);
    var unused =
        new JobSubmission(jar, Comments.class.getName(), name, arguments, policy, restore)
            .send(cluster.admin());
  }

  private static String health() {
    return answer("health");
  }

  private static String answer(String path) {
    try {
      return cluster.admin().get(path).toString();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void awaitState(String job, String state) {
    Await.until(
        FlightDelaysRun.BOUND,
        () -> cluster.admin().get("jobs/" + job).path("state").asText().equals(state),
        () -> answer("jobs/" + job));
  }

  private static void awaitRows(String url) {
    Await.until(
        FlightDelaysRun.BOUND,
        () -> number(url, "select count(*) from comments") > 0,
        () -> "rows in " + url + ": " + health());
  }

  private static void cairn(String words) {
    List<String> arguments = new ArrayList<>(List.of(words.split(" ", -1)));
    arguments.add("--coordinators");
    arguments.add(
        cluster.adminAddresses().stream().map(String::valueOf).collect(Collectors.joining(",")));
    StringWriter output = new StringWriter();
    int code =
        CairnMain.commandLine()
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(output, true))
            .execute(arguments.toArray(String[]::new));
    assertEquals(0, code, output::toString);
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
