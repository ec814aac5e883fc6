package io.cairn.cli.state;

import static io.cairn.cli.state.StateCli.assertSays;
import static io.cairn.cli.state.StateCli.duckDb;
import static io.cairn.cli.state.StateCli.json;
import static io.cairn.cli.state.StateCli.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.agent.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands get, top, diff and export, on checkpoints that the real tasks have taken. */
@Tag("slow")
final class ReadingCommandsTest {
  private static final String HOSTILE = "=cmd|'/c calc'!A1\u001b[2J\n<b>";

  @TempDir private Path directory;
  private final Accounts accounts = new Accounts();
  private StoredRun job;
  private String first;

  @BeforeEach
  void takeACheckpoint() throws Exception {
    job = new StoredRun(directory, accounts, Map.of());
    accounts.order("4711", 2.5, "milk");
    accounts.order("4711", 10, "tea");
    accounts.order("42", 1, "salt");
    accounts.order(HOSTILE, 3, HOSTILE);
    first = job.checkpoint();
  }

  @AfterEach
  void stop() throws IOException {
    job.close();
  }

  @Test
  void getShowsEveryStateAndTimerOfAKey() throws Exception {
    String shown = run(0, "get", first, "accounts", "--key", "4711");
    JsonNode found = json("get", job.root().resolve("jobs/7"), "--key=4711").at("/operators/0");

    assertSays(shown, "checkpoint 1 of test", "{\"orders\":2,\"amount\":12.5}", "reminder");
    assertEquals("[\"milk\",\"tea\"]", found.at("/states/0/value").toString());
    assertEquals("1970-01-01T00:01:00Z", found.at("/timers/0/at").asText());
    assertSays(run(0, "get", first, "--key", "4712"), "accounts has no state for the key \"4712\"");
  }

  @Test
  void aMistakeGetsOneLineThatSaysWhatThereIs() {
    assertEquals(
        "the job has no operator 'acounts'; it has orders, accounts, totals\n",
        run(2, "get", first, "acounts", "--key", "1"));
    assertSays(run(2, "get", first, "orders", "--key", "1"), "orders has no keyed state");
    assertSays(run(2, "export", first, "--to", "state.xlsx"), ".parquet, .jsonl or .csv");
    assertSays(
        run(2, "export", first, "--to", directory + "/a.csv", "--state=sum"), "items, total");
    assertSays(run(2, "top", first, "--limit=0"), "--limit must be from 1 to");
    assertSays(run(2, "top", first, "--jar=none.jar"), "there is no jar none.jar");
  }

  @Test
  void getFetchesOnlyASmallPartOfALargeState() throws Exception {
    Random random = new Random(1);
    byte[] noise = new byte[1_000];
    for (int i = 0; i < 20_000; i++) {
      random.nextBytes(noise);
      accounts.order("customer " + i, 1, Base64.getEncoder().encodeToString(noise));
    }
    JsonNode found = json("get", job.checkpoint(), "--key", "customer 777").at("/operators/0");

    assertTrue(found.path("found").asBoolean());
    assertTrue(found.path("stateBytes").asLong() > 20_000_000, found.path("stateBytes")::toString);
    assertTrue(
        10 * found.path("fetchedBytes").asLong() < found.path("stateBytes").asLong(),
        found.path("fetchedBytes")::toString);
  }

  @Test
  void topShowsTheStoredSizeOfAStateThatIsTooSmallForFilesOfItsOwn() throws IOException {
    JsonNode largest = json("top", first, "accounts").at("/operators/0/states/0");

    assertTrue(largest.path("bytes").asLong() > 0);
    assertEquals(largest.path("bytes"), largest.path("storedBytes"));
  }

  @Test
  void topNamesTheLargestKeyEvenIfItsListIsTooLargeToRead() throws Exception {
    String item = "x".repeat(500_000);
    for (int i = 0; i < 210; i++) {
      accounts.order("whale", 1, item);
    }
    String checkpoint = job.checkpoint();
    JsonNode top = json("top", checkpoint).at("/operators/0");

    assertEquals("whale", top.at("/largestKeys/0/key").asText());
    assertEquals("items", top.at("/largestKeys/0/largestState").asText());
    assertEquals(210 * 500_000.0, top.at("/largestKeys/0/bytes").asDouble(), 5_000);
    assertEquals(4, top.path("keys").asInt());
    assertEquals(128, top.at("/keyGroupSkew/ratio").asDouble(), 0.1);
    assertSays(run(0, "get", checkpoint, "--key=whale"), "items is too large to show", "210");
  }

  @Test
  void diffCountsAndShowsTheKeysThatWereAddedChangedAndRemoved() throws Exception {
    accounts.order("4711", 1, "jam");
    accounts.order("42", 0, "");
    accounts.order("7", 1, "milk");
    accounts.order("8", 1, "oil");
    String second = job.checkpoint();

    assertSays(
        run(0, "diff", first, second),
        "accounts: 2 keys added, 1 changed, 1 removed, 1 unchanged",
        "{\"orders\":2,\"amount\":12.5}",
        "{\"orders\":3,\"amount\":13.5}");
    JsonNode back = json("diff", second, first, "--limit=1").at("/operators/0");
    assertEquals(2, back.path("removed").asInt());
    assertEquals(List.of("added", "changed", "removed"), back.findValuesAsText("change"));
    assertEquals("42", back.at("/keys/0/key").asText());
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "jsonl", "csv"})
  void duckDbQueriesAnExport(String kind) throws Exception {
    Path file = directory.resolve("state." + kind);
    String amount = kind.equals("csv") ? "\"total.amount\"" : "total.amount";

    assertSays(run(0, "export", first, "--to", file), "wrote 9 rows of accounts");
    assertEquals(
        List.of("4711 12.5"),
        duckDb("select key, %s from '%s' where %1$s > 5".formatted(amount, file)));
    assertSays(run(2, "export", first, "--to", file), "--overwrite");
    assertSays(run(0, "export", first, "--to", file, "--overwrite", "--key=42"), "wrote 2 rows");
  }

  @Test
  void keysAndValuesStayTextInATerminalAndInASpreadsheet() throws Exception {
    Path file = directory.resolve("state.csv");
    String shown =
        run(0, "get", first, "--key", HOSTILE)
            + run(0, "top", first)
            + run(0, "export", first, "--to", file);

    assertSays(shown, "calc'!A1\\u001B[2J\\n<b>");
    assertFalse(shown.contains("\u001b"), shown);
    assertSays(Files.readString(file), "\"'=cmd|");
    assertFalse(Files.readString(file).contains("\"=cmd"));
  }

  @Test
  void aFailedExportLeavesNoFile() throws Exception {
    for (int i = 0; i < 2_000; i++) {
      accounts.order("customer " + i, 1, "item " + i);
    }
    String checkpoint = job.checkpoint();
    Directories.delete(job.root().resolve("jobs/7/segments"));
    Path out = Files.createDirectory(directory.resolve("out"));

    assertSays(run(1, "export", checkpoint, "--to", out.resolve("a.csv")), "segments/", "missing");
    try (var files = Files.list(out)) {
      assertEquals(List.of(), files.toList());
    }
  }
}
