package io.cairn.flink.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.JobDefinitionException;
import io.cairn.flink.FlinkCluster;
import io.cairn.flink.FlinkProgram;
import io.cairn.flink.exact.Lines;
import io.cairn.local.LocalJob;
import io.cairn.local.RestartingJob;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import io.cairn.trial.JobTrial;
import io.cairn.trial.Proof;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.flink.util.ExceptionUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the examples that Flink publishes, unchanged and from their jars. */
@Tag("full")
class PublishedExamplesIT {
  /** The rows of a printed table, and rows that a program prints itself. */
  private static final String ROWS = "\\| .*|\\+I\\[.*";

  private static URLClassLoader examples;

  @TempDir Path directory;

  @BeforeAll
  static void openJars(@TempDir Path data) throws Exception {
    List<URL> jars = new ArrayList<>(List.of(data.toUri().toURL()));
    for (Path jar : Lines.files(Path.of("target", "flink-examples"))) {
      jars.add(jar.toUri().toURL());
      // The V2 examples open their input as a file. On Flink too, that fails inside a jar.
      Launch.of(Jvm.tool("jar"), "xf", jar.toAbsolutePath().toString(), "datas")
          .in(data)
          .run(Duration.ofMinutes(1))
          .requireSuccess();
    }
    examples = new URLClassLoader(jars.toArray(URL[]::new));
  }

  @AfterAll
  static void closeJars() throws IOException {
    examples.close();
  }

  /** Returns the program for an example's name and its arguments, which spaces separate. */
  private static FlinkProgram example(String commandLine) throws ClassNotFoundException {
    String[] words = commandLine.split(" ", -1);
    String module = words[0].startsWith("java.") ? "table" : "streaming";
    Class<?> main = examples.loadClass("org.apache.flink." + module + ".examples." + words[0]);
    return FlinkProgram.main(main, Arrays.copyOfRange(words, 1, words.length))
        .with("parallelism.default", "2")
        .with("execution.checkpointing.interval", "300 ms")
        .with("restart-strategy.type", "none");
  }

  /** Returns a program as Flink's MiniCluster needs it, which loads the examples by itself. */
  private static FlinkProgram withJars(FlinkProgram program) {
    return program.with(
        "pipeline.classpaths",
        Stream.of(examples.getURLs()).map(URL::toString).collect(Collectors.joining(";")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "wordcount.WordCount",
        "windowing.WindowWordCount --window 4 --slide 2",
        "dsv2.wordcount.WordCount",
        "dsv2.join.Join"
      })
  void filesAreThoseOfFlinkUnderKills(String commandLine) throws Exception {
    assertSameFiles(example(commandLine + " --output ${output}"));
  }

  /** With more tasks, the order of arrival would decide about the windows of these examples. */
  @ParameterizedTest
  @ValueSource(strings = {"windowing.SessionWindowing", "windowing.TopSpeedWindowing --input CARS"})
  void filesOfOneTaskAreThoseOfFlinkUnderKills(String commandLine) throws Exception {
    Path cars =
        Files.write(
            directory.resolve("cars"),
            IntStream.range(0, 400)
                .mapToObj(n -> "(%d,%d,%d.0,%d)".formatted(n % 2, n * n % 101, n * 7, n * 500))
                .toList());
    assertSameFiles(
        example(commandLine.replace("CARS", cars.toString()) + " --output ${output}")
            .with("parallelism.default", "1"));
  }

  private void assertSameFiles(FlinkProgram program) throws Exception {
    Map<String, String> onFlink = Map.of("output", directory.resolve("flink").toUri().toString());
    withJars(program).runOnFlink(onFlink);
    Proof proof = JobTrial.of(program.job()).runs(3).check();
    assertFalse(proof.toString().contains("with 0 failures"), proof.toString());
    assertEquals(Optional.empty(), proof.differs(onFlink));
  }

  /** A print sink repeats lines after a restart, so these examples run without faults. */
  @ParameterizedTest
  @CsvSource({
    "sideoutput.SideOutputExample, rejected: .*",
    "java.basics.StreamSQLExample, Order.*",
    "java.basics.TemporalJoinSQLExample, .*trx\\d.*"
  })
  void printedLinesAreThoseOfFlink(String commandLine, String pattern) throws Exception {
    assertSamePrinted(example(commandLine), pattern);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"java.basics.StreamWindowSQLExample", "java.basics.UpdatingTopCityExample"})
  void rowsThatReturnToTheClientAreThoseOfFlink(String name) throws Exception {
    FlinkProgram program = example(name).with("parallelism.default", "1");
    try (PrintedLines printed = new PrintedLines()) {
      withJars(program).runOnFlink();
      List<String> onFlink = printed.matching(ROWS);
      assertFalse(onFlink.isEmpty(), () -> "Flink has printed only " + printed.matching(".*"));
      printed.clear();
      withJars(program).runOnCairn();
      assertEquals(onFlink, printed.matching(ROWS));
    }
  }

  private static void assertSamePrinted(FlinkProgram program, String pattern) throws Exception {
    try (PrintedLines printed = new PrintedLines()) {
      withJars(program).runOnFlink();
      List<String> onFlink = printed.matching(pattern);
      assertFalse(onFlink.isEmpty(), () -> "Flink has printed only " + printed.matching(".*"));
      printed.clear();
      LocalJob.run(program.job(), Map.of());
      assertEquals(onFlink, printed.matching(pattern));
    }
  }

  /** The input of these examples is endless or random, so only the form of the output is known. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "datagen.DataGenerator | Number: \\d+",
        "datagen.DataGeneratorPerCheckpoint | [a-j]",
        "async.AsyncIOExample | key\\S*\\d+",
        "async.AsyncIOExample --waitMode unordered | key\\S*\\d+",
        "join.WindowJoin --windowSize 300 --rate 100 | \\(\\w+,\\d,\\d+\\)",
        "statemachine.StateMachineExample --error-rate 0.1 --rps 500 | ALERT .*"
      })
  void endlessExamplesGoOnAfterAKill(String commandLine, String pattern) throws Exception {
    try (PrintedLines printed = new PrintedLines();
        RestartingJob job = start(commandLine)) {
      awaitLine(job, printed, pattern);
      job.checkpoint();
      job.kill();
      printed.clear();
      awaitLine(job, printed, pattern);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "socket.SocketWindowWordCount; cairn; cairn : 1",
        "java.connectors.ChangelogSocketExample; INSERT|Ada|12; \\+I\\[Ada, 12]"
      })
  void aLineFromASocketIsCounted(String name, String line, String pattern) throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        PrintedLines printed = new PrintedLines();
        RestartingJob job = start(name + " --hostname localhost --port " + server.getLocalPort())) {
      server.setSoTimeout(60_000);
      try (Socket client = server.accept()) {
        client.getOutputStream().write((line + "\n").getBytes(UTF_8));
        awaitLine(job, printed, pattern);
      }
    }
  }

  /** This example discards its results. */
  @Test
  void windowsInProcessingTimeGoOnAfterAKill() throws Exception {
    try (RestartingJob job = start("windowing.GroupedProcessingTimeWindowExample")) {
      long before = job.checkpoint();
      job.kill();
      assertTrue(job.checkpoint() > before);
      assertEquals(List.of(), job.failures());
    }
  }

  private static RestartingJob start(String commandLine) throws Exception {
    return RestartingJob.of(example(commandLine).job(), Map.of())
        .checkpointEvery(Duration.ofMillis(300))
        .timeLimit(Duration.ofMinutes(1))
        .start();
  }

  private static void awaitLine(RestartingJob job, PrintedLines printed, String pattern)
      throws Exception {
    FlinkCluster.await(
        () -> "a line matches " + pattern,
        () -> job.hasEnded() || !printed.matching(pattern).isEmpty());
    if (job.hasEnded()) {
      job.awaitEnd(); // This throws the cause of a failure.
    }
    assertFalse(job.hasEnded(), "the job has ended");
  }

  @ParameterizedTest
  @CsvSource({
    "dsv2.eventtime.CountNewsClicks, the watermarks of the DataStream V2 API",
    "dsv2.watermark.CountSales, the watermarks of the DataStream V2 API",
    "dsv2.windowing.CountProductSalesWindowing, the watermarks of the DataStream V2 API",
    "java.basics.GettingStartedExample, it is in batch mode",
    "java.basics.WordCountSQLExample, it is in batch mode",
    "java.functions.AdvancedFunctionsExample, it is in batch mode"
  })
  void theOtherExamplesAreRefusedWithTheirReason(String name, String reason) throws Exception {
    FlinkProgram program = withJars(example(name));
    Exception thrown = assertThrows(Exception.class, program::runOnCairn);
    String message =
        ExceptionUtils.findThrowable(thrown, JobDefinitionException.class)
            .orElseThrow()
            .getMessage();
    assertTrue(message.contains(reason), message);
  }
}
