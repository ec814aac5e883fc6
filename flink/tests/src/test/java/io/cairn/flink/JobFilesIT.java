package io.cairn.flink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.cli.demo.JobJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies, upgrades and rolls back Flink jobs with the commands that other jobs have. */
final class JobFilesIT {
  private static FlinkCluster cluster;
  private static Path home;
  @TempDir static Path shared;
  @TempDir Path directory;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = FlinkCluster.named("flink-job-files").agents(2, 3).start();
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
    assertJobSurvives("tally", file, "(uid count)");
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
    assertJobSurvives("counts", file, "the plan of the SQL has changed");
    assertThat(cluster.cairn("job", "show", "counts"))
        .contains(
            "Source: numbers", "TableSourceScan(table=[[numbers]]", "OverAggregate(partitionBy=");
  }

  /** Version 2 keeps the state of version 1, and version 3 does not claim it. */
  private void assertJobSurvives(String name, IntFunction<String> file, String refusal)
      throws Exception {
    assertThat(apply(file.apply(1))).contains(name + ": submit");
    awaitMoreOf("v1");
    assertThat(apply(file.apply(1))).contains("nothing to do");
    assertThatThrownBy(() -> apply(file.apply(3)))
        .hasMessageContainingAll(
            "no operator of the job claims the state of", refusal, "nothing was changed");
    assertThat(apply(file.apply(2))).contains("upgrade 1 is done");
    awaitMoreOf("v2");
    assertThat(cluster.cairn("job", "rollback", name, "--keep-state"))
        .contains("the rollback is done");
    awaitMoreOf("v1");
    cluster.cairn("job", "cancel", name, "--yes");

    List<List<String>> lines = Tally.committed(output());
    lines.sort(Comparator.comparing(line -> Long.parseLong(line.get(0))));
    for (int number = 0; number < lines.size() - 400; number++) { // The last commit may be partial.
      assertThat(lines.get(number)).startsWith("" + number, "" + (number / Tally.KEYS + 1));
    }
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
