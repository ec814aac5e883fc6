package io.cairn.cli.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.cli.RecordedApi;
import io.cairn.process.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

@Timeout(60)
@Tag("slow")
final class WatchCommandTest {
  private static final String CHECKPOINT =
      """
      {"id":13,"kind":"MANUAL","state":"%s","attempt":2,"base":12,"requestedAt":1,
       "durationMillis":900,"acks":1,"local":1,"taskCount":1,"uploadedBytes":1536,
       "stateBytes":4096,"reason":"%s","tasks":[{"task":0,"operator":"count","instance":0,
       "agent":"a1","phase":"ACKED","alignMillis":1,"localMillis":2,"uploadMillis":3,
       "uploadedBytes":1536,"stateBytes":4096}]}
      """;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private RecordedApi api;

  @BeforeEach
  void start() throws Exception {
    api =
        new RecordedApi()
            .record("POST /api/v1/jobs/words/checkpoints", 200, "{\"checkpointId\":13}");
    api.record(
        "GET /api/v1/cluster?consistency=stale",
        200,
        "{\"leader\":{\"id\":\"c1\",\"admin\":\"" + api.address() + "\"}}");
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private int run(String... args) {
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    String[] all = new String[args.length + 2];
    System.arraycopy(args, 0, all, 0, args.length);
    all[args.length] = "--coordinators";
    all[args.length + 1] = api.address();
    return line.execute(all);
  }

  private static String row(long id, String state) {
    return "{\"id\":" + id + ",\"state\":\"" + state + "\"}";
  }

  private void lists(String... rows) {
    String list = "{\"checkpoints\":[" + String.join(",", rows) + "]}";
    api.record("GET /api/v1/jobs/words/checkpoints?limit=20", 200, list);
  }

  private void is(String state, String reason) {
    api.record("GET /api/v1/jobs/words/checkpoints/13", 200, CHECKPOINT.formatted(state, reason));
  }

  @Test
  void aCompletedOneEndsWithZeroAndPlainLines() {
    is("COMPLETED", "");
    assertEquals(ExitCode.OK, run("checkpoint", "watch", "words", "13"));
    assertEquals(
        """
        13 COMPLETED  1/1 acked, 1 local, 1.5 KiB, 900 ms
        #13 of words COMPLETED after 900 ms: 1.5 KiB uploaded, state 4.0 KiB
        """,
        out.toString());
  }

  @Test
  void anAbortedOneEndsWithOneAndTheReason() {
    is("ABORTED", "TIMEOUT: after 5 s");
    lists(row(13, "EXECUTING"), row(12, "COMPLETED"));
    assertEquals(ExitCode.FAILED, run("checkpoint", "watch", "words"));
    assertTrue(out.toString().contains("#13 of words ABORTED after 900 ms: TIMEOUT: after 5 s\n"));
  }

  @Test
  void withoutOneInProgressItWaitsAndSaysForWhat() {
    api.record(
        "GET /api/v1/jobs/words",
        200,
        "{\"running\":[],\"state\":\"RUNNING\",\"checkpointing\":\"PAUSED\"}");
    lists(row(12, "COMPLETED"));
    assertEquals(ExitCode.FAILED, run("checkpoint", "watch", "words", "--timeout", "0"));
    assertEquals("cairn: no checkpoint of words has begun within 0 s\n", err.toString());
    assertEquals(ExitCode.FAILED, run("checkpoint", "watch", "words", "--timeout", "1"));
    String waits =
        "no checkpoint of words is in progress (the job is RUNNING, periodic checkpoints are"
            + " PAUSED); waiting 1 s for the next one\n";
    assertTrue(err.toString().contains(waits), err.toString());
  }

  @Test
  void itSeesOneThatBeganAndEndedBetweenTwoLooks() throws Exception {
    lists(row(12, "COMPLETED"));
    api.record("GET /api/v1/jobs/words", 200, "{\"state\":\"RUNNING\"}");
    is("COMPLETED", "");
    CompletableFuture<Integer> watch =
        CompletableFuture.supplyAsync(() -> run("checkpoint", "watch", "words"));
    api.awaitAsked("GET /api/v1/jobs/words "); // it has seen that there is none
    lists(row(13, "COMPLETED"), row(12, "SUBSUMED"));
    assertEquals(ExitCode.OK, watch.get(60, TimeUnit.SECONDS));
    assertTrue(out.toString().contains("#13 of words COMPLETED after 900 ms"), out.toString());
  }

  @Test
  void triggerWaitsWhenToldTo() {
    is("COMPLETED", "");
    assertEquals(ExitCode.OK, run("checkpoint", "trigger", "words", "--wait", "-o", "json"));
    assertTrue(out.toString().startsWith("{\"id\":13,"), out.toString());
    assertEquals(1, out.toString().lines().count());
  }

  @Test
  void aRefusalOrSilenceEndsItAtOnce() {
    assertEquals(ExitCode.FAILED, run("checkpoint", "watch", "words", "99"));
    assertTrue(err.toString().startsWith("cairn: no GET /api/v1/jobs/words/checkpoints/99"));
    api.close();
    assertEquals(ExitCode.FAILED, run("checkpoint", "watch", "words", "13"));
    assertTrue(err.toString().contains("connection refused"), err.toString());
  }

  @Test
  void showTellsWhereEachTaskIs() {
    is("ABORTED", "DECLINED: disk full");
    assertEquals(ExitCode.OK, run("checkpoint", "show", "words", "13"));
    assertEquals(
        """
        checkpoint 13 of words: ABORTED, MANUAL, attempt 2, base 12
        requested  1970-01-01T00:00:00Z (LONG ago)
        progress   1/1 acked, 1 local, after 900 ms
        size       4.0 KiB, uploaded 1.5 KiB
        aborted    DECLINED: disk full

        TASK     AGENT  PHASE  DELAY  ALIGN  LOCAL  UPLOAD  UPLOADED  STATE SIZE
        count/0  a1     ACKED  0 ms   1 ms   2 ms   3 ms    1.5 KiB   4.0 KiB
        """,
        out.toString().replaceAll("[0-9]+ d [0-9]+ h ago", "LONG ago"));
  }
}
