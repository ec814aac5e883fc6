package io.cairn.cli.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.cli.RecordedApi;
import io.cairn.process.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What the commands say about standbys, moves and zones, and what they wait for. */
@Tag("slow")
class StandbyCommandsTest {
  private static final String MOVE =
      """
      "move":{"kind":"DRAIN","fits":true,"targets":["a2","a3"],"missingBytes":256,
              "totalBytes":1024,"trouble":""}\
      """;
  private static final String COPYING = "copying state to a2, a3: 768 B of 1.0 KiB (75 %)";
  private static final String COPIES = "GET /api/v1/copies";

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private RecordedApi api;

  @BeforeEach
  void start() throws Exception {
    api = new RecordedApi().record("POST /api/v1/agents/a1/drain", 200, "{}");
    api.record("GET /api/v1/agents", 200, agents(0));
    api.record("GET /api/v1/jobs", 200, "{\"jobs\":[]}");
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private int run(String... args) {
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    List<String> all = new ArrayList<>(List.of(args));
    all.addAll(List.of("--coordinators", api.address()));
    return line.execute(all.toArray(new String[0]));
  }

  private static String agents(int tasks) {
    return "{\"agents\":[{\"id\":\"a1\",\"tasks\":%d}]}".formatted(tasks);
  }

  private static String job(String state, String more) {
    return """
    {"id":7,"name":"count","state":"%s","attempt":1,"checkpointing":"ON",
     "operators":[{"id":"read","parallelism":2}],
     "placement":[{"task":0,"operator":"read","instance":0,"agent":"a1","phase":"RUNNING"}],
     %s}\
    """
        .formatted(state, more);
  }

  private static String standby(boolean known, int copying, int missing) {
    return """
    "standby":{"known":%b,"inStep":false,"missingBytes":%d,
      "counts":{"inStep":1,"copying":%d,"behind":0,"missing":%d},
      "tasks":[{"task":"read/1","owner":"a1","agent":"a3","zone":"west","state":"COPYING",
                "behindMillis":12000,"missingBytes":2048,"trouble":""},
               {"task":"read/0","owner":"a1","agent":"a2","state":"IN_STEP","sameZone":true}]}
    """
        .formatted(known, 2_048 * copying, copying, missing);
  }

  private static String copies(String state, String more) {
    return "{\"jobs\":[" + job(state, more) + "]}";
  }

  @Test
  void showSaysWhereEachStandbyIsAndWhatAMoveCopies() {
    api.record("GET /api/v1/jobs/count", 200, job("RUNNING", standby(true, 2, 0) + "," + MOVE));
    assertEquals(ExitCode.OK, run("job", "show", "count"));
    assertEquals(
        """
        job-7 count is RUNNING in attempt 1: read 2
        move: copying state to a2, a3: 768 B of 1.0 KiB (75 %)
        standbys: 1 of 3 in step, 2 copying; 4.0 KiB to copy
        checkpoints: 0 completed (last 0), 0 aborted, 0 in progress; periodic ON

        TASK    AGENT  PHASE
        read/0  a1     RUNNING

        CHAIN   AGENT  STANDBY  ZONE  COPY     BEHIND  TO COPY
        read/1  a1     a3       west  copying  12.0 s  2.0 KiB
        read/0  a1     a2       same  in step
        and 1 more chain
        """,
        out.toString());
  }

  @Test
  void theListOfAgentsHasZonesOnlyIfAnAgentNamesOne() {
    assertEquals(ExitCode.OK, run("agent", "list"));
    assertFalse(out.toString().contains("ZONE"), out.toString());
    api.record("GET /api/v1/agents", 200, "{\"agents\":[{\"id\":\"a1\",\"zone\":\"west\"}]}");
    assertEquals(ExitCode.OK, run("agent", "list"));
    assertTrue(out.toString().matches("(?s).* ZONE\na1 .* west\n"), out.toString());
  }

  @Test
  void aDrainWaitsForTheMoveAndThenForTheStandbys() {
    api.recordInTurn("GET /api/v1/agents", agents(2), agents(0));
    api.recordInTurn(
        COPIES,
        copies("RUNNING", MOVE),
        copies("RESTARTING", standby(false, 0, 0)),
        copies("RUNNING", standby(true, 1, 0)),
        copies("DEPLOYING", standby(false, 0, 0)),
        copies("RUNNING", standby(true, 0, 2)));
    assertEquals(ExitCode.OK, run("agent", "drain", "a1", "--wait"));
    List<String> lines = err.toString().lines().toList();
    assertEquals("count: " + COPYING, lines.get(0));
    assertEquals("count: standbys 1 of 2 in step, 1 copying; 2.0 KiB to copy", lines.get(1));
    assertEquals(
        "note: count has 2 chains without a standby, because no other agent has room",
        lines.get(lines.size() - 1));
    assertEquals("agent a1 has no tasks, and gets no new ones\n", out.toString());
  }

  @Test
  void aDrainFailsIfAStandbyMakesNoProgress() {
    api.record(COPIES, 200, copies("RUNNING", standby(true, 1, 0)));
    assertEquals(ExitCode.FAILED, run("agent", "drain", "a1", "--wait", "--timeout", "0"));
    assertTrue(err.toString().contains("but standbys are not in step after 0 s"), err.toString());
  }

  @Test
  void aRescaleOutlastsItsTimeoutWhileTheCopyingAdvances() {
    String rescale = "\"rescale\":{\"phase\":\"CUT\"},";
    api.record("POST /api/v1/jobs/count/rescale", 200, "{}");
    api.record("GET /api/v1/jobs/count", 200, job("RUNNING", "\"reason\":\"\""));
    api.recordInTurn(
        "GET /api/v1/jobs/7",
        job("RUNNING", rescale + MOVE),
        job("RUNNING", rescale + MOVE.replace("256", "128")),
        job("RUNNING", "\"reason\":\"\""));
    assertEquals(
        ExitCode.OK, run("job", "rescale", "count", "--parallelism", "2", "--timeout", "0"));
    assertEquals(COPYING, err.toString().lines().findFirst().orElseThrow());
  }

  @Test
  void aSubmissionNamesStandbysOnlyIfItWantsAny(@TempDir Path directory) throws Exception {
    Path jar = Files.write(directory.resolve("job.jar"), new byte[] {1});
    api.record("POST /api/v1/jars", 200, "{\"sha256\":\"00\"}")
        .record("POST /api/v1/jobs", 200, "{\"jobId\":7}")
        .record("GET /api/v1/jobs/7", 200, job("RUNNING", "\"reason\":\"\""));
    List<String> words = new ArrayList<>(List.of("job", "submit", jar.toString(), "--no-wait"));
    words.addAll(List.of("--class", "io.cairn.examples.wordcount.WordCount"));
    words.addAll(List.of("--set", "input=file:///in", "--set", "output=file:///out"));
    assertEquals(ExitCode.OK, run(words.toArray(String[]::new)));
    assertTrue(api.asked().toString().contains("\"policy\":{}"), "the cluster has the defaults");
    words.add("--standby-copies=1");
    assertEquals(ExitCode.OK, run(words.toArray(String[]::new)));
    assertTrue(api.asked().toString().contains("\"standbyCopies\":1"));
    words.set(words.size() - 1, "--standby-copies=2");
    assertEquals(ExitCode.USAGE, run(words.toArray(String[]::new)));
  }
}
