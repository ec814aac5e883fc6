package io.cairn.cli.flink;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.flink.adapter.client.Commands;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.PlanFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Tests what {@code cairn flink} submits, and what it says when it submits nothing. Flink's planner
 * is real, and the submissions are recorded instead of sent.
 */
@Tag("full")
class ClientTest {
  private static final String TABLES =
      """
      CREATE TABLE a (n INT) WITH ('connector' = 'datagen');
      CREATE TABLE b (n INT) WITH ('connector' = 'blackhole');
      """;

  private final Recorder cluster = new Recorder();

  /** Has the methods of {@link ClusterBridge} that a submission calls. */
  public static final class Recorder {
    final List<byte[]> plans = new ArrayList<>();
    final List<String> savepoints = new ArrayList<>();
    final List<String> said = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();

    public long submit(
        String name,
        Map<String, byte[]> resources,
        List<Path> jars,
        Map<String, Long> policy,
        String savepoint,
        boolean collects) {
      plans.add(resources.getOrDefault(PlanFile.RESOURCE, new byte[0]));
      savepoints.add(savepoint);
      return plans.size();
    }

    public void awaitFinished(long job) {
      said.add("awaited " + job);
    }

    public void ignored(List<String> settings) {
      said.addAll(settings);
    }

    public void note(String line) {
      said.add(line);
    }

    public void warn(String line) {
      warnings.add(line);
    }

    boolean hasStored(String text) {
      return plans.stream().anyMatch(plan -> new String(plan, ISO_8859_1).contains(text));
    }
  }

  /** Does what its first argument says. */
  public static final class Program {
    private Program() {}

    public static void main(String[] arguments) throws Exception {
      StreamExecutionEnvironment flink = StreamExecutionEnvironment.getExecutionEnvironment();
      var numbers = flink.fromSequence(1, 3);
      numbers.sinkTo(new DiscardingSink<>());
      switch (arguments[0]) {
        case "login" -> numbers.map(new Counts.Login(arguments[1])).name("login").print();
        case "count" -> {
          long[] count = {0};
          numbers.map(number -> ++count[0]).name("count").print();
        }
        case "parameter" ->
            flink
                .getConfig()
                .setGlobalJobParameters(Configuration.fromMap(Map.of("db.password", "hunter2")));
        case "throw" -> throw new IllegalStateException("no input", new NumberFormatException("x"));
        case "catch" -> {
          try {
            flink.registerCachedFile("file:///words", "words");
            flink.execute();
          } catch (RuntimeException swallowed) {
            // The command must fail all the same.
          }
          return;
        }
        case "nothing" -> {
          return;
        }
        default -> {}
      }
      flink.execute();
    }
  }

  private void sql(String script) throws Exception {
    new Commands("", Map.of("parallelism.default", "2"))
        .sql(cluster, List.of(Map.entry("init.sql", TABLES), Map.entry("a.sql", script)));
  }

  private void run(Map<String, String> settings, String... arguments) throws Exception {
    new Commands("", settings).run(cluster, Program.class.getName(), List.of(arguments));
  }

  private static void assertSays(String pattern, Executable command) {
    String line =
        String.valueOf(FailureLine.of(assertThrows(Exception.class, command)).getMessage());
    assertTrue(line.matches(pattern), line);
    assertFalse(line.contains("hunter2"), line);
  }

  @Test
  void settingsApplyToTheStatementsThatFollowThem() throws Exception {
    sql(
        """
        SET 'parallelism.default' = '3';
        SET execution.checkpointing.interval = 2 s;
        SET pipeline.name='first';
        INSERT INTO b SELECT n FROM a;
        RESET 'parallelism.default';
        RESET pipeline.name;
        BEGIN STATEMENT SET;
        INSERT INTO b SELECT n FROM a;
        INSERT INTO b SELECT n + 1 FROM a;
        END;
        RESET;
        SET 'table.dml-sync' = 'true';
        EXECUTE STATEMENT SET BEGIN INSERT INTO b SELECT n FROM a; END
        """);
    List<String> jobs = new ArrayList<>();
    for (Plan plan : cluster.plans.stream().map(PlanFile::read).toList()) {
      Plan.Submission submission = plan.submission();
      jobs.add(
          "%s %d %s"
              .formatted(
                  submission.jobName(),
                  plan.vertices().get(0).parallelism(),
                  submission.policy().get("intervalMillis")));
    }
    assertEquals(
        List.of("first 3 2000", "insert-into-b-1-b-2 2 2000", "insert-into-b 2 null"), jobs);
    assertEquals(List.of("awaited 3"), cluster.said);
  }

  @Test
  void aMistakeInSqlIsOneLineThatNamesItsLine() {
    assertSays(
        "a.sql:3: From line 3, column 3 to line 3, column 6: Column 'nope' not found in any table",
        () -> sql("\nINSERT INTO b SELECT\n  nope FROM a;"));
    assertSays(
        "a.sql:2: SQL parse failed. Incorrect syntax near the keyword 'FROM' at line 2, column 1",
        () -> sql("INSERT INTO b SELECT n,\nFROM a;"));
    assertSays(
        "a.sql:2: Unable to create a source .*'nosuch'.*; give the jar that has it with --library",
        () ->
            sql(
                "CREATE TABLE c (n INT) WITH ('connector' = 'nosuch');\n"
                    + "INSERT INTO b SELECT n FROM c;"));

    assertSays("a.sql:1: write a setting as SET 'key' = 'value';", () -> sql("SET 'a' = 1;"));
    assertEquals(List.of(), cluster.plans);
  }

  @Test
  void aStatementThatOverflowsTheParserIsCalledTooDeep() {
    String nested = "(".repeat(20_000) + "n" + ")".repeat(20_000);
    assertSays(
        "a.sql:1: the statement is nested too deeply for Flink; simplify it",
        () -> sql("INSERT INTO b SELECT " + nested + " FROM a;"));
  }

  @Test
  void whatCanBeSeenInTheTextIsRefusedBeforeTheFirstJobStarts() {
    String insert = "INSERT INTO b SELECT n FROM a;\n";
    assertSays("a.sql:2: this END has no BEGIN.*", () -> sql(insert + "END;"));
    assertSays(
        "a.sql:2: the statement set .* is not closed.*",
        () -> sql(insert + "BEGIN STATEMENT SET;\n" + insert));
    assertSays(
        "a.sql:3: a statement set holds only INSERT.*",
        () -> sql(insert + "BEGIN STATEMENT SET;\nSHOW TABLES;\nEND;"));
    assertSays(
        "a.sql:3: the statement has a secret written out in 'password', .* write"
            + " \\$\\{secret:env:PASSWORD} .* --allow-plain-secrets",
        () -> sql(insert + "CREATE TABLE c (n INT) WITH (\n'password' = 'hunter2');"));
    assertSays(
        "a.sql:2: the statement has a secret written out in 'url'.*",
        () -> sql(insert + "ALTER TABLE a SET ('url' = 'jdbc:x://h/d?password=hunter2');"));
    assertEquals(List.of(), cluster.plans);
  }

  @Test
  void whatCanChangeAResultIsAWarning() throws Exception {
    run(Map.of("state.backend.type", "rocksdb", "taskmanager.numberOfTaskSlots", "4"), "plain");
    assertEquals(List.of(), cluster.warnings);
    run(Map.of("env.java.opts.all", "-Duser.timezone=UTC"), "plain");
    run(Map.of(), "count");
    assertLinesMatch(
        List.of(
            "env.java.opts.all has no effect: the job has the agents' JVM options, .*",
            "the job takes no checkpoints, .* operator 'count' may keep data outside of state. .*"),
        cluster.warnings);
  }

  @Test
  void batchModeIsRefused() {
    assertSays(
        "a.sql:1: Cairn has no batch mode; set execution.runtime-mode to STREAMING.*",
        () ->
            new Commands("", Map.of())
                .sql(
                    cluster,
                    List.of(
                        Map.entry("init.sql", "SET 'execution.runtime-mode' = 'batch';" + TABLES),
                        Map.entry("a.sql", "INSERT INTO b VALUES (1);"))));
  }

  @Test
  void aPasswordReachesThePlanOnlyIfItIsAllowed() throws Exception {
    assertSays(
        "operator 'login' has a secret written out in 'password'.*",
        () -> run(Map.of(), "login", "hunter2"));
    assertSays(".* secret written out in 'db.password'.*", () -> run(Map.of(), "parameter"));
    assertSays(
        "the job's configuration has a secret written out in 's3.secret-key'.*",
        () -> run(Map.of("s3.secret-key", "hunter2"), "plain"));
    assertSays(
        "operator 'login': a reference to a secret is malformed.*",
        () -> run(Map.of(), "login", "${secret:DB}"));

    run(Map.of("security.ssl.rest.keystore-password", "hunter2"), "login", "${secret:env:DB}");
    assertTrue(cluster.hasStored("${secret:env:DB}"));
    assertFalse(cluster.hasStored("hunter2"));
    assertEquals(List.of("security.ssl.rest.keystore-password"), cluster.said);

    run(Map.of("cairn.allow-plain-secrets", "true"), "login", "hunter2");
    assertTrue(cluster.hasStored("hunter2"));
  }

  @Test
  void aProgramThatFailsOrSubmitsNothingIsExplained() {
    assertSays(
        "java.lang.IllegalStateException: no input: java.lang.NumberFormatException: x; run again"
            + " with --stacktrace to see where",
        () -> run(Map.of(), "throw"));
    assertSays(".*Program has submitted no job; .*", () -> run(Map.of(), "nothing"));
    assertSays("job .* distributed cache.*", () -> run(Map.of(), "catch"));

    assertSays(
        "the jar holds no class Nope; .*",
        () -> new Commands("", Map.of()).run(cluster, "Nope", List.of()));
    assertSays(
        "java.lang.String has no method .*",
        () -> new Commands("", Map.of()).run(cluster, "java.lang.String", List.of()));
    assertSays(
        ".*'parallelism.default'.*", () -> run(Map.of("parallelism.default", "many"), "plain"));
  }

  @Test
  void aSavepointOfCairnIsPassedOnAndOneOfFlinkIsRead() throws Exception {
    run(Map.of("execution.state-recovery.path", "orders/nightly"), "plain");
    assertEquals(List.of("orders/nightly"), cluster.savepoints);
    assertTrue(PlanFile.read(cluster.plans.get(0)).savepoint().isEmpty());
    assertSays(
        ".*/no/such/savepoint.*",
        () -> run(Map.of("execution.state-recovery.path", "/no/such/savepoint"), "plain"));
  }
}
