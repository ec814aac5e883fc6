package io.cairn.cli.state;

import static io.cairn.cli.state.StateCli.assertSays;
import static io.cairn.cli.state.StateCli.json;
import static io.cairn.cli.state.StateCli.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.agent.Directories;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search for a key, and the deletion of files that no cluster lists. */
final class FindCommandTest {
  @TempDir private Path directory;
  private final Accounts accounts = new Accounts();
  private StoredRun job;

  @BeforeEach
  void start() throws Exception {
    job = new StoredRun(directory, accounts, Map.of());
  }

  @AfterEach
  void stop() throws IOException {
    job.close();
  }

  private List<String> holders(String key, Object... more) throws IOException {
    List<String> found = new ArrayList<>();
    JsonNode answer = json("find", "test", "--key", key, "--root", job.root(), List.of(more));
    assertEquals("[]", answer.path("notSearched").toString());
    for (JsonNode one : answer.path("holders")) {
      String name = one.path("savepoint").asText() + one.path("checkpoint").asText();
      found.add(one.path("kind").asText() + " " + name + ": " + one.path("holds").asText());
    }
    return found;
  }

  /** Makes the state of both tasks too large to be copied into one file at the barrier. */
  private void fill() {
    for (int i = 0; i < 600; i++) {
      accounts.order("customer " + i, 1, "x".repeat(200));
    }
  }

  @Test
  void checkpointsImportsAndBackupsAreListedIfTheyHoldTheKey() throws Exception {
    accounts.order("other", 1, "tea");
    var unused = job.checkpoint();
    accounts.order("ada", 1, "milk");
    String second = job.checkpoint();
    run(0, "import", second, "--erase=other", "--name=kept");
    run(0, "import", second, "--erase=ada", "--name=clean");
    Path backup = directory.resolve("backup");
    Directories.copy(job.root().resolve("jobs/7/savepoints"), backup);

    assertEquals(
        List.of(
            "checkpoint 2: state",
            "imported savepoint kept2: state",
            "imported savepoint kept2: state"),
        holders("ada", "--also", backup));
    assertEquals(List.of(), holders("ad"));
    assertSays(
        run(0, "find", "7", "--key=ada", "--root", job.root()),
        "cairn checkpoint delete job-7 --all",
        "cairn checkpoint delete file://" + job.root() + "/jobs/7/savepoints/kept-2");
    assertSays(run(1, "find", "tset", "--key=ada", "--root", job.root()), "no job 'tset'");
    assertSays(run(2, "find", "test", "acounts", "--key=ada", "--root", job.root()), "'acounts'");
  }

  @Test
  void rowsThatTheJobHasDeletedAreFoundAndAnImportRemovesThem() throws Exception {
    fill();
    accounts.order("ada", 1, "tea");
    var unused = job.checkpoint();
    accounts.order("ada", 0, "");
    String second = job.checkpoint();
    assertSays(run(0, "get", second, "--key=ada"), "has no state");

    run(0, "import", second, "--erase=ada");

    assertEquals(List.of("checkpoint 2: deleted rows", "checkpoint 1: state"), holders("ada"));
  }

  @Test
  void aFileThatNoCheckpointListsIsFoundInItsSegment() throws Exception {
    accounts.order("ada", 1, "x".repeat(2_000));
    Path first = Path.of(job.checkpoint());
    accounts.order("ada", 0, "");
    var unused = job.checkpoint();
    Directories.delete(first);

    assertEquals(List.of("leftover files : deleted rows"), holders("ada"));

    Files.writeString(job.root().resolve("jobs/7/segments/3-1-a1-cut.seg"), "CRNSEG01 ada");
    assertSays(run(0, "find", "--key=ada", "--root", job.root()), "Not searched:", "12 B in");
  }

  @Test
  void onlyASavepointOrTheCheckpointsOfAJobAreDeletedByTheirDirectory() throws Exception {
    accounts.order("ada", 1, "x".repeat(2_000));
    accounts.order("bo", 1, "tea");
    String checkpoint = job.checkpoint();
    String imported = json("import", checkpoint, "--erase=bo").path("savepoint").asText();
    Path owner = Files.writeString(job.root().resolve("_owner"), "cluster-1");

    assertSays(StateCli.delete(1, imported), "belongs to the cluster cluster-1");
    Files.delete(owner);
    assertSays(StateCli.delete(1, checkpoint), "checkpoints share their files");
    assertSays(StateCli.delete(1, job.root()), "is not the directory of a savepoint");
    assertSays(StateCli.delete(2, job.root().resolve("jobs/7")), "--all");
    assertEquals(2, holders("ada").size());

    assertSays(StateCli.delete(0, job.root().resolve("jobs/7"), "--all"), "deleted all");
    assertEquals(List.of("imported savepoint imported1: state"), holders("ada"));
    assertTrue(Files.exists(Path.of(URI.create(imported))));
    assertSays(StateCli.delete(0, imported), "deleted " + imported);
    assertFalse(Files.exists(Path.of(URI.create(imported))));
  }
}
