package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.cli.demo.JobJar;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One job file leads a job through its life on a cluster, with PostgreSQL as its sink. */
abstract class JobApplyScenario extends SharedClusterScenario {
  @TempDir Path directory;

  private String database;

  @Test
  void aJobIsSubmittedChangedCheckedRolledBackAndUpgradedWithoutLosingARow() throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    JobJar.withLibraries(
        directory.resolve("job.jar"),
        RegionalCounts.class,
        Database.class,
        org.postgresql.Driver.class);
    try (PostgresServer server = PostgresServer.start(directory)) {
      database = server.url();
      submitAndChange();
      refuseBadVersions();
      upgrade();
      long stopped = job().info().id();
      job().client().stopWithSavepoint("");
      assertSays(apply(0, "Second", "", ""), "submit, continuing job-" + stopped);
      job().awaitRunning();
      cairnLine(0, "job stop counts --drain --yes");
      job().awaitFinished();
      assertSays(apply(0, "Second", "", ""), "nothing to do; it is FINISHED");

      long rows = number("select count(*) from counts");
      assertEquals(
          rows, number("select count(distinct number) from counts where total = number / 2 + 1"));
      assertEquals(rows - 1, number("select max(number) from counts"));
      assertEquals(
          number("select max(number) + 1 from counts where note is null"),
          number("select min(number) from counts where note = 'second'"));
    }
  }

  private void submitAndChange() throws Exception {
    assertSays(apply(1, "First", "", ""), "counts: submit", "FAILED      table", "counts");
    assertTrue(cluster.admin().jobs().stream().noneMatch(job -> job.name().equals("counts")));
    execute("create table counts (number bigint, total bigint)");
    assertSays(apply(0, "First", "", ""), "counts: submit", "checked     table: can write");
    Await.until(
        FlightDelaysRun.BOUND, () -> number("select count(*) from counts") > 0, () -> "rows");
    assertSays(apply(0, "First", "", ""), "counts: nothing to do");

    String more = "operators: {count: 2}\nsettings: {intervalMillis: 200, retained: 5}";
    assertSays(
        apply(0, "First", more, "--dry-run"), "would rescale", "count: 1 -> 2", "retained: 3 -> 5");
    assertEquals(3, job().info().tasks());
    apply(0, "First", more, "");
    assertEquals(2, job().info().operators().get(1).parallelism());
    assertEquals(5, job().client().settings().numbers().get("retained"));
  }

  private void refuseBadVersions() throws Exception {
    long attempt = job().attempt();
    assertSays(apply(1, "Second", "", ""), "FAILED      table", "note", "nothing was changed");
    execute("alter table counts add note text");
    String upgrade =
        "job upgrade counts " + directory.resolve("job.jar") + " --class " + named("Second");
    assertSays(
        cairnLine(1, upgrade + " --set mistake=renames"),
        "FAILED      count",
        "--drop-state count/total");
    assertSays(
        apply(0, "Second", "", "--dry-run"), "would upgrade", "count: opens with the job's state");
    assertEquals(attempt, job().attempt(), "no check has touched the job");

    assertSays(
        cairnLine(1, upgrade + " --set mistake=throws"),
        "the old version goes on",
        "this version cannot count");
    job().awaitRunning();
  }

  /** The command ends early and the leader dies. The same command then finds the work done. */
  private void upgrade() throws Exception {
    assertSays(apply(0, "Second", "", "--no-wait"), "count: stays 2", "upgrade 2 has begun");
    cluster.kill(gated.leader());
    assertSays(apply(0, "Second", "", ""), "nothing to do");
    assertEquals("DONE", job().info().upgrade().status());
    assertEquals(2, job().info().operators().get(1).parallelism());
    Await.until(
        FlightDelaysRun.BOUND, () -> number("select count(note) from counts") > 0, () -> "notes");
  }

  private static String named(String version) {
    return RegionalCounts.class.getName() + "$" + version;
  }

  private String apply(int exitCode, String version, String more, String options) throws Exception {
    String file =
        """
        name: counts
        jar: job.jar
        class: %s
        arguments: {database: "%s"}
        %s
        """
            .formatted(
                named(version),
                database,
                more.isEmpty() ? "settings: {intervalMillis: 200}" : more);
    Path path = Files.writeString(directory.resolve("job.yaml"), file);
    return cairnLine(exitCode, ("job apply -f " + path + " " + options).strip());
  }

  private JobHandle job() {
    return JobHandle.of(cluster, "counts");
  }

  private void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(database);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private long number(String query) throws SQLException {
    try (Connection connection = DriverManager.getConnection(database);
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(query)) {
      assertTrue(found.next());
      return found.getLong(1);
    }
  }
}
