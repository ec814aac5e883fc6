package io.cairn.cli.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.cli.RecordedApi;
import io.cairn.process.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The commands that continue a name, or that find a savepoint under it. */
@Tag("slow")
class NameHistoryCommandsTest {
  private static final String JOBS = "/api/v1/jobs/";
  private static final String WARNED = "{\"jobId\":8,\"warnings\":[\"it repeats output\"]}";
  private static final String SAVEPOINTS =
      """
      {"savepoints":[
        {"name":"last","checkpointId":9,"state":"COMPLETED","jobId":7,"neededBy":["shop"]},
        {"name":"last","checkpointId":5,"state":"COMPLETED","jobId":3},
        {"name":"early","checkpointId":4,"state":"COMPLETED","jobId":3}]}
      """;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final InputStream stdin = System.in;
  private RecordedApi api;

  @BeforeEach
  void start() throws Exception {
    api =
        new RecordedApi()
            .record("GET " + JOBS + "shop", 200, "{\"id\":7,\"name\":\"shop\"}")
            .record("GET " + JOBS + "8", 200, "{\"id\":8,\"state\":\"FINISHED\"}")
            .record("GET " + JOBS + "shop/savepoints", 200, SAVEPOINTS)
            .record("GET " + JOBS + "id:3/savepoints", 200, SAVEPOINTS)
            .record("GET " + JOBS + "id:3/checkpoints/4", 200, "{\"id\":4}")
            .record("POST " + JOBS + "id:7/savepoints/last/delete", 200, "{}")
            .record("POST " + JOBS + "id:3/savepoints/early/delete", 200, "{}")
            .record("POST " + JOBS + "shop/restart", 200, WARNED)
            .record("POST /api/v1/restores", 200, WARNED);
  }

  @AfterEach
  void stop() {
    System.setIn(stdin);
    api.close();
  }

  private int run(String words) {
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    List<String> all = new ArrayList<>(List.of(words.split(" ", -1)));
    all.addAll(List.of("--coordinators", api.address()));
    return line.execute(all.toArray(new String[0]));
  }

  @ParameterizedTest
  @ValueSource(strings = {"older", "fresh"})
  void aRestartSendsTheAcceptanceAndPrintsTheWarningApartFromItsOutput(String option) {
    assertEquals(ExitCode.OK, run("job restart shop --yes -o json --" + option), err::toString);
    assertTrue(api.asked().get(0).contains("\"" + option + "\":true"), api.asked()::toString);
    assertEquals("warning: it repeats output\n", err.toString());
  }

  @Test
  void aRestorePrintsTheWarning() {
    assertEquals(ExitCode.OK, run("job restore file:///s/jobs/3 --older --no-wait"));
    assertEquals("warning: it repeats output\n", err.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "job submit a.jar --class A",
        "job restart shop",
        "job upgrade shop a.jar",
        "flink run a.jar",
      })
  void theTwoOptionsExcludeEachOther(String command) {
    String words = command.replaceFirst("^(\\w+ \\w+)", "$1 --older --fresh");
    assertEquals(ExitCode.USAGE, run(words));
    assertTrue(
        err.toString().matches("(?s).*(cannot be combined|only one of).*--fresh.*")
            || err.toString().contains("--fresh cannot be combined"),
        err::toString);
    assertEquals(List.of(), api.asked());
  }

  @Test
  void theQuestionBeforeADeletionSaysThatTheNameNeedsTheSavepoint() {
    System.setIn(new ByteArrayInputStream("n\n".getBytes(StandardCharsets.UTF_8)));
    assertEquals(ExitCode.FAILED, run("savepoint delete shop last"));
    assertTrue(err.toString().contains("only state from which shop can continue"), err::toString);
    assertFalse(api.asked().toString().contains("/delete"));
  }

  @Test
  void aConfirmedDeletionWarnsOnlyIfTheNameNeedsTheSavepoint() {
    assertEquals(ExitCode.OK, run("savepoint delete shop early --yes"));
    assertEquals("", err.toString());
    assertEquals(ExitCode.OK, run("savepoint delete shop last --yes"));
    assertTrue(err.toString().startsWith("warning: savepoint last is the only"), err::toString);
  }

  @Test
  void theListShowsTheJobOfEachSavepoint() {
    assertEquals(ExitCode.OK, run("savepoint list shop"));
    assertEquals(
        List.of("JOB", "job-7", "job-3", "job-3"),
        out.toString().lines().map(line -> line.strip().replaceAll(".* ", "")).toList());
  }

  @Test
  void aSavepointOfAnEarlierJobIsReadFromThatJob() {
    assertEquals(ExitCode.OK, run("checkpoint show shop/early -o json"), err::toString);
    assertTrue(api.asked().toString().contains("id:3/checkpoints/4"), api.asked()::toString);
  }
}
