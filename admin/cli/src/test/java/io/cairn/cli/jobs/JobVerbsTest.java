package io.cairn.cli.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.cli.RecordedApi;
import io.cairn.process.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("slow")
class JobVerbsTest {
  private static final String PATH = "/api/v1/jobs/count";
  private static final String OPERATION = "GET /api/v1/operations/5";
  private static final String JOB =
      """
      {"id":7,"name":"count","state":"RUNNING","attempt":2,"tasks":6,"runningTasks":6,"restarts":0,
       "reason":"REASON","lastCompleted":12,"running":[],
       "counts":{"completed":12,"aborted":1,"inProgress":0},"checkpointing":"ON",
       "origin":{"jobId":3,"checkpointId":9,"dropped":[]},
       "operators":[{"id":"read","kind":"SOURCE","parallelism":4},
                    {"id":"write","kind":"SINK","parallelism":2}],
       "placement":[{"task":0,"operator":"read","instance":0,"agent":"a1","phase":"RUNNING"}]}
      """;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private RecordedApi api;

  @BeforeEach
  void start() throws Exception {
    api =
        new RecordedApi()
            .record("GET " + PATH, 200, JOB.replace("REASON", ""))
            .record("GET /api/v1/jobs/7", 200, JOB.replace("REASON", ""))
            .record("POST " + PATH + "/rescale", 200, "{\"operationId\":5}")
            .record(OPERATION, 200, "{\"status\":\"SUCCEEDED\"}")
            .record("POST " + PATH + "/restart", 200, "{}")
            .record("POST " + PATH + "/bad-records", 200, "{}")
            .record(
                "GET " + PATH + "/bad-records",
                200,
                """
                {"overrides":[{"operator":"table","action":"DEAD_LETTER","limit":5,"who":"ada"}]}
                """)
            .record("POST " + PATH + "/stop", 200, "{}");
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private int run(String... args) {
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    List<String> all = new ArrayList<>(Arrays.asList(args));
    all.addAll(List.of("--coordinators", api.address()));
    return line.execute(all.toArray(new String[0]));
  }

  @Test
  void rescaleWaitsUntilTheJobHasWhatWasWanted() {
    assertEquals(
        ExitCode.OK, run("job", "rescale", "count", "--parallelism", "4", "--operator", "write=2"));
    String asked = api.asked().get(1);
    assertTrue(asked.contains("\"parallelism\":4,\"operators\":{\"write\":2}"), asked);
    assertEquals("job-7 count is RUNNING in attempt 2: read 4, write 2\n", out.toString());
  }

  @Test
  void aRescaleThatWasTakenBackEndsWithOneAndTheReason() {
    api.recordInTurn(
        OPERATION,
        "{\"status\":\"PENDING\"}",
        "{\"status\":\"FAILED\",\"reason\":\"not rescaled, for a reason\"}");
    assertTakenBack();
  }

  @Test
  void aClusterWithoutOperationsShowsThatByANewReason() {
    api.record("POST " + PATH + "/rescale", 200, "{}");
    api.record(
        "GET /api/v1/jobs/7",
        200,
        JOB.replace("REASON\"", "not rescaled, for a reason\",\"reasonAt\":5"));
    assertTakenBack();
  }

  private void assertTakenBack() {
    assertEquals(ExitCode.FAILED, run("job", "rescale", "count", "--parallelism", "8"));
    assertTrue(out.toString().contains("reason: not rescaled, for a reason"), out.toString());
  }

  @Test
  void rescaleNeedsAParallelism() {
    assertEquals(ExitCode.USAGE, run("job", "rescale", "count"));
    assertTrue(err.toString().contains("--parallelism N"), err.toString());
  }

  @Test
  void showTellsStateOperatorsAndPlaces() {
    assertEquals(ExitCode.OK, run("job", "show", "count"));
    assertEquals(
        """
        job-7 count is RUNNING in attempt 2: read 4, write 2
        began from checkpoint 9 of job-3
        checkpoints: 12 completed (last 12), 1 aborted, 0 in progress; periodic ON

        TASK    AGENT  PHASE
        read/0  a1     RUNNING
        """,
        out.toString());
  }

  @Test
  void aRunningJobsOldReasonIsDatedOrMarkedAsOld() {
    api.record(
        "GET " + PATH, 200, JOB.replace("REASON\"", "agent a1 was lost\",\"reasonAt\":60000"));
    assertEquals(ExitCode.OK, run("job", "show", "count"));
    api.record("GET " + PATH, 200, JOB.replace("REASON", "agent a1 was lost"));
    assertEquals(ExitCode.OK, run("job", "show", "count"));
    List<String> lines = out.toString().lines().filter(line -> line.contains("was lost")).toList();
    assertTrue(lines.get(0).startsWith("earlier problem, 1970-01-01T00:01:00Z ("), lines.get(0));
    assertEquals("earlier problem, time unknown: agent a1 was lost", lines.get(1));
  }

  @Test
  void logsAreFilteredByLevelBeforeTheLimitIsApplied() {
    api.record("GET /api/v1/cluster?consistency=stale", 200, "{}")
        .record(
            "GET " + PATH + "/logs?limit=1000",
            200,
            """
            {"lines":[{"agent":"a1","level":"ERROR","text":"oldest"},
                      {"agent":"a1","level":"WARN","text":"slow"},
                      {"agent":"a1","level":"INFO","text":"chatter","leftOut":7},
                      {"agent":"a1","level":"ERROR","text":"refused"},
                      {"agent":"a1","level":"INFO","text":"chatter"}]}
            """);
    assertEquals(ExitCode.OK, run("job", "logs", "count", "--level", "warn", "--limit", "2"));
    assertEquals(
        "WARN   slow\n(7 lines from this agent were dropped here)\nERROR  refused\n",
        out.toString().replaceAll("(?m)^[0-9:.]+ ", ""));
  }

  @Test
  void logsHaveTheDateAndTheZoneOnRequest() {
    api.record("GET /api/v1/cluster?consistency=stale", 200, "{}")
        .record("GET " + PATH + "/logs?limit=100", 200, "{\"lines\":[{\"atMillis\":86400123}]}");
    assertEquals(ExitCode.OK, run("job", "logs", "count", "--dates"));
    String time = out.toString().strip();
    assertEquals(86_400_123, OffsetDateTime.parse(time).toInstant().toEpochMilli());
  }

  @Test
  void aMoveSaysBeforehandWhichJobsBeginAgain() {
    String job = JOB.replace("\"ON\",", "\"ON\",\"beginsAgain\":true,");
    api.record("GET " + PATH, 200, job)
        .record("GET /api/v1/jobs/7", 200, job)
        .record("GET /api/v1/jobs", 200, "{\"jobs\":[" + job + "]}");
    // The cluster refuses these drains, so a warning has come before the request.
    run("agent", "drain", "a2");
    assertFalse(err.toString().contains("begins again"), err.toString());
    run("agent", "drain", "a1");
    assertTrue(err.toString().contains("without its state after the drain"), err.toString());
    run("job", "rescale", "count", "--parallelism", "8");
    assertTrue(err.toString().contains("without its state after the rescale"), err.toString());
  }

  @Test
  void drainCountsTasksAndNotSlots() {
    api.record("GET /api/v1/jobs", 200, "{\"jobs\":[]}");
    api.record("POST /api/v1/agents/a1/drain", 200, "{}");
    api.record(
        "GET /api/v1/agents", 200, "{\"agents\":[{\"id\":\"a1\",\"usedSlots\":2,\"tasks\":5}]}");
    assertEquals(ExitCode.OK, run("agent", "drain", "a1"));
    assertTrue(out.toString().contains(" 5 tasks "), out.toString());
  }

  @Test
  void showTellsWhatAJobWaitsFor() {
    String held = JOB.replace("\"RUNNING\",\"attempt\"", "\"HELD\",\"attempt\"");
    String reason = "REASON\",\"waitsFor\":\"repair it";
    api.record("GET " + PATH, 200, held.replace("REASON", reason));
    assertEquals(ExitCode.OK, run("job", "show", "count"));
    assertTrue(out.toString().contains("reason: REASON\nwaits: repair it\n"), out.toString());
  }

  @Test
  void setWithoutValuesShowsWhatIsInForceAndWhoChangedIt() {
    api.record(
        "GET " + PATH + "/settings",
        200,
        """
        {"job":7,"checkpointing":"ON","settings":{"retained":5,"paused":false},
         "submitted":{"retained":3,"paused":false},
         "history":[{"id":1,"at":0,"who":"ada","requestId":"r",
                     "differences":[{"setting":"retained","from":3,"to":5}]}]}
        """);
    assertEquals(ExitCode.OK, run("job", "set", "count"));
    assertEquals(
        """
        SETTING   VALUE  SUBMITTED WITH
        retained  5      3
        paused    false  false

        CHANGED  BY   SETTING   FROM  TO
                 ada  retained  3     5
        """,
        out.toString());
  }

  @Test
  void restartAndCancelSayWhatTheyMean() {
    assertEquals(ExitCode.OK, run("job", "restart", "count", "--yes"));
    assertTrue(api.asked().get(0).contains("\"who\":"), api.asked().toString());
    assertEquals(ExitCode.OK, run("job", "cancel", "count", "--yes"));
    assertTrue(api.asked().get(1).contains("\"mode\":\"cancel\""), api.asked().toString());
  }

  @Test
  void aPolicyForBadRecordsIsSetAndListed() {
    assertEquals(
        ExitCode.OK,
        run("job", "bad-records", "count", "table", "dead-letter", "--limit", "5", "--yes"));
    String asked = api.asked().get(0);
    assertTrue(asked.contains("\"table\",\"action\":\"dead_letter\",\"limit\":5"), asked);

    assertEquals(ExitCode.OK, run("job", "bad-records", "count"));
    assertTrue(out.toString().matches("(?s).*table +dead-letter +5 +ada.*"), out.toString());

    assertEquals(ExitCode.USAGE, run("job", "bad-records", "count", "table", "drop", "--yes"));
    assertEquals(ExitCode.USAGE, run("job", "bad-records", "count", "table", "--yes"));
    assertTrue(err.toString().contains("fail, skip, dead-letter, default"), err.toString());
    assertEquals(2, api.asked().size());
  }

  @Test
  void anOlderCheckpointIsNamedAndAskedAbout() {
    assertEquals(ExitCode.OK, run("job", "restart", "count", "--from", "7", "--yes"));
    assertTrue(api.asked().get(0).contains("\"from\":7"), api.asked().toString());
    assertEquals("told count to begin again from checkpoint 7\n", out.toString());
    assertEquals(ExitCode.USAGE, run("job", "restart", "count", "--from", "0", "--yes"));
    assertEquals(1, api.asked().size(), "it is not taken for the newest");
  }

  @Test
  void freshAndASavepointContradictEachOther() {
    assertEquals(
        ExitCode.USAGE,
        run("job", "submit", "no.jar", "--class", "X", "--fresh", "--from-savepoint", "a/b"));
    assertTrue(err.toString().contains("--fresh cannot be combined with"), err.toString());
  }
}
