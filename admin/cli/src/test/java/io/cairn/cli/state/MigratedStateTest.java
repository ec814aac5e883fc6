package io.cairn.cli.state;

import static io.cairn.cli.state.StateCli.assertSays;
import static io.cairn.cli.state.StateCli.json;
import static io.cairn.cli.state.StateCli.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands show a state in its present schema while most values still have an older one. */
class MigratedStateTest {
  @TempDir private Path directory;

  private StoredRun start(int version) throws Exception {
    return new StoredRun(
        directory.resolve("v" + version), new Balances(), Map.of("version", "" + version));
  }

  private String first() throws Exception {
    try (StoredRun job = start(1)) {
      return json("import", job.checkpoint(), "--erase", "0").path("savepoint").asText();
    }
  }

  private static String account(Object checkpoint, int key) throws Exception {
    return json("get", checkpoint, "--key", key).at("/operators/0/states/0/value").toString();
  }

  @Test
  void aConvertedValueIsShownExportedComparedAndImported() throws Exception {
    String before = first();
    try (StoredRun job = start(2)) {
      job.restore(before);
      String after = job.checkpoint();
      Path file = directory.resolve("all.csv");
      run(0, "export", after, "--to", file);
      List<String> lines = Files.readString(file).replace("\"", "").lines().toList();
      assertEquals(
          Balances.KEYS - 1,
          lines.stream().filter(l -> l.matches("(\\d+),account,basic,\\1,")).count(),
          lines.get(1));
      assertEquals("{\"tier\":\"basic\",\"balance\":42}", account(after, 42));
      JsonNode diff = json("diff", before, after).at("/operators/0");
      assertEquals(Balances.KEYS - 1, diff.path("unchanged").asInt(), diff::toString);

      Files.writeString(file, "key,account.tier,account.balance\n42,gold,7\n");
      String repaired = json("import", after, "--from", file).path("savepoint").asText();
      job.restore(repaired);
      String last = job.checkpoint();
      assertEquals("{\"tier\":\"gold\",\"balance\":7}", account(last, 42));
      assertEquals(1, json("diff", after, last).at("/operators/0/changed").asInt());
    }
  }

  @Test
  void aValueThatNeedsTheJobsFunctionNeedsTheJar() throws Exception {
    String before = first();
    try (StoredRun job = start(3)) {
      job.restore(before);
      String after = job.checkpoint();
      Path file = directory.resolve("all.csv");
      assertSays(run(2, "export", after, "--to", file), "migratedFrom First", "--jar");
      run(0, "export", after, "--to", file, "--overwrite", "--jar", job.jar());
      List<String> lines = Files.readString(file).replace("\"", "").lines().toList();
      assertEquals(
          Balances.KEYS - 1,
          lines.stream().filter(l -> l.matches("(\\d+),account,was \\1,")).count(),
          lines.get(1));
    }
  }
}
