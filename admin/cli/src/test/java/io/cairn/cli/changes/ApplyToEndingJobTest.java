package io.cairn.cli.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.cli.RecordedApi;
import io.cairn.cli.wanted.LibraryJars;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code cairn job apply} with an unchanged job file, for a job that is about to end. */
@Tag("slow")
class ApplyToEndingJobTest {
  private static final String BY_NAME = "GET /api/v1/jobs/name:count";
  private static final String BY_ID = "GET /api/v1/jobs/7";
  private static final String SUBMIT = "POST /api/v1/jobs";
  private static final String OPERATORS =
      "\"operators\":[{\"id\":\"read\",\"kind\":\"SOURCE\",\"parallelism\":1}]";

  @TempDir Path directory;
  private final StringWriter said = new StringWriter();
  private RecordedApi api;
  private String hash;

  @BeforeEach
  void start() throws IOException {
    Path jar = directory.resolve("job.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("Count.class"));
    }
    hash = LibraryJars.sha256(jar);
    Files.writeString(directory.resolve("job.yaml"), "name: count\njar: job.jar\nclass: Count\n");
    api =
        new RecordedApi()
            .record(BY_ID + "/settings?limit=1", 200, "{}")
            .record("POST /api/v1/plans", 200, "{\"graph\":{" + OPERATORS + "}}")
            .record("POST /api/v1/jars", 200, "{\"sha256\":\"" + hash + "\"}")
            .record(SUBMIT, 200, "{\"jobId\":8}");
    define(false);
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private void define(boolean inputEnded) {
    api.record(
        BY_ID + "/definition",
        200,
        "{\"jarSha256\":\"%s\",\"entryClass\":\"Count\",\"inputEnded\":%s}"
            .formatted(hash, inputEnded));
  }

  private static String job(String state, String cause) {
    String stop = cause.isEmpty() ? "" : "\"stop\":{\"cause\":\"" + cause + "\",\"who\":\"ada\"},";
    return "{\"id\":7,\"name\":\"count\",\"state\":\"%s\",\"counts\":{},%s%s}"
        .formatted(state, stop, OPERATORS);
  }

  private int run(String... words) {
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(said, true));
    line.setErr(new PrintWriter(said, true));
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--coordinators=" + api.address());
    return line.execute(all.toArray(String[]::new));
  }

  private int apply(int timeoutSeconds) {
    String file = "--file=" + directory.resolve("job.yaml");
    return run("job", "apply", file, "--no-check", "--no-wait", "--timeout=" + timeoutSeconds);
  }

  private boolean hasSubmitted() {
    return api.asked().stream().anyMatch(call -> call.startsWith(SUBMIT + " "));
  }

  private void assertContinues() {
    assertEquals(ExitCode.OK, apply(60), said::toString);
    assertTrue(said.toString().contains("count: submit, continuing job-7"), said::toString);
    assertTrue(hasSubmitted());
  }

  @ParameterizedTest
  @ValueSource(strings = {"STOPPING", "RUNNING", "RESTARTING"})
  void aStopIsAwaitedInAnyStateAndTheJobIsContinued(String state) {
    String stopping = job(state, "SAVEPOINT");
    api.record(BY_NAME, 200, stopping);
    api.recordInTurn(BY_ID, stopping, stopping, job("FINISHED", ""));
    assertContinues();
  }

  @Test
  void anOlderCoordinatorShowsAStopOnlyByTheState() {
    api.record(BY_NAME, 200, job("STOPPING", ""));
    api.recordInTurn(BY_ID, job("STOPPING", ""), job("FINISHED", ""));
    assertContinues();
  }

  @Test
  void aJobThatIsCancelledDuringThePlanningIsContinued() {
    api.recordInTurn(BY_NAME, job("RUNNING", ""), job("CANCELLED", ""));
    api.record(BY_ID, 200, job("CANCELLED", ""));
    assertContinues();
  }

  @Test
  void aStopThatIsTakenBackLeavesNothingToDo() {
    api.record(BY_NAME, 200, job("RUNNING", "SAVEPOINT"));
    api.recordInTurn(BY_ID, job("RUNNING", "SAVEPOINT"), job("RUNNING", ""));
    assertEquals(ExitCode.OK, apply(60), said::toString);
    assertTrue(said.toString().contains("nothing to do; it is RUNNING"), said::toString);
  }

  @Test
  void aDrainedJobIsReportedAsFinished() {
    define(true);
    api.record(BY_NAME, 200, job("RUNNING", "DRAIN"));
    api.recordInTurn(BY_ID, job("RUNNING", "DRAIN"), job("FINISHED", ""));
    assertEquals(ExitCode.OK, apply(60), said::toString);
    assertTrue(said.toString().contains("nothing to do; it is FINISHED"), said::toString);
    assertFalse(hasSubmitted());
  }

  @Test
  void aStopThatOutlastsTheTimeoutFailsTheCommand() {
    api.record(BY_NAME, 200, job("RUNNING", "SAVEPOINT"));
    api.record(BY_ID, 200, job("RUNNING", "SAVEPOINT"));
    assertEquals(ExitCode.FAILED, apply(1), said::toString);
    assertTrue(said.toString().contains("no progress for 1 s (the job is stop"), said::toString);
    assertFalse(hasSubmitted());
  }

  @Test
  void showSaysThatARunningJobIsAboutToEnd() {
    api.record("GET /api/v1/jobs/count", 200, job("RUNNING", "SAVEPOINT"));
    assertEquals(ExitCode.OK, run("job", "show", "count"), said::toString);
    assertTrue(
        said.toString().contains("about to end: it stops with a savepoint, as ada asked"),
        said::toString);
  }
}
