package io.cairn.cli.flink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.flink.ClassPaths;
import io.cairn.flink.FlinkCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Iterator;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.client.JobExecutionException;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.apache.flink.util.ExceptionUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fetches rows, accumulators and exceptions from jobs on a real cluster. */
@Tag("full")
@SuppressWarnings("NullAway.Init") // the static fields are set before all tests
class ResultsIT {
  @TempDir private static Path scratch;
  private static FlinkCluster cluster;
  private static Path flink;
  private static Path jar;

  @BeforeAll
  static void start() throws Exception {
    cluster = FlinkCluster.named("results").coordinators(3).start();
    flink = ClassPaths.flinkHome(scratch.resolve("flink"));
    String path = Parse.class.getName().replace('.', '/') + ".class";
    try (var in = Parse.class.getResourceAsStream("/" + path)) {
      jar = Packing.entries(Map.of(path, in.readAllBytes()), scratch.resolve("parse.jar"));
    }
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static StreamExecutionEnvironment environment() {
    return new StreamExecutionEnvironment(
        Configuration.fromMap(
            Map.of(
                "execution.target",
                "cairn",
                "execution.attached",
                "true",
                "parallelism.default",
                "2",
                "pipeline.jars",
                jar.toUri().toString(),
                "cairn.coordinators",
                cluster.coordinatorAddresses(),
                "cairn.flink-home",
                flink.toString())));
  }

  @Test
  void collectedRowsSurviveTheLossOfTheLeader() throws Exception {
    // The rows are several times as large as the sink's buffer, and as a page of an answer.
    int count = 600_000;
    BitSet seen = new BitSet();
    Iterator<Long> rows = environment().fromSequence(1, count).executeAndCollect("rows");
    for (int row = 0; rows.hasNext(); row++) {
      int number = rows.next().intValue();
      assertFalse(seen.get(number), "a row is repeated");
      seen.set(number);
      if (row == 0) {
        cluster.killLeader();
      }
    }
    assertEquals(count, seen.cardinality());
  }

  @Test
  void aProgramGetsTheAccumulatorsOrTheOriginalException() throws Exception {
    StreamExecutionEnvironment good = environment();
    good.fromData("1", "20", "300").map(new Parse("0")).sinkTo(new DiscardingSink<>());
    assertEquals(Map.of("sum", 321L), good.execute("good").getAllAccumulatorResults());

    assertFailsWithTwo("bad", "0");
  }

  @Test
  void aJobThatFailsWhileItIsSubmittedThrowsTheSameException() {
    assertFailsWithTwo("early", "two");
  }

  private static void assertFailsWithTwo(String name, String first) {
    StreamExecutionEnvironment bad = environment();
    bad.fromData("1", "two").map(new Parse(first)).sinkTo(new DiscardingSink<>());
    Exception thrown = assertThrows(JobExecutionException.class, () -> bad.execute(name));
    Throwable original =
        ExceptionUtils.findThrowable(thrown, NumberFormatException.class).orElseThrow();
    assertEquals("For input string: \"two\"", original.getMessage());
  }

  @Test
  void aSelectPrintsItsRowsUntilTheCommandIsInterrupted() throws Exception {
    Path script =
        Files.writeString(
            scratch.resolve("query.sql"),
            """
            SELECT word, COUNT(*) AS times FROM (VALUES ('to'), ('to')) AS t(word) GROUP BY word;
            SET 'pipeline.name' = 'endless';
            CREATE TABLE numbers (n INT) WITH ('connector' = 'datagen', 'rows-per-second' = '5');
            SELECT 'row of numbers' FROM numbers;
            """);
    Path printed = scratch.resolve("printed");
    Process command =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                CairnMain.class.getName(),
                "flink",
                "sql",
                script.toString(),
                "--flink-home=" + flink,
                "--coordinators=" + cluster.coordinatorAddresses())
            .redirectErrorStream(true)
            .redirectOutput(printed.toFile())
            .start();
    try {
      FlinkCluster.await(
          () -> "the rows",
          () -> Files.readString(printed).contains("row of numbers") || !command.isAlive());
    } finally {
      command.destroy(); // The JVM treats this signal as it treats Ctrl-C.
      command.waitFor();
    }
    String text = Files.readString(printed);
    assertTrue(
        text.matches("(?s).*\\| \\+U \\| +to \\| +2 \\|.*3 rows in set.*row of numbers.*"), text);
    Matcher endless = Pattern.compile("job-(\\d+) endless-\\w+ submitted").matcher(text);
    assertTrue(endless.find(), text);
    cluster.job(Long.parseLong(endless.group(1))).awaitState("CANCELLED");
  }
}
