package io.cairn.cli.state;

import static io.cairn.cli.state.StateCli.assertSays;
import static io.cairn.cli.state.StateCli.json;
import static io.cairn.cli.state.StateCli.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An import repairs, erases and seeds state, and the real tasks go on from its savepoint. */
@Tag("slow")
final class ImportCommandTest {
  @TempDir private Path directory;
  private final Accounts accounts = new Accounts();
  private StoredRun job;
  private String original;

  @BeforeEach
  void takeACheckpoint() throws Exception {
    job = new StoredRun(directory, accounts, Map.of());
    accounts.order("müller", 2.5, "milk");
    accounts.order("müller", 10, "a secret item");
    accounts.order("42", 1, "milk");
    original = job.checkpoint();
  }

  @AfterEach
  void stop() throws IOException {
    job.close();
  }

  /** Restores a savepoint, lets both customers order, and returns the output. */
  private List<String> outputFrom(JsonNode imported) throws Exception {
    job.restore(imported.path("savepoint").asText());
    accounts.totals.clear();
    job.job().advanceTo(60_000);
    accounts.order("müller", 1, "tea");
    accounts.order("42", 1, "tea");
    job.job().settle();
    return accounts.totals.stream().sorted().toList();
  }

  static Stream<Arguments> filesAsPeopleSaveThem() {
    String csv = "key,total.orders,total.amount\nmüller,7,99.5\n";
    return Stream.of(
        Arguments.of(csv, "UTF-8"),
        Arguments.of("\uFEFF" + csv.replace("\n", "\r\n"), "UTF-8"),
        Arguments.of("\uFEFF" + csv.replace(',', '\t'), "UTF-16LE"),
        Arguments.of("Total.Amount; KEY ;TOTAL.ORDERS;\r99,5;müller;7;\r;;;\r", "windows-1252"),
        Arguments.of("key,total\n\"müller\",\"{\"\"orders\"\":7,\"\"amount\"\":99.5}\"", "UTF-8"),
        Arguments.of(
            "\n{\"Key\":\"müller\",\"total\":{\"amount\":99.5,\"orders\":\"7\"}}", "UTF-8"));
  }

  @ParameterizedTest
  @MethodSource("filesAsPeopleSaveThem")
  void aValueIsRepairedAndAllElseIsKept(String content, String encoding) throws Exception {
    Path file =
        Files.writeString(directory.resolve("my fix.txt"), content, Charset.forName(encoding));
    List<String> named = encoding.startsWith("UTF") ? List.of() : List.of("--encoding", encoding);

    assertEquals(
        List.of("42 2 2.0", "müller 8 100.5", "remind 42", "remind müller"),
        outputFrom(json("import", original, "--from", file, named)));
  }

  @Test
  void anErasedKeyIsInNoFileOfTheNewSavepointAndTheOriginalIsUnchanged() throws Exception {
    String before = contentOf(job.root());
    String said = run(0, "import", original, "--erase", "müller", "--name", "clean");
    Path savepoint = job.root().resolve("jobs/7/savepoints/clean-1");

    assertSays(said, "still holds the old values", "cairn job restore file://" + savepoint);
    assertTrue(before.contains("a secret item"));
    assertFalse(contentOf(savepoint).contains("a secret item"));
    assertEquals(before + contentOf(savepoint), contentOf(job.root()));
    assertEquals(
        List.of("42 2 2.0", "müller 1 1.0", "remind 42"),
        outputFrom(json("import", original, "--erase", "müller")));
  }

  private static String contentOf(Path tree) throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(tree)) {
      Comparator<Path> savepointsLast =
          Comparator.comparing((Path file) -> file.toString().contains("savepoints"))
              .thenComparing(Comparator.naturalOrder());
      for (Path file : files.filter(Files::isRegularFile).sorted(savepointsLast).toList()) {
        all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return all.toString();
  }

  @Test
  void anImportIsFoundByItsNameAndIsNeverTakenForTheNewestCheckpoint() throws Exception {
    run(0, "import", original, "--erase=42");
    run(0, "import", original, "--erase=müller");
    String root = "--root=" + job.root();

    assertEquals("", json("get", "7", root).path("savepoint").asText());
    assertSays(run(0, "get", "7/imported", root, "--key=42"), "has no state");
    assertSays(run(0, "get", "7/imported-2", root, "--key=42"), "has this state");
    assertSays(run(2, "import", original, "--erase=42", "--name=imported"), "another --name");
  }

  @Test
  void aNewJobGetsItsFirstState() throws Exception {
    Path file = directory.resolve("first.parquet");
    String rows =
        "select 'müller' as key, {orders: 5, amount: 1.25} as total, {value: 'a'} as items";
    assertEquals(List.of(), StateCli.duckDb("copy (%s) to '%s'".formatted(rows, file)));
    Path target = directory.resolve("first");
    List<Object> command = List.of("import", target, "--new-job", job.jobFile(), "--from", file);

    assertEquals(List.of("42 1 1.0", "müller 6 2.25"), outputFrom(json(command)));
    assertSays(run(2, command), "is not empty");
  }

  static Stream<Arguments> mistakes() {
    String header = "key,total.orders,total.amount\n";
    return Stream.of(
        Arguments.of(header + "a,1,2\nb,x,2", "line 3, column total.orders: 'x' is not a whole"),
        Arguments.of(header + "a,,2", "line 2, column total.orders: it is empty; if the job's"),
        Arguments.of(header + "a,1,2\nb,1,2\na,3,4", "2 and 4 both set the same entry of total"),
        Arguments.of(header + "a,1", "line 2: it has 2 cells, but the header has 3"),
        Arguments.of(header + "\"a,1,2", "line 2: a quote in it is never closed"),
        Arguments.of(header + ",1,2", "line 2, column key: it is empty"),
        Arguments.of(header + "müller,1,2", "name its encoding with --encoding"),
        Arguments.of(header, "has no rows"),
        Arguments.of("key,total.sum\na,1", "the columns are total.orders, total.amount"),
        Arguments.of("key,total.orders\na,1", "column total.amount: it is missing"),
        Arguments.of("{\"key\":\"a\"}", "line 1: it has a value for none of the states"),
        Arguments.of("{\"key\":\"a\",\"total\":\"0x01\"}", "'0x01' is not a value of this type"),
        Arguments.of("{\"key\":\"a\",", "line 1: it is not JSON"),
        Arguments.of("[{\"key\":\"a\"}]", "one object on each line"),
        Arguments.of("PAR1 and no more", "Parquet"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void aBadFileGetsOneLineAndLeavesNoSavepoint(String content, String line) throws Exception {
    Path file = Files.writeString(directory.resolve("bad"), content, StandardCharsets.ISO_8859_1);
    String before = contentOf(job.root());
    String said = run(2, "import", original, "--from", file);

    assertSays(said, line);
    assertEquals(1, said.lines().count(), said);
    assertEquals(before, contentOf(job.root()));
  }

  @Test
  void erasingAKeyWithoutStateIsRefusedBecauseItIsProbablyMistyped() {
    assertSays(run(1, "import", original, "--erase=mueller"), "no state for the key mueller");
    assertSays(run(2, "import", original), "give --from FILE, or --erase KEY");
  }
}
