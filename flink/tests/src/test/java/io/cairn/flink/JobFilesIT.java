package io.cairn.flink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.cli.demo.JobJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies, upgrades and rolls back Flink jobs with the commands that other jobs have. */
final class JobFilesIT {
  private static final String OFTEN = "execution.checkpointing.interval: 500ms";

  private static FlinkCluster cluster;
  private static Path home;
  @TempDir static Path shared;
  @TempDir Path directory;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster =
        FlinkCluster.named("flink-job-files").agents(2, 3).lease(Duration.ofSeconds(10)).start();
    home = ClassPaths.flinkHome(shared.resolve("flink"));
    cluster.awaitLeader();
  }

  @AfterAll
  static void stopCluster() throws Exception {
    cluster.close();
  }

  @Test
  @Tag("slow")
  void aJarIsUpgradedIntoOtherChainsAndRolledBack() throws Exception {
    Path jar = JobJar.pack(directory.resolve("tally.jar"), ClassPaths.testClasses());
    IntFunction<String> file =
        version ->
            """
            name: tally
            jar: %s
            class: %s
            parallelism: 2
            flink:
              home: %s
              arguments: ["%s", %d]
              settings: {execution.checkpointing.interval: 500ms}
            """
                .formatted(jar, Tally.class.getName(), home, "file://" + output(), version);
    assertJobSurvives("tally", file, "(uid count)", true);
  }

  @Test
  @Tag("full")
  void anEarlierFileThatAllowsItDropsTheStateOfAnAddedOperator() throws Exception {
    Path jar = JobJar.pack(directory.resolve("tally.jar"), ClassPaths.testClasses());
    String file =
        """
        name: back
        jar: %s
        class: %s
        flink: {home: %s, arguments: ["file://%s", VERSION], allowNonRestoredState: DROPS,
          settings: {execution.checkpointing.interval: 500ms}}
        """
            .formatted(jar, Tally.class.getName(), home, output());
    apply(file.replace("VERSION", "2").replace("DROPS", "false"));
    awaitMoreOf("v2");
    assertThat(apply(file.replace("VERSION", "1").replace("DROPS", "true"))).contains("is done");
    awaitMoreOf("v1");
    cluster.cairn("job", "cancel", "back", "--yes");
  }

  @Test
  @Tag("full")
  void aJarThatOnlyThePlanNamesIsDeployedWhenItHasChanged() throws Exception {
    Path jar = JobJar.pack(directory.resolve("tally.jar"), ClassPaths.testClasses());
    Path content = Files.createDirectory(directory.resolve("extra"));
    Files.writeString(content.resolve("rates.txt"), "faulty");
    Path extra = JobJar.pack(directory.resolve("extra.jar"), List.of(content));
    String file =
        """
        name: named
        jar: %s
        class: %s
        flink: {home: %s, arguments: ["file://%s", 1],
          settings: {execution.checkpointing.interval: 500ms, pipeline.jars: "file://%s"}}
        """
            .formatted(jar, Tally.class.getName(), home, output(), extra);
    apply(file);
    awaitMoreOf("v1");
    assertThat(apply(file)).contains("nothing to do");

    Files.writeString(content.resolve("rates.txt"), "corrected");
    var unused = JobJar.pack(extra, List.of(content));

    assertThat(apply(file)).contains("upgrade 1 is done");
    assertThat(apply(file)).contains("nothing to do");
    cluster.cairn("job", "cancel", "named", "--yes");
  }

  @Test
  @Tag("full")
  void sqlIsUpgradedAndRolledBack() throws Exception {
    String counts = "COUNT(id) OVER (PARTITION BY MOD(id, 5) ORDER BY pt ROWS UNBOUNDED PRECEDING)";
    IntFunction<String> file =
        version ->
            """
            name: counts
            sql: |
              SET 'execution.checkpointing.interval' = '500ms';
              CREATE TABLE numbers (id BIGINT, pt AS PROCTIME()) WITH ('connector' = 'datagen',
                'rows-per-second' = '200', 'fields.id.kind' = 'sequence',
                'fields.id.start' = '0', 'fields.id.end' = '200000');
              CREATE TABLE lines (id BIGINT, n BIGINT, version STRING) WITH ('path' = '%s',
                'connector' = 'filesystem', 'format' = 'csv',
                'sink.rolling-policy.rollover-interval' = '200 ms',
                'sink.rolling-policy.check-interval' = '100 ms');
              INSERT INTO lines SELECT id, %s, 'v%d' FROM numbers;
              -- ${secret:env:NONE} stays as it is.
              QUIT;
            flink: {home: %s}
            """
                .formatted("file://" + output(), version == 3 ? "id" : counts, version, home);
    assertJobSurvives("counts", file, "the plan of the SQL has changed", false);
    assertThat(cluster.cairn("job", "show", "counts"))
        .contains(
            "Source: numbers", "TableSourceScan(table=[[numbers]]", "OverAggregate(partitionBy=");
  }

  /**
   * Version 2 keeps the state of version 1, and version 3 does not claim it.
   *
   * @param addsState whether version 2 has further state, which a rollback drops only with consent
   */
  private void assertJobSurvives(
      String name, IntFunction<String> file, String refusal, boolean addsState) throws Exception {
    assertThat(apply(file.apply(1))).contains(name + ": submit");
    awaitMoreOf("v1");
    assertThat(apply(file.apply(1))).contains("nothing to do");
    assertThatThrownBy(() -> apply(file.apply(3)))
        .hasMessageContainingAll(
            "no operator of the job claims the state of", refusal, "nothing was changed");
    assertThat(apply(file.apply(2))).contains("upgrade 1 is done");
    awaitMoreOf("v2");
    String option = addsState ? "--drop-state=flink-control/cairn.unfinished" : "--yes";
    if (addsState) {
      assertThatThrownBy(() -> cluster.cairn("job", "rollback", name, "--yes"))
          .hasMessageContainingAll("not empty", "(uid added)", "nothing was changed");
    }
    assertThat(cluster.cairn("job", "rollback", name, "--keep-state", option))
        .contains("the rollback is done");
    awaitMoreOf("v1");
    cluster.cairn("job", "cancel", name, "--yes");

    List<List<String>> lines = Tally.committed(output());
    lines.sort(Comparator.comparing(line -> Long.parseLong(line.get(0))));
    for (int number = 0; number < lines.size() - 400; number++) { // The last commit may be partial.
      assertThat(lines.get(number)).startsWith("" + number, "" + (number / Tally.KEYS + 1));
    }
  }

  /** Returns the job file of a version of {@link Detours}. */
  private String detour(String name, String version, String settings) throws IOException {
    Path jar = shared.resolve("detours.jar");
    return """
    name: %s
    jar: %s
    class: %s
    parallelism: 1
    flink: {home: %s, arguments: ["file://%s", %s], settings: {%s}}
    """
        .formatted(
            name,
            Files.exists(jar) ? jar : JobJar.pack(jar, ClassPaths.testClasses()),
            Detours.class.getName(),
            home,
            output(),
            version,
            settings);
  }

  private void upgradeToDetour(String version) throws Exception {
    apply(detour(version, "plain", OFTEN));
    apply(detour(version, version, OFTEN));
    awaitMoreOf(version);
  }

  @Test
  @Tag("slow")
  void aRollbackDropsOpenCallsOnlyWithConsent() throws Exception {
    upgradeToDetour("calls");
    String consent = "flink-control/cairn.unfinished";
    assertThatThrownBy(() -> cluster.cairn("job", "rollback", "calls", "--keep-state", "--yes"))
        .hasMessageContainingAll("open calls in", consent, "nothing was changed");
    assertThatThrownBy(
            () -> cluster.cairn("job", "rollback", "calls", "--keep-state", "--no-check"))
        .hasMessageContainingAll("open calls in", consent);
    assertThat(cluster.cairn("job", "rollback", "calls", "--keep-state", "--drop-state", consent))
        .contains("unfinished work is lost: open calls", "the rollback is done");
    cluster.cairn("job", "cancel", "calls", "--yes");
  }

  @ParameterizedTest
  @Tag("full")
  @ValueSource(strings = {"windows", "timers"})
  void aRollbackReturnsToTheCutRatherThanLoseWork(String version) throws Exception {
    upgradeToDetour(version);
    assertThat(cluster.cairn("job", "rollback", version, "--yes"))
        .contains(version + " in '", "committed again");
    awaitMoreOf("plain");
    cluster.job(version).drain();
    cluster.job(version).awaitFinished();
    assertEachNumberOnce(line -> line.contains("plain"));
  }

  @Test
  @Tag("full")
  void aJobWithoutCheckpointsSaysWhenItBeginsAgain() throws Exception {
    String file = detour("unchecked", "plain", "");
    assertThatThrownBy(() -> apply(file + "settings: {intervalMillis: 1000}"))
        .hasMessageContaining("would hold nothing");
    apply(file);
    assertThat(cluster.cairn("job", "rescale", "unchecked", "--parallelism=2"))
        .contains("begins again without its state");
    assertThat(cluster.cairn("job", "show", "unchecked")).contains("0 completed (last 0)");
    assertThat(cluster.job("unchecked").checkpoints()).isEmpty();
    assertThatThrownBy(() -> apply(detour("unchecked", "timers", OFTEN)))
        .hasMessageContaining("--drop-state flink-control");
    String next = directory.resolve("job.yaml").toString();
    assertThat(cluster.cairn("job", "apply", "-f", next, "--drop-state=flink-control"))
        .contains("is done");
    awaitMoreOf("timers");
    // The old version now starts with state, so it keeps it.
    cluster.cairn("job", "rollback", "unchecked", "--drop-state=flink-control/cairn.unfinished");
    assertThat(cluster.job("unchecked").info().beginsAgain()).isFalse();
    cluster.job("unchecked").stopWithSavepoint("");
    assertEachNumberOnce(line -> true);
  }

  private void assertEachNumberOnce(Predicate<List<String>> counted) throws IOException {
    List<Long> numbers =
        Tally.committed(output()).stream()
            .filter(counted)
            .map(line -> Long.valueOf(line.get(0)))
            .sorted()
            .toList();
    assertThat(numbers)
        .isNotEmpty()
        .isEqualTo(LongStream.range(0, numbers.size()).boxed().toList());
  }

  private Path output() {
    return directory.resolve("output");
  }

  private String apply(String text) throws IOException {
    return cluster.cairn(
        "job", "apply", "-f", Files.writeString(directory.resolve("job.yaml"), text).toString());
  }

  private void awaitMoreOf(String version) throws Exception {
    Callable<Long> count =
        () -> Tally.committed(output()).stream().filter(line -> line.contains(version)).count();
    long before = count.call();
    FlinkCluster.await(
        () -> "there is more output of " + version, () -> count.call() > before + 600);
  }

  @Test
  @Tag("full")
  void jobsWithoutANameDoNotCollide() throws Exception {
    Path jar = JobJar.pack(directory.resolve("tally.jar"), ClassPaths.testClasses());
    for (String expected : List.of("flink-streaming-job", "flink-streaming-job-2")) {
      String said =
          cluster.cairn(
              "flink",
              "run",
              "-d",
              "-p",
              "1",
              "--flink-home=" + home,
              "-c",
              Tally.class.getName(),
              "--coordinators=" + cluster.coordinatorAddresses(),
              jar.toString(),
              "file://" + output() + expected,
              "1");
      assertThat(said).contains(" " + expected + " submitted");
    }
    cluster.cairn("job", "cancel", "flink-streaming-job", "--yes");
    cluster.cairn("job", "cancel", "flink-streaming-job-2", "--yes");
  }
}
