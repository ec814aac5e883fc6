package io.cairn.cli.flink;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.flink.FlinkCluster;
import io.cairn.flink.FlinkProgram;
import io.cairn.flink.exact.Lines;
import io.cairn.localcluster.JobHandle;
import io.cairn.nexmark.CommittedRows;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.core.fs.FileSystemFactory;
import org.apache.flink.runtime.client.JobCancellationException;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Uses {@code cairn flink} and {@code execution.target: cairn} against a real cluster. */
@Tag("full")
@SuppressWarnings("NullAway.Init") // the static fields are set before all tests
class FlinkCommandsIT {
  private static final String RIGHT = "right-f00dcafe";
  private static final String WRONG = "wrong-deadbeef";

  @TempDir private static Path scratch;
  private static FlinkCluster cluster;
  private static Path flink;
  private static Path jar;
  private static List<String> expected;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        FlinkCluster.named("commands")
            .agents(1, 32)
            .environment("RIGHT", RIGHT)
            .environment("WRONG", WRONG)
            .start();
    flink = scratch.resolve("flink");
    Path lib = Files.createDirectories(flink.resolve("lib"));
    // The first library is Cairn's module, which the command must find by itself.
    for (Path library : cluster.libraries().subList(1, cluster.libraries().size())) {
      Files.copy(library, lib.resolve(library.getFileName()));
    }
    pack(
        Files.createDirectories(flink.resolve("plugins/vault")).resolve("vault.jar"),
        "META-INF/services/" + FileSystemFactory.class.getName(),
        VaultFileSystem.class.getName(),
        VaultFileSystem.class);
    String manifest = "program-class: " + Counts.class.getName() + "\n";
    jar = scratch.resolve("counts.jar");
    pack(jar, "META-INF/MANIFEST.MF", manifest, Counts.class, Counts.Login.class);
    FlinkProgram.main(Counts.class, "--output", scratch + "/expected").runOnFlink();
    expected = lines("expected");
    assertEquals(5_000, expected.size());
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static void pack(Path target, String name, String text, Class<?>... classes)
      throws IOException {
    Map<String, byte[]> entries = new HashMap<>(Map.of(name, text.getBytes(UTF_8)));
    for (Class<?> one : classes) {
      String path = one.getName().replace('.', '/') + ".class";
      try (var in = one.getResourceAsStream("/" + path)) {
        entries.put(path, in.readAllBytes());
      }
    }
    Packing.entries(entries, target);
  }

  private static List<String> lines(String directory) throws IOException {
    return Lines.committed(scratch.resolve(directory));
  }

  /** Runs {@code cairn flink}, in whose words {@code @} stands for the scratch directory. */
  private static String cairnFlink(int expectedCode, String command, String words) {
    List<String> all = new ArrayList<>(List.of("flink", command, "--flink-home=" + flink));
    all.add("--coordinators=" + cluster.coordinatorAddresses());
    all.addAll(List.of(words.replace("@", scratch.toString()).split(" ", -1)));
    return cairn(expectedCode, all);
  }

  private static String cairn(int expectedCode, List<String> all) {
    StringWriter printed = new StringWriter();
    PrintWriter both = new PrintWriter(printed, true);
    CommandLine line = CairnMain.commandLine().setOut(both).setErr(both);
    assertEquals(expectedCode, line.execute(all.toArray(String[]::new)), printed::toString);
    return printed.toString();
  }

  private static JobClient executeWithFlinksClient(Map<String, String> more, String output)
      throws Exception {
    Configuration settings = Configuration.fromMap(more);
    settings.setString("execution.target", "cairn");
    settings.setString("execution.checkpointing.interval", "500 ms");
    settings.setString("pipeline.jars", jar.toUri().toString());
    settings.setString("cairn.coordinators", cluster.coordinatorAddresses());
    settings.setString("cairn.flink-home", flink.toString());
    var environment = new StreamExecutionEnvironment(settings);
    Counts.build(environment, "--rate", "20", "--output", scratch + "/" + output);
    return environment.executeAsync(output);
  }

  private static void assertInNoLog(String secret) throws IOException {
    List<Path> logs =
        filesBelow(cluster.processes().directory().toFile())
            .filter(file -> file.toString().endsWith(".log"))
            .toList();
    assertTrue(logs.contains(cluster.processes().log("a1")), logs::toString);
    for (Path log : logs) {
      try {
        assertFalse(Files.readString(log, ISO_8859_1).contains(secret), log::toString);
      } catch (NoSuchFileException deletedMeanwhile) {
        // RocksDB has flushed this write-ahead log.
      }
    }
  }

  /** Unlike {@link Files#walk}, this does not fail if the cluster deletes a file meanwhile. */
  private static Stream<Path> filesBelow(File file) {
    File[] entries = file.listFiles();
    return entries == null
        ? Stream.of(file.toPath())
        : Stream.of(entries).flatMap(FlinkCommandsIT::filesBelow);
  }

  @Test
  void aJarRunsToItsEndWithASecretAndAPluginAndRunsAgainFromTheStart() throws Exception {
    for (String output : List.of("first", "second")) {
      String printed =
          cairnFlink(
              0,
              "run",
              "-p 2 @/counts.jar --output vault://@/" + output + " --password ${secret:env:RIGHT}");
      assertTrue(printed.endsWith(" running-sums is FINISHED\n"), printed);
      assertEquals(expected, lines(output));
    }
    assertInNoLog(RIGHT);
  }

  @Test
  void cairnChaosTestsAJarInThisProcessAndOnACluster() {
    String printed =
        chaos(
            0,
            "--minutes=0.01",
            "-Dparallelism.default=2",
            jar.toString(),
            "--",
            "--output",
            "${output}");
    assertTrue(printed.contains("the same 5,000 records in 10 runs"), printed);
    assertTrue(printed.contains("run 2 on the cluster"), printed);
    assertTrue(printed.endsWith("VERDICT: exact\n"), printed);

    printed = chaos(2, jar.toString(), "--", "--output", scratch + "/shared");
    assertTrue(printed.contains("write '${output}'") && printed.lines().count() == 1, printed);
  }

  private static String chaos(int expectedCode, String... words) {
    List<String> all = new ArrayList<>(List.of("chaos", "--flink", "--flink-home=" + flink));
    all.addAll(List.of(words));
    return cairn(expectedCode, all);
  }

  @Test
  void theSqlFileOfTheManualCommitsOutput() throws Exception {
    String manual = Files.readString(Path.of("../../docs/flink.md"));
    String script = manual.split("```sql", 2)[1].split("```", 2)[0];
    JobHandle job = cluster.sql(script.replace("/tmp/", scratch + "/"), "-p", "2");
    job.await("it commits output", () -> !CommittedRows.files(scratch.resolve("large")).isEmpty());
    job.cancel();
  }

  @Test
  void aJobThatFailsEndsTheCommandWithItsReasonButWithoutTheSecret() throws Exception {
    String printed =
        cairnFlink(
            1, "run", "--name bad @/counts.jar --output @/bad --password ${secret:env:WRONG}");
    String last = printed.lines().reduce((a, b) -> b).orElseThrow();
    assertTrue(last.matches("cairn: job-\\d+ bad FAILED: .*password \\S+WRONG} is wrong.*"), last);
    assertInNoLog(WRONG);
  }

  @Test
  void aJobIsContinuedResumedAndHandedBackToFlink() throws Exception {
    String words = "-d --name trip -Dexecution.checkpointing.interval=500ms @/counts.jar";
    String arguments = " --rate 20 --output @/trip";
    cairnFlink(0, "run", words + arguments);
    int committed = awaitMoreLines(0);
    cluster.cairn("job", "cancel", "trip", "--yes");
    cluster.job("trip").awaitState("CANCELLED");

    String printed = cairnFlink(0, "run", "--continue -p 2 " + words + arguments);
    assertTrue(printed.contains("continues from checkpoint"), printed);
    awaitMoreLines(committed);
    cluster.cairn("job", "stop", "trip", "--savepoint", "one", "--yes");
    cluster.job("trip").awaitState("FINISHED");

    committed = lines("trip").size();
    JobClient job =
        executeWithFlinksClient(Map.of("execution.state-recovery.path", "trip/one"), "trip");
    awaitMoreLines(committed);
    assertEquals(JobStatus.RUNNING, job.getJobStatus().get());
    String savepoint = job.stopWithSavepoint(false, null, SavepointFormatType.CANONICAL).get();
    assertTrue(lines("trip").size() < expected.size(), "Flink must have work left");

    printed = cairnFlink(0, "export", savepoint.replace('/', ' ') + " --to @/exported");
    assertTrue(printed.contains("flink run -s file:" + scratch + "/exported"), printed);
    FlinkProgram.main(Counts.class, "--output", scratch + "/trip")
        .with("execution.state-recovery.path", scratch + "/exported")
        .runOnFlink();
    assertEquals(expected, lines("trip"));

    printed = cairnFlink(1, "export", savepoint.replace('/', ' ') + " --to @/exported");
    assertTrue(printed.contains("empty") && printed.lines().count() == 1, printed);
  }

  @Test
  void flinksClientTakesASavepointAndCancels() throws Exception {
    JobClient job = executeWithFlinksClient(Map.of(), "cancelled");
    FlinkCluster.await(() -> "the job runs", () -> job.getJobStatus().get() == JobStatus.RUNNING);
    String savepoint = job.triggerSavepoint(null, SavepointFormatType.CANONICAL).get();
    String list = cluster.cairn("savepoint", "list", "cancelled");
    assertTrue(list.matches("(?s).*" + savepoint.split("/", 2)[1] + " +COMPLETED.*"), list);

    job.cancel().get();
    var failure = assertThrows(ExecutionException.class, job.getJobExecutionResult()::get);
    assertInstanceOf(JobCancellationException.class, failure.getCause());
    assertEquals(JobStatus.CANCELED, job.getJobStatus().get());
  }

  private static int awaitMoreLines(int count) throws Exception {
    FlinkCluster.await(
        () -> "over " + count + " lines are committed", () -> lines("trip").size() > count);
    return lines("trip").size();
  }
}
