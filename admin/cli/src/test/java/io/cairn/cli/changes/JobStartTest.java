package io.cairn.cli.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.JobInfo;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.generator.Generator;
import io.cairn.cli.CairnMain;
import io.cairn.cli.CliException;
import io.cairn.cli.RecordedApi;
import io.cairn.process.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
class JobStartTest {
  private static final String SLOTS = "8 slots are needed, 3 are there for it";

  private final JobStart start = new JobStart(0, JobStart.PATIENCE);

  private static String json(String state, int attempt, int restarts, String reason, String lack) {
    return """
    {"id":7,"name":"count","state":"%s","attempt":%d,"restarts":%d,"reason":"%s"%s,
     "operators":[{"id":"read","parallelism":4}]}
    """
        .formatted(
            state,
            attempt,
            restarts,
            reason,
            lack.isEmpty() ? "" : ",\"waitsFor\":\"" + lack + "\"");
  }

  private JobStart.Outcome look(
      long millis, String state, int attempt, int restarts, String reason, String lack) {
    return start.look(
        Answers.read(json(state, attempt, restarts, reason, lack), JobInfo.class), millis);
  }

  @Test
  void aJobRunsWhenItHasRunForAMoment() {
    assertNull(look(0, "SUBMITTED", 0, 0, "", ""));
    assertNull(look(200, "DEPLOYING", 1, 0, "", ""));
    assertNull(look(900, "RUNNING", 1, 0, "", ""));
    assertNull(look(1_800, "RUNNING", 1, 0, "", ""));
    assertEquals(
        new JobStart.Outcome(true, "job-7 count is RUNNING in attempt 1: read 4"),
        look(1_900, "RUNNING", 1, 0, "", ""));
  }

  @Test
  void aFirstAttemptMayFailAndTheSecondWork() {
    assertNull(look(900, "RUNNING", 1, 0, "", ""));
    assertNull(look(1_100, "RESTARTING", 1, 1, "read/0 failed", ""));
    assertNull(look(2_300, "RUNNING", 2, 1, "read/0 failed", ""));
    assertEquals(
        new JobStart.Outcome(true, "job-7 count is RUNNING in attempt 2: read 4"),
        look(3_300, "RUNNING", 2, 1, "read/0 failed", ""));
  }

  @Test
  void aJobThatFailsEachTimeDoesNotRun() {
    assertNull(look(900, "RESTARTING", 1, 1, "read/0 failed: no", ""));
    assertNull(look(2_900, "DEPLOYING", 2, 2, "read/0 failed: no", ""));
    assertEquals(
        new JobStart.Outcome(
            false,
            "job-7 count failed 3 times, and is tried again"
                + " ('cairn job cancel count' stops the retries):"
                + " read/0 failed: no"),
        look(5_000, "RESTARTING", 3, 3, "read/0 failed: no", ""));
  }

  @Test
  void anEndIsToldAtOnce() {
    assertEquals(
        new JobStart.Outcome(false, "job-7 count FAILED: read/0 cannot open its state"),
        look(0, "FAILED", 1, 1, "read/0 cannot open its state", ""));
    assertEquals(
        new JobStart.Outcome(false, "job-7 count is HELD: damaged; repair it"),
        look(0, "HELD", 0, 0, "damaged", "repair it"));
    assertEquals(
        new JobStart.Outcome(true, "job-7 count is FINISHED"), look(0, "FINISHED", 1, 0, "", ""));
  }

  @Test
  void aJobWithoutSlotsIsSubmittedAndWaits() {
    assertNull(look(0, "SUBMITTED", 0, 0, "", SLOTS));
    assertEquals(
        new JobStart.Outcome(
            true,
            "job-7 count is submitted; waits for slots: 8 slots are needed, 3 are there for it"),
        look(2_000, "SUBMITTED", 0, 0, "", SLOTS));
  }

  @Test
  void afterTenSecondsItSaysWhatIsSo() {
    assertNull(look(0, "DEPLOYING", 1, 0, "", ""));
    assertEquals(
        new JobStart.Outcome(
            true, "job-7 count is still DEPLOYING; 'cairn job show count' has the details"),
        look(10_000, "DEPLOYING", 1, 0, "", ""));
    assertEquals(
        new JobStart.Outcome(true, "job-7 count failed once, and is tried again: no disk"),
        look(10_000, "DEPLOYING", 2, 1, "no disk", ""));
  }

  @Test
  void ofTheJarsThatABuildLeavesTheOneWithClassesIsMeant() {
    Path job = Path.of("target/job-1.0.jar");
    List<Path> all = List.of(Path.of("target/job-1.0-sources.jar"), job);
    assertEquals(job, TypedJars.chosen(all));
    assertEquals(all.get(0), TypedJars.chosen(all.subList(0, 1)), "alone it is meant itself");
    CliException many =
        assertThrows(
            CliException.class, () -> TypedJars.chosen(List.of(job, Path.of("job-2.0.jar"))));
    assertEquals(
        "a job has exactly one jar; which of these is the job's jar:"
            + " target/job-1.0.jar job-2.0.jar?",
        many.getMessage());
  }

  @Test
  void theFirstLineOfASubmissionStaysAndTheExitCodeTellsWhatCameOfIt(@TempDir Path directory)
      throws Exception {
    Path jar = Files.write(directory.resolve("job.jar"), new byte[] {1});
    try (RecordedApi api = new RecordedApi()) {
      api.record("POST /api/v1/jars", 200, "{\"sha256\":\"00\"}")
          .record("POST /api/v1/jobs", 200, "{\"jobId\":7}")
          .record("GET /api/v1/jobs/7", 200, json("FAILED", 1, 1, "no", ""));
      StringWriter out = new StringWriter();
      StringWriter err = new StringWriter();
      List<String> words =
          new ArrayList<>(
              Arrays.asList("job", "submit", jar.toString(), "--coordinators", api.address()));
      words.addAll(List.of("--class", "io.cairn.examples.wordcount.WordCount", "--name", "count"));
      words.addAll(List.of("--set", "input=file:///in", "--set", "output=file:///out"));
      assertEquals(ExitCode.FAILED, run(words, out, err));
      assertEquals("job-7 count submitted\n", out.toString());
      assertEquals("cairn: job-7 count FAILED: no\n", err.toString());
      words.add("--no-wait");
      assertEquals(ExitCode.OK, run(words, out, err));
      words.set(words.size() - 1, "-ojson");
      api.record("GET /api/v1/jobs/7", 200, json("FINISHED", 1, 0, "", ""));
      out.getBuffer().setLength(0);
      assertEquals(ExitCode.OK, run(words, out, err));
      assertEquals("{\"jobId\":7}", out.toString().replaceAll("\\s+", ""));
    }
  }

  /** A job with an edge that begins at a side output. */
  public static final class WithDeadLetters implements Job {
    @Override
    public void define(JobBuilder job, JobArguments arguments) {
      job.deadLetters("dead", () -> null)
          .source("numbers", Generator.numbers())
          .sink("out", () -> null);
    }
  }

  @Test
  void aSubmissionThatUndoesARescaleSaysSo(@TempDir Path directory) throws Exception {
    Path jar = Files.write(directory.resolve("job.jar"), new byte[] {1});
    String submitted =
        json("RUNNING", 1, 0, "", "").replace("\"id\":7", "\"id\":8,\"origin\":{\"jobId\":7}");
    try (RecordedApi api = new RecordedApi()) {
      api.record("POST /api/v1/jars", 200, "{\"sha256\":\"00\"}")
          .record("POST /api/v1/jobs", 200, "{\"jobId\":8}")
          .record("GET /api/v1/jobs/7", 200, json("CANCELLED", 1, 0, "", ""))
          .record("GET /api/v1/jobs/8", 200, submitted);
      StringWriter err = new StringWriter();
      List<String> words = new ArrayList<>(List.of("job", "submit", jar.toString(), "--no-wait"));
      words.addAll(List.of("--class", "io.cairn.examples.wordcount.WordCount"));
      words.addAll(List.of("--set", "input=file:///in", "--set", "output=file:///out"));
      words.addAll(List.of("--coordinators", api.address()));
      assertEquals(ExitCode.OK, run(words, new StringWriter(), err));
      assertEquals("", err.toString(), "the parallelism is the same");

      api.record("GET /api/v1/jobs/8", 200, submitted.replace(":4", ":2"));
      assertEquals(ExitCode.OK, run(words, new StringWriter(), err));
      assertEquals(
          "note: the parallelism is that of the submitted code, not that of job-7: read 2"
              + " (was 4); to change it back: cairn job rescale count --operator read=4\n",
          err.toString());
    }
  }

  private static int run(List<String> words, StringWriter out, StringWriter err) {
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    return line.execute(words.toArray(new String[0]));
  }
}
