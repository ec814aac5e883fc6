package io.cairn.cli.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.cli.RecordedApi;
import io.cairn.cli.terminal.Screen;
import io.cairn.process.ExitCode;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class InspectCommandTest {
  private static final String ROOT =
      Path.of("src/test/resources/golden/savepoint-v1").toAbsolutePath().toString();

  private final StringWriter text = new StringWriter();
  private RecordedApi api;

  @BeforeEach
  void start() throws Exception {
    api = new RecordedApi().record("GET /api/v1/jobs/shop", 200, "{\"id\":1}");
  }

  @AfterEach
  void stop() {
    System.clearProperty("cairn.terminal");
    api.close();
  }

  private int inspect(String arguments) {
    text.getBuffer().setLength(0);
    Screen screen = new Screen(text, Boolean.getBoolean("cairn.terminal"), 80);
    String[] words =
        ("checkpoint inspect --coordinators " + api.address() + " " + arguments).split(" ");
    for (int i = 0; i < words.length; i++) {
      words[i] = words[i].replace("ROOT", ROOT);
    }
    return CairnMain.commandLine().setOut(screen).setErr(screen).execute(words);
  }

  private void assertShowsTheSavepoint(String arguments) {
    assertEquals(ExitCode.OK, inspect(arguments), text.toString());
    assertTrue(text.toString().contains("checkpoint 5, SAVEPOINT"), text.toString());
  }

  @Test
  void aJobsNumberAndTheRootNeedNoCluster() {
    assertShowsTheSavepoint("1 5 --root ROOT");
    assertShowsTheSavepoint("job-1 nightly --root ROOT");
    assertShowsTheSavepoint("1/nightly --root ROOT");
    assertShowsTheSavepoint("ROOT/jobs/1/savepoints/nightly-5");
    assertEquals(List.of(), api.asked());
  }

  @Test
  void theClusterTranslatesAJobsName() {
    assertShowsTheSavepoint("shop 5 --root ROOT");
    assertShowsTheSavepoint("shop/nightly --root ROOT");
  }

  @Test
  void theRootComesFromTheClusterOrElseIsAskedFor() {
    api.record("GET /api/v1/cluster", 200, "{\"blobStore\":\"" + Path.of(ROOT).toUri() + "\"}");
    assertShowsTheSavepoint("shop nightly");
    api.record("GET /api/v1/cluster", 200, "{}");
    assertEquals(ExitCode.USAGE, inspect("shop nightly"));
    assertTrue(text.toString().contains("give --root"), text.toString());
  }

  @Test
  void aJobAloneMeansItsNewestCheckpoint() {
    api.record("GET /api/v1/cluster", 200, "{\"blobStore\":\"" + Path.of(ROOT).toUri() + "\"}");
    assertShowsTheSavepoint("shop");
    assertShowsTheSavepoint("shop/nightly");
    assertShowsTheSavepoint("1 --root ROOT");
    assertShowsTheSavepoint("ROOT/jobs/1");
    assertEquals(ExitCode.FAILED, inspect("2 --root ROOT"));
    assertTrue(text.toString().contains("has no completed checkpoint"), text.toString());
  }

  @Test
  void aDirectoryThatOnlyHasTheJobsNameIsNotTakenForACheckpoint() {
    api.record("GET /api/v1/jobs/src", 200, "{\"id\":1}");
    assertShowsTheSavepoint("src --root ROOT");
  }

  @Test
  void anIdThatIsAPathIsRefused() {
    assertEquals(ExitCode.USAGE, inspect("1 a/b --root ROOT"));
    assertTrue(text.toString().contains("neither a checkpoint's id"), text.toString());
  }

  @Test
  void onATerminalTheLinesFitAndPathsStayWhole() {
    System.setProperty("cairn.terminal", "true");
    assertShowsTheSavepoint("1 5 --root ROOT --states");
    String shown = text.toString();
    assertTrue(shown.lines().allMatch(line -> line.length() <= 80), shown);
    assertTrue(shown.contains("segments/5-1-a1-c9f44a4d-75fe-486e-80e0-7a06156c3493.seg"), shown);
    assertTrue(shown.matches("(?s).*jars/[0-9a-f]{64}\\.jar.*"), shown);
  }
}
