package io.cairn.cli.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.cli.RecordedApi;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** What {@code cairn job rollback} decides when version 2 has added the operator enrich. */
@Tag("slow")
class JobRollbackTest {
  private static final String JOB = "GET /api/v1/jobs/7";
  private static final String COMMAND = "POST /api/v1/jobs/id:7";
  private static final String CHECKS = "POST /api/v1/checks";
  private static final String SINK = "{'id':'out','kind':'SINK','parallelism':1}";
  private static final String PASSED = "{'operators':[{'operator':'out','result':'PASSED'}]}";
  private static final String DOWN =
      "{'operators':[{'operator':'out','result':'FAILED','detail':'no connection'}]}";
  private static final String UNFIT =
      "'upgrade':{'id':2,'status':'ROLLED_BACK','returnsTo':1,'reason':'too"
          + " long','stateUnfit':true},";
  private static final String AT_CUT =
      "'upgrade':{'id':3,'status':'DONE','returnsTo':1,'toCut':true},";

  private final StringWriter said = new StringWriter();
  private RecordedApi api;

  @BeforeEach
  void start() throws IOException {
    api = new RecordedApi();
    answer(JOB + "/settings?limit=1", "{}");
    answer(JOB + "/definition", "{'jarSha256':'2','entryClass':'Shop'}");
    answer(JOB + "/definition?version=1", "{'jarSha256':'1','entryClass':'Shop'}");
    answer("POST /api/v1/plans", "{'graph':{'operators':[" + SINK + "]}}");
    answer(CHECKS, PASSED);
    answer(COMMAND + "/rollback/check", PASSED);
    answer(COMMAND + "/upgrade", "{'id':2}");
    answer(COMMAND + "/upgrade/withdraw", "{}");
    answer(COMMAND + "/rollback", "{'jobId':7}");
    versions(true);
    jobInTurn("");
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private void answer(String call, String... bodies) {
    api.recordInTurn(
        call, Stream.of(bodies).map(body -> body.replace('\'', '"')).toArray(String[]::new));
  }

  private void versions(boolean safeChanges) {
    answer(
        JOB + "/versions",
        "{'present':2,'safeChanges':"
            + safeChanges
            + ",'previous':[{'version':1,'sinks':['out'],'cut':{'job':7,'checkpoint':4}}]}");
  }

  private void jobInTurn(String... fields) {
    String[] jobs =
        Stream.of(fields)
            .map(
                more ->
                    "{'id':7,'name':'shop','state':'RUNNING','counts':{},"
                        + more
                        + "'operators':[{'id':'enrich','kind':'TRANSFORM','parallelism':1},"
                        + SINK
                        + "]}")
            .toArray(String[]::new);
    answer("GET /api/v1/jobs/shop", jobs[0]);
    answer(JOB, jobs);
  }

  private void rollBack(int exitCode, String options) {
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(said, true));
    line.setErr(new PrintWriter(said, true));
    String words = "job rollback shop --coordinators=" + api.address() + " " + options;
    assertEquals(exitCode, line.execute(words.split(" ", -1)), said::toString);
  }

  /** Returns the last request to this route of the job, or an empty string. */
  private String sent(String route) {
    return api.asked().stream()
        .filter(call -> call.startsWith(COMMAND + route + " "))
        .reduce("", (earlier, later) -> later);
  }

  private static void assertHas(Object text, String part) {
    assertTrue(text.toString().contains(part), text::toString);
  }

  @Test
  void onlyDropStateAcceptsTheLossOfRecords() {
    rollBack(0, "--yes --no-wait");
    assertHas(sent("/upgrade"), "[\"enrich\"]");
    rollBack(0, "--drop-state=enrich --no-wait");
    assertHas(sent("/upgrade"), "[\"enrich\",\"enrich/cairn.unfinished\"]");
  }

  @Test
  void aServerThatIsDownForBothVersionsCostsNeitherTheRollbackNorTheState() {
    answer(CHECKS, DOWN);
    rollBack(0, "--yes --no-wait");
    assertHas(said, "out has the same trouble in the present version");
    assertHas(sent("/upgrade"), "\"returnsTo\":1");
    assertEquals("", sent("/rollback"));
  }

  @Test
  void aServerThatOnlyTheOldVersionNeedsMustBeUp() {
    answer(CHECKS, DOWN, PASSED);
    answer(COMMAND + "/rollback/check", DOWN);
    rollBack(1, "--yes");
    assertEquals("", sent("/upgrade") + sent("/rollback"));
  }

  @Test
  void theCutFollowsAFailureOnTodaysStateUnlessThatIsForbidden() {
    jobInTurn("", UNFIT);
    rollBack(1, "--yes --keep-state");
    jobInTurn("", UNFIT.replace("true", "false"));
    rollBack(1, "--yes");
    assertEquals("", sent("/rollback"));

    jobInTurn("", UNFIT, UNFIT, AT_CUT);
    rollBack(0, "--yes");
    assertHas(sent("/rollback"), "\"version\":1");
  }

  @Test
  void aSinkThatFailsAfterTheProbationFailsTheCommandWhichNamesTheWayBack() {
    jobInTurn(
        "",
        AT_CUT
            + "'failures':[{'operator':'out','reason':'duplicate"
            + " key','occurrences':[{'attempt':1}]}],");
    rollBack(1, "--yes --to-cut");
    assertHas(said, "but out failed: duplicate key; 'cairn job rollback shop --to");
  }

  @Test
  void theCutAlsoFollowsARefusalOfTheRestoredOutputThatOutlastsTheProbation() {
    String late =
        "'upgrade':{'id':2,'status':'DONE','returnsTo':1},"
            + "'failures':[{'operator':'out','occurrences':[{'attempt':1}]}],";
    jobInTurn("", late, late, late, AT_CUT);
    rollBack(0, "--yes");
    assertHas(sent("/rollback"), "\"version\":1");
  }

  @Test
  void afterAnAutomaticRollbackOnlyAVersionThatKeepsFailingIsLeft() {
    String rolledBack = "'upgrade':{'id':1,'status':'ROLLED_BACK'},";
    jobInTurn(rolledBack);
    rollBack(0, "--yes");
    rollBack(0, "--yes --to-cut");
    assertEquals("", sent("/upgrade") + sent("/rollback"));

    jobInTurn(rolledBack + "'failing':{'operator':'enrich','restartLoop':true},");
    rollBack(0, "--no-wait");
    assertHas(sent("/upgrade"), "\"returnsTo\":1");
  }

  @Test
  void aRepeatedCommandAwaitsTheReturnAndOnlyWithdrawGivesItUp() {
    String starting = AT_CUT.replace("DONE", "STARTING");
    jobInTurn(starting, AT_CUT);
    rollBack(0, "--yes --to-cut");
    assertEquals("", sent("/rollback") + sent("/upgrade/withdraw"));

    jobInTurn(starting);
    rollBack(0, "--withdraw");
    assertHas(sent("/upgrade/withdraw"), "\"upgrade\":3");
    jobInTurn(AT_CUT);
    rollBack(1, "--withdraw");
  }

  @Test
  void aClusterOfAnOlderReleaseGetsNoFieldThatItWouldRefuse() {
    versions(false);
    rollBack(0, "--no-wait");
    rollBack(0, "--yes --to-cut --no-wait");
    assertFalse(sent("/upgrade").contains("urgent") || sent("/rollback").contains("Millis"));
    assertHas(said, "there is no probation");
  }
}
