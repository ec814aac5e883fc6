package io.cairn.cli.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.cli.RecordedApi;
import io.cairn.cli.wanted.LibraryJars;
import io.cairn.process.ExitCode;
import io.cairn.protocol.FormatLevel;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code cairn job apply} with a directory. The cluster runs the job {@code count}. */
@Tag("slow")
class ApplyListTest {
  private static final String COUNT = "GET /api/v1/jobs/7";
  private static final String CLUSTER = "GET /api/v1/cluster";
  private static final String SUBMIT = "POST /api/v1/jobs ";
  private static final String UPGRADE = "POST /api/v1/jobs/id:7/upgrade";
  private static final String STOP = "POST /api/v1/jobs/id:7/stop";
  private static final String ADOPT = "POST /api/v1/jobs/name:count/settings";
  private static final String OTHER_JAR = "ab".repeat(32);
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
    String count =
        "{\"id\":7,\"name\":\"count\",\"state\":\"RUNNING\",\"counts\":{}," + OPERATORS + "}";
    String unknown = "{\"code\":\"no-such-job\",\"detail\":\"there is no such job\"}";
    api =
        new RecordedApi()
            .record("GET /api/v1/jobs/name:count", 200, count)
            .record("GET /api/v1/jobs/name:new", 404, unknown)
            .record(COUNT, 200, count)
            .record(COUNT + "/settings?limit=1", 200, "{}")
            .record("POST /api/v1/plans", 200, "{\"graph\":{" + OPERATORS + "}}")
            .record("POST /api/v1/jars", 200, "{\"sha256\":\"" + hash + "\"}")
            .record(SUBMIT.strip(), 200, "{\"jobId\":8}")
            .record(UPGRADE, 200, "{\"id\":1}");
    runs(hash);
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private void runs(String sha256) {
    api.record(
        COUNT + "/definition", 200, "{\"jarSha256\":\"" + sha256 + "\",\"entryClass\":\"Count\"}");
  }

  private void file(String name, String lines) throws IOException {
    Files.writeString(
        directory.resolve(name + ".yaml"), "class: Count\nname: " + name + "\n" + lines);
  }

  private String deadUrl(String sha256) {
    return "jar: http://%s/gone.jar\nsha256: \"%s\"\n".formatted(api.address(), sha256);
  }

  private int apply(String... options) {
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(said, true));
    line.setErr(new PrintWriter(said, true));
    List<String> all = new ArrayList<>(List.of("job", "apply", "--no-check", "--no-wait"));
    all.addAll(List.of("--file=" + directory, "--coordinators=" + api.address()));
    all.addAll(List.of(options));
    return line.execute(all.toArray(String[]::new));
  }

  private List<String> asked(String beginning) {
    return api.asked().stream().filter(call -> call.startsWith(beginning)).toList();
  }

  private void assertSaid(String words) {
    assertTrue(said.toString().replaceAll("\\s+", " ").contains(words), said::toString);
  }

  private static String cluster(int level, String... agents) {
    return "{\"id\":\"c1\",\"formatLevel\":%d,\"newestFormatLevel\":%d,\"agents\":%s}"
        .formatted(
            level,
            FormatLevel.NEWEST,
            Stream.of(agents).map(state -> "{\"state\":\"" + state + "\"}").toList());
  }

  @Test
  void aJarThatIsGoneFailsOnlyItsOwnJob() throws IOException {
    file("count", deadUrl(OTHER_JAR));
    file("new", "jar: job.jar");
    assertEquals(ExitCode.FAILED, apply(), said::toString);
    assertSaid("HTTP status 404");
    assertEquals(1, asked(SUBMIT).size());
    assertEquals(List.of(), asked(UPGRADE));
  }

  @Test
  void aFileWithAMistakeBlocksNoOtherAndItsJobIsNotStopped() throws IOException {
    api.record("GET /api/v1/jobs", 200, "{\"jobs\":[]}");
    file("count", "jar: job.jar\nparalelism: 2");
    file("new", "jar: job.jar");
    assertEquals(ExitCode.FAILED, apply("--prune"), said::toString);
    assertSaid("count.yaml:4");
    assertSaid("no job is stopped");
    assertEquals(1, asked(SUBMIT).size());
    assertEquals(List.of(), asked("GET /api/v1/jobs "));
  }

  @Test
  void theJarThatAlreadyRunsNeedNotBeFetched() throws IOException {
    file("count", deadUrl(hash) + "arguments: {minimum: 3}");
    assertEquals(ExitCode.OK, apply(), said::toString);
    assertSaid("the cluster's copy of the jar is used");
    assertTrue(asked(UPGRADE).get(0).contains(hash), api.asked()::toString);
    assertEquals(List.of(), asked("POST /api/v1/jars"));
  }

  @Test
  void aFileGivesOptionsAndDropsStateOnlyWhenTheNamedJarIsReplaced() throws IOException {
    String options = "jar: job.jar\noptions: [--timeout=1234, --drop-state=totals]\n";
    file("count", options + "dropFromJar: " + OTHER_JAR.substring(0, 12));
    runs(OTHER_JAR);
    assertEquals(ExitCode.OK, apply("--timeout=77"), said::toString);
    String first = asked(UPGRADE).get(0);
    assertTrue(first.contains("1234") && first.contains("\"totals\""), first);

    runs(hash);
    assertEquals(ExitCode.OK, apply(), said::toString);
    file("count", options + "dropFromJar: \"" + hash + "\"");
    assertEquals(ExitCode.OK, apply(), said::toString);
    assertEquals(1, asked(UPGRADE).size());

    runs("cd".repeat(32));
    assertEquals(ExitCode.OK, apply(), said::toString);
    assertFalse(asked(UPGRADE).get(1).contains("totals"));
  }

  @Test
  void aDryRunStaysOneForAFileWithOptions() throws IOException {
    file("count", "jar: job.jar\noptions: [--timeout=1234]");
    runs(OTHER_JAR);
    assertEquals(ExitCode.OK, apply("--dry-run"), said::toString);
    assertSaid("count: would upgrade");
    assertEquals(List.of(), asked(UPGRADE));
  }

  @Test
  void theWaitSaysWhatItIsForAndEndsWithALostAgentAndAHeldFormatLevel() throws IOException {
    file("new", "jar: job.jar");
    api.recordInTurn(
        CLUSTER,
        cluster(1, "REGISTERED"),
        cluster(12, "REGISTERED"),
        cluster(12, "REGISTERED", "LOST"));
    assertEquals(ExitCode.OK, apply("--await-agents=1", "--expect-agents=2"), said::toString);
    assertSaid("waiting for the cluster: its format level is 1, and the jobs need 12");
    assertSaid("waiting for the cluster: 1 of 2 agents are registered");
    assertFalse(said.toString().contains("going on"), said::toString);
    assertEquals(1, asked(SUBMIT).size());
  }

  @Test
  void onlyTheRequiredAgentsCanFailTheWait() throws IOException {
    file("new", "jar: job.jar");
    api.record(CLUSTER, 200, cluster(12, "REGISTERED"));
    assertEquals(ExitCode.FAILED, apply("--await-agents=2", "--timeout=1"), said::toString);
    assertEquals(List.of(), asked(SUBMIT));
    assertEquals(ExitCode.OK, apply("--await-agents=1", "--expect-agents=2", "--timeout=1"));
    assertSaid("going on, although only 1 of 2 agents are registered");
  }

  @Test
  void aJobThatTheOldStoreLacksIsNotStartedWithoutState() throws IOException {
    file("count", "jar: job.jar");
    file("new", "jar: job.jar");
    api.record(
        "POST /api/v1/restores",
        404,
        "{\"code\":\"no-such-checkpoint\",\"detail\":\"no job called new has a checkpoint\"}");
    assertEquals(ExitCode.FAILED, apply("--recover-from=s3a://bucket/old"), said::toString);
    assertSaid("count: nothing to do");
    assertSaid("new: no job called new has a checkpoint");
    assertEquals(1, asked("POST /api/v1/restores").size());
    assertEquals(List.of(), asked(SUBMIT));
  }

  private void listedBy(String owner, String caller) {
    api.record(
            "GET /api/v1/jobs",
            200,
            "{\"jobs\":[{\"id\":7,\"name\":\"count\",\"state\":\"RUNNING\"}]}")
        .record(
            COUNT + "/settings?limit=1",
            200,
            "{\"settings\":{\"jobList\":1},\"listOwner\":" + owner + "}")
        .record("GET /api/v1/whoami", 200, caller)
        .record(ADOPT, 200, "{}")
        .record(STOP, 200, "{}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "ci"  | true  | []          | 1 | count: stop with a savepoint
          "ci"  | true  | ["default"] | 1 | count: stop with a savepoint
          "ada" | false | []          | 1 | count: stop with a savepoint
          null  | true  | []          | 1 | count: stop with a savepoint
          "ada" | true  | []          | 0 | skips count, which ada has applied
          ""    | true  | []          | 0 | skips count, whose owner is unknown
          "ci"  | true  | ["ads"]     | 0 | your token is not for the pool default
          """)
  void anEmptyListStopsOnlyTheCallersJobs(
      String owner, boolean authenticated, String pools, int stops, String words) {
    listedBy(
        owner,
        "{\"name\":\"ci\",\"authenticated\":%s,\"pools\":%s}".formatted(authenticated, pools));

    assertEquals(ExitCode.OK, apply("--prune"), said::toString);

    assertSaid(words);
    assertEquals(stops, asked(STOP).size());
  }

  @ParameterizedTest
  @CsvSource({"ci, 0, false", "'', 1, false", "ada, 1, true"})
  void aListAdoptsTheJobsThatItHasApplied(String owner, int adoptions, boolean warns)
      throws IOException {
    listedBy('"' + owner + '"', "{\"name\":\"ci\",\"authenticated\":true}");
    file("count", deadUrl(OTHER_JAR));
    assertEquals(ExitCode.USAGE, apply("--prune"), said::toString);
    file("count", "jar: job.jar");
    assertEquals(ExitCode.OK, apply("--prune", "--dry-run"), said::toString);
    assertEquals(ExitCode.OK, apply(), said::toString);
    assertEquals(List.of(), asked(ADOPT));

    assertEquals(ExitCode.OK, apply("--prune"), said::toString);

    assertEquals(adoptions, asked(ADOPT).size());
    assertEquals(warns, said.toString().contains("is on the list of"), said::toString);
  }

  @Test
  void aJobThatIsListedAgainReturnsToTheList() throws IOException {
    listedBy("null", "{}");
    api.record(
        "GET /api/v1/jobs/name:count",
        200,
        "{\"id\":7,\"name\":\"count\",\"state\":\"FINISHED\",\"counts\":{}," + OPERATORS + "}");
    file("count", "jar: job.jar");

    assertEquals(ExitCode.OK, apply("--prune"), said::toString);

    assertTrue(asked(SUBMIT).get(0).contains("\"jobList\":1"), api.asked()::toString);
  }

  private Path write(String path, String text) throws IOException {
    Path file = directory.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"class: Count\njar: gone.jar", "{name: count, sql: a.sql}", "jar: [mistake"})
  void aJobFileInASubdirectoryRefusesThePruning(String text) throws IOException {
    listedBy("null", "{}");
    Path file = write("eu/prod/count.YML", text);

    assertEquals(ExitCode.USAGE, apply("--prune"), said::toString);

    assertSaid("add '-f " + file.getParent() + "'");
    assertEquals(List.of(), api.asked());
  }

  @Test
  void subdirectoriesMayHoldFilesThatAreNamedHiddenOrNoJobFiles() throws IOException {
    listedBy("null", "{}");
    Path named = write("prod/count.yaml", "{name: count, class: Count, jar: ../job.jar}");
    write("..2027_01_01/old.yaml", "{class: Count, jar: job.jar}");
    write("conf/application.yaml", "logging: {sql: debug}");
    write("conf/list.yaml", "- one");
    Files.createSymbolicLink(directory.resolve("conf/up"), directory);

    assertEquals(ExitCode.OK, apply("--prune", "--file=" + named.getParent()), said::toString);

    assertSaid("count: nothing to do");
  }

  @Test
  void aPoolThatIsStillStartingDelaysOnlyItsOwnJobs() throws IOException {
    api.record("GET /api/v1/jobs/name:ads", 404, "{\"code\":\"no-such-job\"}");
    file("ads", "jar: job.jar\npool: late");
    file("new", "jar: job.jar");
    String without = cluster(14, "REGISTERED");
    api.recordInTurn(
        CLUSTER,
        cluster(13, "REGISTERED"),
        without,
        without,
        without,
        without.replace("{\"state", "{\"pool\":\"late\",\"state"));

    assertEquals(ExitCode.OK, apply("--await-agents=1"), said::toString);

    assertSaid("the jobs need 14");
    assertSaid("new: submit waiting for an agent of the pool late ads: submit");
  }
}
