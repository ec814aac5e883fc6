package io.cairn.cli.state;

import static io.cairn.cli.state.StateCli.assertSays;
import static io.cairn.cli.state.StateCli.json;
import static io.cairn.cli.state.StateCli.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An import changes what the author of its file has changed, and nothing else. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // makeTheSavepoint sets the fields before any test
@Tag("slow")
final class SpreadsheetImportTest {
  private static final String ACCOUNT =
      "{'key':'%s','account':{'balance':%s,'lastPayment':%d,'rate':0.30000000000000004,"
          + "'memo':'%s','address':{'town':'Jena','zip':'07743'},'tier':%s}}";
  private static final String CARD = "{'key':'4711','%s':{%s,'value':{'limit':%d,'holder':'Ada'}}}";
  private static final String LONG_KEY = "1234567890123456789";

  private Path directory;
  private String original;
  private List<String> before;

  @BeforeAll
  void makeTheSavepoint(@TempDir Path temporary) throws Exception {
    directory = temporary;
    Stream<String> lines =
        Stream.of(
            ACCOUNT.formatted("4711", "39074.40", 9007199254740997600L, "rent", "'gold'"),
            ACCOUNT.formatted("0042", "7348", 1, "", "''"),
            ACCOUNT.formatted("42", "1.50", 2, "x", "null"),
            ACCOUNT.formatted("007", "1.50", 2, "x", "null"),
            ACCOUNT.formatted(LONG_KEY, "10.00", 3, "x", "null"),
            ACCOUNT.formatted("müller", "10.00", 4, "x", "null"),
            CARD.formatted("cards", "'key':'0815'", 100),
            CARD.formatted("cards", "'key':'visa'", 200),
            CARD.formatted("history", "'index':0", 300),
            CARD.formatted("history", "'index':1", 400),
            CARD.formatted("history", "'index':2", 500));
    original = Bank.savepoint(directory, lines.map(line -> line.replace('\'', '"')).toList());
    before = Bank.entries(directory, original);
  }

  private Path file(String content) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "edited", ".txt"), content);
  }

  static Stream<Arguments> damagedFiles() {
    String payment = "key,account.lastPayment\n";
    String balance = "key,account.balance\n";
    String semicolons = "key;account.balance\n";
    return Stream.of(
        Arguments.of(payment + "4711,9.0072E+18", "'9.0072E+18' is a number in scientific"),
        Arguments.of("key;account.lastPayment\n4711;9,0072E+18", "scientific notation"),
        Arguments.of(payment + "4711,9007199254740990000", "number 9007199254740997600, but"),
        Arguments.of(payment + "4711,9007199254741000000", "but rounded"),
        Arguments.of(payment + "4711,7.000", "'7.000' is ambiguous"),
        Arguments.of(balance + "4711,1.23457E+11", "scientific notation"),
        Arguments.of("key,account.rate\n4711,1.23457E+11", "scientific notation"),
        Arguments.of("key,account.rate\n4711,0.3", "stored number 0.30000000000000004"),
        Arguments.of("key,account.memo\n4711,1.23457E+18", "scientific notation"),
        Arguments.of("key,account.address.zip\n4711,7743", "account.address.zip: \"7743\" is only"),
        Arguments.of(balance + "1.23457E+18,1", "column key: '1.23457E+18' is a number in"),
        Arguments.of(balance + "1234567890123450000,1", "the stored key \"" + LONG_KEY),
        Arguments.of(balance + "4711,2\n1234567890123460000,1", "line 3, column key"),
        Arguments.of(balance + "42,1", "\"42\" may be the stored key \"0042\""),
        Arguments.of(balance + "\"7\",1", "may be the stored key \"007\""),
        Arguments.of("key,cards.key,cards.value.limit,cards.value.holder\n7,a,1,b", "key \"007\""),
        Arguments.of(
            "key,cards.key,cards.value.limit,cards.value.holder\n4711,815,1,b",
            "column cards.key: \"815\" may be the stored key \"0815\""),
        Arguments.of(
            "key,history.value.limit,history.value.holder\nmu\u0308ller,1,b",
            "\"mu\\u0308ller\" may be the stored key \"m\\u00fcller\""),
        Arguments.of(semicolons + "4711;7.348", "'7.348' is ambiguous"),
        Arguments.of(semicolons + "4711;7,348", "may also mean 7348"),
        Arguments.of(semicolons + "4711;1.234,56", "add --decimal-mark comma"),
        Arguments.of(balance + "4711,\"1,234.56\"", "add --decimal-mark point"),
        Arguments.of(balance + "0042,7.348", "'7.348' is ambiguous"),
        Arguments.of("key\taccount.balance\n4711\t7.348", "line 2, column account.balance: '7.3"),
        Arguments.of(balance + "4711,", "column account.balance: it is empty"),
        Arguments.of(balance + "new,1", "column account.lastPayment: it is missing, and there"),
        Arguments.of("{\"key\":\"4711\",\"account\":{\"lastPayment\":9.0072e+18}}", "scientific"),
        Arguments.of(
            "{\"key\":\"4711\",\"account\":{\"lastPayment\":9007199254740997000}}", "rounded"));
  }

  @ParameterizedTest
  @MethodSource("damagedFiles")
  void aDamagedFileIsRefusedInOneLine(String content, String line) throws IOException {
    String said = run(2, "import", original, "--from", file(content), "--name=damaged");

    assertSays(said, line);
    assertEquals(1, said.lines().count(), said);
    assertFalse(Files.exists(directory.resolve("store/damaged-1")));
  }

  @Test
  void aLongThatParquetHoldsAsADoubleIsRefused() throws Exception {
    Path file = directory.resolve("doubles.parquet");
    String rows = "select '4711' as key, {lastPayment: 9007199254740997600::double} as account";
    assertEquals(List.of(), StateCli.duckDb("copy (%s) to '%s'".formatted(rows, file)));

    assertSays(run(2, "import", original, "--from", file), "row 1, column account.lastPayment");
  }

  /** Each case has a file, its options, the key that changes, and a text before and after. */
  static Stream<Arguments> edits() {
    String balance = "key,account.balance\n";
    String semicolons = "key;account.balance\n";
    return Stream.of(
        Arguments.of(balance + "4711,7.348", "", "4711", "39074.40", "7.348"),
        Arguments.of(balance + "4711,1.085E-9", "", "4711", "39074.40", "1.085E-9"),
        Arguments.of(semicolons + "4711;7348,26", "", "4711", "39074.40", "7348.26"),
        Arguments.of(semicolons + "4711;7.348", "--decimal-mark=comma", "4711", "39074.40", "7348"),
        Arguments.of(
            semicolons + "4711;7.348", "--decimal-mark=point", "4711", "39074.40", "7.348"),
        Arguments.of(
            "key\taccount.balance\n4711\t7.348\n007\t1.50", "", "4711", "39074.40", "7.348"),
        Arguments.of(balance + "\"42\",9", "", "\"42", "1.50", "9"),
        Arguments.of(balance + "42,9\n0042,7348", "", "\"42", "1.50", "9"),
        Arguments.of(balance + "42,9", "--as-written", "\"42", "1.50", "9"),
        Arguments.of(balance + "4711,39074.4", "--as-written", "4711", "39074.40", "39074.4"),
        Arguments.of("key,account.address.town\n4711,Gera", "", "4711", "Jena", "Gera"),
        Arguments.of("key,account.memo\n4711,", "", "4711", "rent", ""),
        Arguments.of("key,account.tier\n4711,", "", "4711", "\"gold\"", "null"),
        Arguments.of(
            "{\"key\":\"4711\",\"account\":{\"address\":{\"zip\":\"1\"}}}",
            "",
            "4711",
            "07743",
            "1"),
        Arguments.of("key,cards.key,cards.value.limit\n4711,visa,201", "", "visa", "200", "201"),
        Arguments.of("key,history.index,history.value.limit\n4711,1,7", "", "history", "400", "7"));
  }

  @ParameterizedTest
  @MethodSource("edits")
  void oneFieldIsSetAndAllElseIsKept(
      String content, String option, String key, String old, String now) throws IOException {
    List<String> options = option.isEmpty() ? List.of() : List.of(option);

    JsonNode answer = json("import", original, "--from", file(content), options);

    List<String> expected = new ArrayList<>(before);
    expected.replaceAll(line -> line.contains(key + "\"") ? replaceValue(line, old, now) : line);
    assertEquals(
        expected.stream().sorted().toList(),
        Bank.entries(directory, answer.path("savepoint").asText()));
    assertEquals(1, answer.at("/operators/0/changed").asInt());
  }

  private static String replaceValue(String line, String old, String now) {
    return line.replace(":" + old, ":" + now).replace(":\"" + old + "\"", ":\"" + now + "\"");
  }

  @Test
  void droppedZerosAndQuotesChangeNothing() throws IOException {
    Path saved =
        file(
            "key,account.balance,account.memo,account.tier\n4711,39074.4,rent,gold\n0042,7348,,\n");

    assertSays(run(0, "import", original, "--from", saved), "0 keys added, 0 changed, 0 removed");
  }

  @Test
  void theSummaryCountsKeysAndShowsExamplesButNoErasedValue() throws IOException {
    Path file =
        file(
            "{\"key\":\"4711\",\"account\":{\"address\":{\"town\":\"Gera\"}}}\n"
                + "{\"key\":\"new\",\"history\":{\"value\":{\"limit\":1,\"holder\":\"Bo\"}}}");

    String said = run(0, "import", original, "--from", file, "--erase", "müller");

    assertSays(said, "accounts: 1 key added, 1 changed, 1 removed, 4 unchanged");
    assertSays(said, "\"new\"", "account.address.town", "\"Jena\"", "\"Gera\"", "\"müller\"");
    assertFalse(said.contains("10.00"), said);
    assertSays(
        run(2, "import", original, "--from", file, "--no-new-keys"),
        "would add 1 key to accounts, such as \"new\"");
  }

  @Test
  void atATerminalANewKeyNeedsConsent() throws IOException {
    List<Object> adds =
        List.of(
            "import",
            original,
            "--from",
            file("key,history.value.limit,history.value.holder\nnew,1,Bo"));
    List<Object> changes = List.of("import", original, "--from", file("key,account.memo\n007,y"));

    assertSays(atTerminal("n", 1, adds, "--name=asked"), "1 key added", "Add 1 key to accounts?");
    assertFalse(Files.exists(directory.resolve("store/asked-1")));
    assertSays(atTerminal("y", 0, adds, "--name=asked"), "wrote the savepoint");
    assertFalse(atTerminal("n", 0, adds, "--yes").contains("[y/N]"));
    assertFalse(atTerminal("n", 0, changes).contains("[y/N]"));
  }

  private static String atTerminal(String answer, int exitCode, Object... words) {
    InputStream in = System.in;
    System.setIn(new ByteArrayInputStream((answer + "\n").getBytes(StandardCharsets.UTF_8)));
    System.setProperty("cairn.interactive", "true");
    try {
      return run(exitCode, words);
    } finally {
      System.clearProperty("cairn.interactive");
      System.setIn(in);
    }
  }
}
