package io.cairn.cli.state;

import static io.cairn.cli.state.StateCli.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Api;
import io.cairn.statereader.values.JsonText;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A job whose keyed state was exported and imported behaves like one that was only restarted. The
 * seed chooses the values, the type of the keys and the kinds of file. {@code
 * -Dcairn.state.seeds=N} tries N seeds, and {@code -Dcairn.seed=S} begins with the seed S.
 */
@Tag("slow")
final class ExportImportPropertyTest {
  /**
   * The operators in the order of their imports. The one with all types meets each kind of file.
   */
  private static final List<String> STEPS =
      List.of("kinds", "kinds", "kinds", "tumbling", "sliding", "session", "unique", "joined");

  private static final List<String> KINDS = List.of("parquet", "jsonl", "csv");
  private static final int HALF = 155;

  @TempDir private Path directory;

  static LongStream seeds() {
    long first = Long.getLong("cairn.seed", new Random().nextInt(1_000_000));
    return LongStream.range(first, first + Integer.getInteger("cairn.state.seeds", 1));
  }

  private interface Restart {
    void of(StoredRun run, String checkpoint) throws Exception;
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("full")
  void exportFollowedByImportGivesAJobThatBehavesTheSame(long seed) throws Exception {
    System.out.println("seed " + seed);
    List<String> imported =
        output(
            seed,
            (run, checkpoint) -> {
              String savepoint = checkpoint;
              for (int i = 0; i < STEPS.size(); i++) {
                String kind = KINDS.get(Math.floorMod(seed + i, KINDS.size()));
                List<Object> jar = (seed + i) % 2 == 0 ? List.of() : jar(run);
                savepoint = exportAndImport(savepoint, STEPS.get(i), kind, jar);
              }
              JsonNode differences = json("diff", checkpoint, savepoint).path("operators");
              assertEquals(Set.copyOf(STEPS).size(), differences.size());
              differences.forEach(one -> assertEquals("[]", one.path("keys").toString()));
              run.restore(savepoint);
            });

    assertEquals(output(seed, (run, checkpoint) -> run.job().fail()), imported);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("full")
  void aFileWithOneFieldOfEachRecordSetsOnlyThatField(long seed) throws Exception {
    System.out.println("seed " + seed);
    var unused = output(seed, (run, checkpoint) -> setFields(checkpoint, new Random(seed)));
  }

  /** Gives each record a field of another record, or a field within such a field. */
  private void setFields(String checkpoint, Random random) throws IOException {
    List<JsonNode> rows = exported(checkpoint);
    List<JsonNode> records = rows.stream().filter(row -> row.path("record").has("truth")).toList();
    List<String> lines = new ArrayList<>();
    for (JsonNode row : records) {
      ObjectNode line = JsonNodeFactory.instance.objectNode().set("key", row.get("key"));
      ObjectNode given = line.putObject("record");
      ObjectNode expected = (ObjectNode) row.get("record");
      JsonNode donor = records.get(random.nextInt(records.size())).get("record");
      List<String> names = new ArrayList<>();
      donor.properties().stream()
          .filter(field -> !field.getValue().isNull() && !field.getKey().equals("letter"))
          .forEach(field -> names.add(field.getKey()));
      String name = names.get(random.nextInt(names.size()));
      if (random.nextInt(4) == 0 && donor.hasNonNull("place") && expected.hasNonNull("place")) {
        given = given.putObject("place");
        expected = (ObjectNode) expected.get("place");
        donor = donor.get("place");
        name = "town";
      }
      given.set(name, donor.get(name));
      expected.set(name, donor.get(name).deepCopy());
      lines.add(line.toString());
    }
    Path file = Files.write(directory.resolve("fields.jsonl"), lines);
    JsonNode answer = json("import", checkpoint, "kinds", "--from", file, "--as-written");
    assertTrue(answer.at("/operators/0/changed").asInt() > 0);
    assertEquals(rows.toString(), exported(answer.path("savepoint").asText()).toString());
  }

  private List<JsonNode> exported(String checkpoint) throws IOException {
    Path file = directory.resolve("all.jsonl");
    Files.deleteIfExists(file);
    var unused = json("export", checkpoint, "kinds", "--to", file);
    return Files.readAllLines(file).stream()
        .<JsonNode>map(line -> ((ObjectNode) JsonText.parse(line)).without("raw_bytes"))
        .toList();
  }

  private static List<Object> jar(StoredRun run) throws URISyntaxException {
    return List.of("--jar", run.jar(), "--library", StoredRun.locationOf(Api.class));
  }

  private String exportAndImport(String from, String operator, String kind, List<Object> jar)
      throws IOException {
    Path file = directory.resolve(operator + "." + kind);
    long rows = json("export", from, operator, "--to", file, jar).path("rows").asLong();
    JsonNode answer = json("import", from, operator, "--from", file, "--replace", jar);
    assertTrue(rows > 0, operator);
    assertEquals(rows, answer.at("/operators/0/importedEntries").asLong());
    assertEquals(0, answer.at("/operators/0/keptRows").asLong());
    assertEquals("[]", answer.at("/operators/0/keys").toString());
    return answer.path("savepoint").asText();
  }

  @Test
  @Tag("full")
  void aStateThatIsLostInTheFileChangesTheOutput() throws Exception {
    List<String> imported =
        output(
            1,
            (run, checkpoint) -> {
              Path file = directory.resolve("kinds.jsonl");
              var unused = json("export", checkpoint, "kinds", "--to", file);
              List<String> lines = new ArrayList<>(Files.readAllLines(file));
              assertTrue(lines.removeIf(line -> line.contains("\"state_name\":\"record-list\"")));
              Files.write(file, lines);
              JsonNode answer = json("import", checkpoint, "kinds", "--from", file, "--replace");
              run.restore(answer.path("savepoint").asText());
            });

    assertNotEquals(output(1, (run, checkpoint) -> run.job().fail()), imported);
  }

  @Test
  void duckDbReadsEveryTypeAndWritesItBackUnchanged() throws Exception {
    var unused =
        output(
            2,
            (run, checkpoint) -> {
              Path file = directory.resolve("kinds.parquet");
              Path again = directory.resolve("again.parquet");
              long rows = json("export", checkpoint, "kinds", "--to", file).path("rows").asLong();
              String copy =
                  "copy (from '%s' order by hash(raw_bytes, state_name)) to '%s' (codec zstd)";
              assertEquals(List.of(), StateCli.duckDb(copy.formatted(file, again)));
              JsonNode answer = json("import", checkpoint, "kinds", "--from", again);
              assertEquals(rows, answer.at("/operators/0/importedEntries").asLong());
              JsonNode diff = json("diff", checkpoint, answer.path("savepoint").asText(), "kinds");
              assertEquals("[]", diff.at("/operators/0/keys").toString());
            });
  }

  @Test
  void aKeyIsShownWithItsWindowsAndTimersAndWithWhatItsOwnSerializerWrote() throws Exception {
    var unused =
        output(
            1,
            (run, checkpoint) -> {
              JsonNode windows = json("get", checkpoint, "tumbling", "--key", 4).at("/operators/0");
              assertEquals(
                  "{\"count\":1,\"sum\":1.54,\"max\":\"n154\"}",
                  windows.at("/windows/0/value").toString());
              assertEquals("2023-11-14T22:13:42Z", windows.at("/windows/0/end").asText());
              assertEquals("event", windows.at("/timers/0/time").asText());
              JsonNode panes = json("get", checkpoint, "sliding", "--key", 4, "--limit", 100);
              assertEquals(HALF / 5, panes.at("/operators/0/windows").size());
              assertEquals(154, panes.at("/operators/0/windows/30/value").asInt());
              String key =
                  json("top", checkpoint, "kinds").at("/operators/0/largestKeys/0/key").asText();
              List<Object> get = List.of("get", checkpoint, "kinds", "--key=" + key);
              StateCli.assertSays(StateCli.run(0, get), "\"0x0003455552", "get --jar' decodes it");
              String decoded = StateCli.run(0, get, jar(run));
              StateCli.assertSays(decoded, "-ttl has a TTL of 12 s", "\"written\":\"2023-11-14T");
              assertFalse(decoded.contains("\"span\"") || decoded.contains("-292275055"), decoded);
              StateCli.assertSays(decoded, "{\"currency\":\"EUR\",\"cents\":");
              assertFalse(decoded.contains("0x0003455552"), decoded);
            });
  }

  /** Runs the job, restarts it halfway, and returns its output since then in sorted order. */
  private List<String> output(long seed, Restart restart) throws Exception {
    EveryStateJob code = new EveryStateJob();
    Path own = Files.createTempDirectory(directory, "run");
    try (StoredRun run = new StoredRun(own, code, Map.of("seed", Long.toString(seed)))) {
      code.available.set(HALF);
      restart.of(run, run.checkpoint());
      code.output.clear();
      code.available.set(2 * HALF);
      run.job().settle();
      run.job().advanceTo(EveryStateJob.BEGIN_MILLIS + Duration.ofHours(1).toMillis());
      run.job().end();
    }
    assertTrue(code.output.size() > HALF);
    return code.output.stream().sorted().toList();
  }
}
