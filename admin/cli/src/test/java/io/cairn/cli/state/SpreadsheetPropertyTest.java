package io.cairn.cli.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A person changes one cell of some accounts, and a model of a spreadsheet saves the file. The
 * import makes exactly that change, or is refused. It may be refused only if the spreadsheet has
 * damaged a cell. The seeds are chosen as in {@link ExportImportPropertyTest}.
 */
final class SpreadsheetPropertyTest {
  private static final List<String> COLUMNS =
      List.of("key", "account.balance", "account.lastPayment", "account.rate", "account.memo");
  private static final int KEY = 0;
  private static final int MEMO = 4;
  private static final String LINE =
      "{\"key\":\"%s\",\"state_name\":\"account\",\"account\":{\"balance\":%s,\"lastPayment\":%s,"
          + "\"rate\":%s,\"memo\":\"%s\",\"address\":{\"town\":\"Jena\",\"zip\":\"07743\"},"
          + "\"tier\":null}}";
  private static final int ACCOUNTS = 30;
  private static final int FILES = 40;

  @TempDir private Path directory;

  static LongStream seeds() {
    return ExportImportPropertyTest.seeds();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void anImportMakesTheChangeThatWasMeantOrIsRefused(long seed) throws Exception {
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    List<List<String>> accounts = new ArrayList<>();
    for (int i = 0; i < ACCOUNTS; i++) {
      accounts.add(account(random, i));
    }
    String original = Bank.savepoint(directory, lines(accounts));
    int refused = 0;
    for (int i = 0; i < FILES; i++) {
      refused += isRefused(random, original, accounts) ? 1 : 0;
    }
    assertTrue(refused > 0 && refused < FILES, refused + " files were refused");
  }

  private boolean isRefused(Random random, String original, List<List<String>> accounts)
      throws Exception {
    List<List<String>> meant = new ArrayList<>(accounts);
    int edited = random.nextInt(ACCOUNTS);
    meant.set(edited, new ArrayList<>(accounts.get(edited)));
    meant.get(edited).set(MEMO, "repaired");
    List<Integer> columns = List.of(KEY, 1 + random.nextInt(3), MEMO);
    boolean german = random.nextBoolean();
    String separator = german ? ";" : ",";
    List<String> file = new ArrayList<>();
    file.add(String.join(separator, columns.stream().map(COLUMNS::get).toList()));
    boolean damaged = false;
    for (int row : List.of(edited, (edited + 1) % ACCOUNTS).subList(0, 1 + random.nextInt(2))) {
      List<String> cells = new ArrayList<>();
      for (int column : columns) {
        String cell = meant.get(row).get(column);
        String saved = random.nextInt(3) == 0 ? cell : saved(cell, random);
        boolean text = column == KEY || column == MEMO;
        damaged |=
            text
                ? !saved.equals(cell)
                : saved.contains("E+")
                    || new BigDecimal(saved).compareTo(new BigDecimal(cell)) != 0
                    || (german && saved.matches("\\d{1,3}\\.\\d{3}"));
        boolean keptAsText = text && saved.equals(cell);
        cells.add(german && !keptAsText ? saved.replace('.', ',') : saved);
      }
      file.add(String.join(separator, cells));
    }
    Path saved = Files.write(directory.resolve("saved.csv"), file);
    StateCli.Result result = StateCli.attempt("import", original, "--from", saved, "--output=json");
    if (result.exitCode() != 0) {
      assertTrue(damaged && result.exitCode() == 2, () -> file + ": " + result.output());
      return true;
    }
    JsonNode answer = StateCli.parse(result.output());
    assertEquals(
        lines(meant), Bank.entries(directory, answer.path("savepoint").asText()), file::toString);
    assertEquals(1, answer.at("/operators/0/changed").asInt());
    assertEquals(ACCOUNTS - 1, answer.at("/operators/0/unchanged").asInt());
    return false;
  }

  /** No two accounts have keys that look alike, and no number is short enough to be ambiguous. */
  private static List<String> account(Random random, int number) {
    List<String> keys =
        List.of(
            "a" + number,
            "00" + (100 + number),
            "jürgen" + number,
            Long.toString((100 + number) * 10_000_000_000_000_000L + random.nextLong(1L << 50)));
    List<String> memos = List.of("", "rent", "0815", "1.50");
    return List.of(
        keys.get(random.nextInt(keys.size())),
        BigDecimal.valueOf(random.nextLong(1L << (1 + random.nextInt(60))), 2).toString(),
        Long.toString(random.nextLong(1L << (1 + random.nextInt(62)))),
        Double.toString(random.nextBoolean() ? 1 + random.nextDouble() : random.nextInt(99) / 4.0),
        memos.get(random.nextInt(memos.size())));
  }

  private static List<String> lines(List<List<String>> accounts) {
    return accounts.stream().map(cells -> LINE.formatted(cells.toArray())).sorted().toList();
  }

  /** Returns a cell as one of several spreadsheets or cell formats saves it. */
  private static String saved(String cell, Random random) {
    if (!cell.matches("[\\d.]+")) {
      return Normalizer.normalize(cell, Normalizer.Form.NFD);
    }
    RoundingMode mode = random.nextBoolean() ? RoundingMode.DOWN : RoundingMode.HALF_UP;
    BigDecimal number = new BigDecimal(cell).round(new MathContext(15, mode));
    if (random.nextBoolean()) {
      if (number.precision() - number.scale() > 11) {
        return String.format(Locale.ROOT, "%.5E", number);
      }
      int wholeDigits = number.precision() - number.scale();
      number = number.round(new MathContext(Math.max(10, wholeDigits), RoundingMode.HALF_UP));
    }
    return number.stripTrailingZeros().toPlainString();
  }
}
