package io.cairn.flink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.JobHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Looks into running Flink jobs with {@code cairn state} and {@code cairn job show}. */
@Tag("full")
final class StateCommandsIT {
  private static FlinkCluster cluster;
  private static String home;

  @TempDir static Path directory;

  @BeforeAll
  static void startCluster() throws Exception {
    cluster = FlinkCluster.named("flink-state").agents(2, 4).start();
    home = "--flink-home=" + ClassPaths.flinkHome(directory.resolve("flink"));
    cluster.awaitLeader();
  }

  @AfterAll
  static void stopCluster() throws Exception {
    cluster.close();
  }

  private static String state(String... words) {
    List<String> all = new ArrayList<>(List.of("state"));
    all.addAll(List.of(words));
    all.add(home);
    return cluster.cairn(all.toArray(String[]::new));
  }

  private static String compact(String json) {
    return json.replaceAll("\\s", "");
  }

  private static String run(Path jar, String mainClass, String... options) {
    List<String> words = new ArrayList<>(List.of("flink", "run", home, "-p", "2", "-c", mainClass));
    words.addAll(List.of(options));
    words.addAll(List.of("--coordinators=" + cluster.coordinatorAddresses(), jar.toString()));
    return cluster.cairn(words.toArray(String[]::new));
  }

  @Test
  void eachKindOfStateIsDecodedWithItsStoredSerializers() throws Exception {
    Path jar = JobJar.pack(directory.resolve("visits.jar"), ClassPaths.testClasses());
    run(
        jar,
        Visits.class.getName(),
        "-d",
        "--name=visits",
        "-Dexecution.checkpointing.interval=1s");
    FlinkCluster.await(
        () -> "the sink has all records",
        () ->
            cluster
                .cairn("job", "show", "visits")
                .matches("(?s).*remembered: Writer +30 written.*"));
    assertThat(cluster.cairn("job", "show", "visits"))
        .containsPattern("Source: numbers +[\\d,]+ read");
    cluster.cairn("savepoint", "create", "visits", "all");
    String withJar = "--jar=" + jar;

    assertThat(compact(state("get", "visits/all", "--key", "user-3", "-o", "json", withJar)))
        .contains(
            "{\"name\":\"user-3\",\"visits\":3}",
            "{\"key\":\"page-13\",\"value\":\"1970-01-01T00:00:13Z\"}",
            "{\"key\":\"page-23\",\"value\":null}",
            "Z\",\"value\":23}",
            "\"time\":\"event\",\"at\":\"1970-01-01T00:13:00Z\"")
        .doesNotContain("page-14", "00:14:00Z");
    assertThat(compact(state("get", "visits/all", "sums", "--key", "[\"shop\", 1]", "-o", "json")))
        .contains(
            "\"end\":\"1970-01-01T00:00:20Z\"},\"value\":100}", "\"value\":125}", "00:00:39.999Z");
    assertThatThrownBy(() -> state("get", "visits/all", "sums", "--key", "shop"))
        .hasMessageContaining(
            "give its 2 fields as a JSON array;"
                + " the keys of sums-a0f90dae are of type Tuple<String, Long>");
    assertThat(state("get", "visits/all", "remember", "--key", "user-3"))
        .contains("'visitor' is shown as bytes", "give the job's jar with --jar", "page-13");
    assertThat(compact(state("top", "visits/all", "remember", "-o", "json", withJar)))
        .contains(
            "\"keys\":10,",
            "\"key\":\"user-",
            "\"name\":\"pages\",\"kind\":\"map\",\"keys\":10,\"rows\":30");
    for (String file : List.of("all.jsonl", "all.csv", "all.parquet")) {
      assertThat(state("export", "visits/all", "remember", "--to", directory + "/" + file, withJar))
          .contains("wrote 100 rows");
    }
    assertThat(Files.readString(directory.resolve("all.jsonl")))
        .contains(
            "{\"key\":\"user-3\",\"state_name\":\"visitor\",\"visitor\":{\"name\":\"user-3\"");
    cluster.cairn("job", "cancel", "visits", "--yes");
  }

  @Test
  void theRowsOfSqlAreDecodedAndCompared() throws Exception {
    JobHandle job =
        cluster.sql(
            """
            SET 'execution.checkpointing.interval' = '1s';
            CREATE TABLE numbers (id BIGINT) WITH ('connector' = 'datagen',
              'rows-per-second' = '50', 'fields.id.min' = '1', 'fields.id.max' = '2');
            CREATE TABLE counts (name STRING, since DATE, n BIGINT)
              WITH ('connector' = 'blackhole');
            INSERT INTO counts SELECT 'shop ' || CAST(id AS STRING),
              MAX(DATE '2026-03-31'), COUNT(*) FROM numbers
              GROUP BY 'shop ' || CAST(id AS STRING);
            """,
            "-p",
            "2",
            "--name=counts");
    for (String savepoint : List.of("early", "late")) {
      job.awaitNextCheckpoint();
      job.awaitNextCheckpoint();
      cluster.cairn("savepoint", "create", "counts", savepoint);
    }
    assertThat(state("get", "counts/early", "--key", "shop 2"))
        .containsPattern("accState +value +\\[\"2026-03-31\",\\d+\\]");
    assertThat(state("diff", "counts/early", "counts/late")).contains("2 changed", "[\"shop 1\"]");
    assertThat(cluster.cairn("job", "show", "counts"))
        .containsPattern("counts\\S* ?\\S* +[\\d,]+ written");
    cluster.cairn("job", "cancel", "counts", "--yes");
  }

  /** The job's version of the class has one method, so Flink cannot work with it. */
  @Test
  void aJobThatAsksForChildFirstLoadingHasItsOwnVersionOfALibrary() throws Exception {
    Path classes = Files.createDirectory(directory.resolve("own"));
    Path library =
        Files.writeString(
            directory.resolve("StringUtils.java"),
            """
            package org.apache.commons.lang3;
            public class StringUtils { public static long own(long n) { return n; } }
            """);
    Path program =
        Files.writeString(
            directory.resolve("Own.java"),
            """
            import org.apache.commons.lang3.StringUtils;
            import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
            public class Own {
              public static void main(String[] arguments) throws Exception {
                var flink = StreamExecutionEnvironment.getExecutionEnvironment();
                flink.fromSequence(1, StringUtils.own(9))
                    .keyBy(n -> n % 2).map(StringUtils::own).print();
                flink.execute();
              }
            }
            """);
    String[] options = {
      "-proc:none", "-d", classes.toString(), library.toString(), program.toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options)).isZero();
    Path jar = JobJar.pack(directory.resolve("own.jar"), List.of(classes));

    assertThatThrownBy(() -> run(jar, "Own")).hasMessageContaining("StringUtils.own");
    assertThat(run(jar, "Own", "-Dclassloader.resolve-order=child-first"))
        .contains("is FINISHED")
        .doesNotContain("classloader");
  }
}
