package io.cairn.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.FileFormat;
import io.cairn.formats.AnyRecordTest.Any;
import io.cairn.formats.csv.Excel;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values are read and written as a setting says, whatever the format; else a message names it. */
@Tag("slow")
class SpellingTest {
  private static final int ROUNDS = 20;
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final Spelling GERMAN =
      Spelling.standard()
          .decimalComma()
          .days("dd.MM.yyyy")
          .clock("HH.mm.ss.SSSSSS")
          .booleans("ja", "nein")
          .zone(BERLIN);

  static List<Csv<Any>> tables() {
    Csv<Any> csv = Csv.of(Any.class);
    return List.of(
        csv.postgresql(),
        csv.mysql(),
        csv.mysql().withoutQuotes().separator('\t'),
        csv.pandas(),
        csv.backslashes().separator('|'),
        csv.withoutHeader().spelling(Spelling.standard().nulls("")),
        csv.spelling(GERMAN),
        csv.spelling(Spelling.standard().zone(BERLIN)).excel(Locale.GERMANY),
        csv.excel(Locale.US),
        csv.excel(new Locale("fr", "CH")));
  }

  @ParameterizedTest
  @MethodSource("tables")
  void anyRecordComesBackHoweverTablesAreWritten(Csv<Any> table) throws Exception {
    assertComeBack(table);
  }

  @ParameterizedTest
  @EnumSource(names = {"JSON_LINES", "AVRO", "PARQUET"})
  void theSameHoldsForTextsInOtherFormats(AnyRecordTest.Kind kind) throws Exception {
    assertComeBack(
        switch (kind) {
          case JSON_LINES -> JsonLines.of(Any.class).spelling(GERMAN);
          case AVRO -> Avro.of(Any.class).spelling(GERMAN);
          default -> Parquet.of(Any.class).spelling(GERMAN);
        });
  }

  private static void assertComeBack(FileFormat<Any> format) throws Exception {
    for (long seed = 1; seed <= ROUNDS; seed++) {
      List<Any> rows = AnyRecordTest.rows(seed);
      List<Any> read = MemoryFiles.read(format, MemoryFiles.of(MemoryFiles.written(format, rows)));
      assertEquals(rows.size(), read.size(), "seed " + seed);
      for (int i = 0; i < rows.size(); i++) {
        assertEquals(rows.get(i), read.get(i), "seed " + seed);
      }
    }
  }

  record Day(LocalDate value) {}

  record Amount(BigDecimal value) {}

  record Truth(Boolean value) {}

  record Time(LocalTime value) {}

  record Moment(Instant value) {}

  record Note(String value, Integer number) {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        "03/04/2024: is it 2024-04-03 or 2024-03-04?"
            + " Use Spelling.days(\"dd/MM/yyyy\") or days(\"MM/dd/yyyy\")",
        "31/12/24, not a day like 2001-01-31; use Spelling.days(\"dd/MM/yy\")",
        "12/31/2024, not a day like 2001-01-31; use Spelling.days(\"MM/dd/yyyy\")",
        "1.12.2024, not a day like 2001-01-31; use Spelling.days(\"d.MM.yyyy\")",
        "2024/12/31, not a day like 2001-01-31; use Spelling.days(\"yyyy/MM/dd\")",
        "2024-02-30, not a day like 2001-01-31",
        "0/0/2024, not a day like 2001-01-31",
        "NA, not a day like 2001-01-31; if that marks a missing value, use Spelling.nulls(\"NA\")",
      })
  void aDayThatIsWrittenOtherwiseIsRefusedWithTheSettingForIt(String expected) {
    int end = expected.startsWith("NA") ? 2 : expected.replace(", not", ": not").indexOf(": ");
    String day = expected.substring(0, end);
    assertEquals("value is '" + day + "'" + expected.substring(end), refusal(Day.class, day));
  }

  @Test
  void whatCouldMeanTwoNumbersIsRefusedWithBoth() throws Exception {
    assertEquals(
        "value is '1,234': is it 1234 or 1.234? Use Spelling.thousandsComma() or decimalComma()",
        refusal(Amount.class, "\"1,234\""));
    Spelling comma = Spelling.standard().decimalComma();
    for (String text : List.of("1.234,50", "1 234,50", "1234,50", "1\u202F234,50")) {
      assertEquals(new BigDecimal("1234.50"), one(Amount.class, comma, text).value);
    }
    for (String text : List.of("1'234.50", "1’234.50", "1,234.50", "1 234.50")) {
      assertEquals(new BigDecimal("1234.50"), one(Amount.class, Spelling.standard(), text).value);
    }
  }

  @Test
  void booleansClocksAndTimesAreAsTheirSettingSays() throws Exception {
    assertEquals(
        "value is 'WAHR', not true or false; other words can be set with Spelling.booleans()",
        refusal(Truth.class, "WAHR"));
    assertEquals(
        true, one(Truth.class, Spelling.standard().booleans("WAHR", "FALSCH"), "Wahr").value);
    Spelling american =
        Spelling.standard().clock("h:mm a").times("MM/dd/yyyy hh:mm a").zone(BERLIN);
    assertEquals(LocalTime.of(13, 5), one(Time.class, american, "1:05 PM").value);
    assertEquals(
        Instant.parse("2024-12-31T12:05:00Z"),
        one(Moment.class, american, "12/31/2024 01:05 PM").value);
    assertEquals(
        Instant.parse("2024-12-31T15:05:00Z"),
        one(Moment.class, american, "12/31/2024 01:05 PM -02").value);
    String twice = "10/27/2024 02:30 AM";
    assertEquals(
        "value is 2024-10-27T02:30, which occurs twice in Europe/Berlin",
        assertThrows(BrokenRecordException.class, () -> one(Moment.class, american, twice))
            .getMessage());
  }

  @Test
  void aDayEndsAt24() throws Exception {
    Instant midnight = Instant.parse("2025-01-01T00:00:00Z");
    for (String end : List.of("2024-12-31T24:00Z", "2024-12-31 24:00:00.000+00")) {
      assertEquals(midnight, one(Moment.class, Spelling.standard(), end).value);
    }
    assertThrows(
        BrokenRecordException.class,
        () -> one(Moment.class, Spelling.standard(), "2024-12-31T24:01Z"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"=1+1", "-Müller", "0123", " 12", "(12)", "€ 5", "SEPT2", "Mai 5"})
  void aTextStaysOneInASpreadsheet(String text) {
    Excel excel = new Excel(Locale.GERMANY);
    assertEquals("=\"" + text + "\"", excel.guarded(text));
    assertEquals(text, Excel.unguarded(excel.guarded(text)));
    String longer = text + "\"𝄞".repeat(300);
    String formula = excel.guarded(longer);
    assertEquals(longer, Excel.unguarded(formula));
    assertEquals(4, formula.split("\"&\"", -1).length);
    assertEquals("=\"wahr\"", excel.guarded("wahr"));
    assertEquals("Maier 5", excel.guarded("Maier 5"));
    assertEquals("=\"a\"+1", Excel.unguarded("=\"a\"+1"));
  }

  @Test
  void aSpreadsheetGetsTimesOfTheGivenZone() throws Exception {
    record Log(LocalDateTime local, Instant at) {}
    Log log =
        new Log(LocalDateTime.of(2024, 12, 31, 23, 59), Instant.parse("2024-10-27T00:30:00Z"));
    Log later = new Log(null, Instant.parse("2024-12-31T23:00:00Z"));
    Csv<Log> csv = Csv.of(Log.class);
    assertEquals(
        List.of(
            "\uFEFFlocal;at",
            "31.12.2024 23:59:00;27.10.2024 2:30:00+02:00",
            ";01.01.2025 0:00:00"),
        lines(
            csv.spelling(Spelling.standard().zone(BERLIN)).excel(Locale.GERMANY),
            List.of(log, later)));
    assertEquals(
        List.of("\uFEFFlocal;at", ";31.12.2024 23:00:00Z"),
        lines(csv.excel(Locale.GERMANY), List.of(later)));
  }

  @Test
  void aRecordOfWhichNothingWouldBeLeftIsRefused() throws Exception {
    Csv<Note> csv = Csv.of(Note.class).withoutQuotes();
    Note nothing = new Note(null, null);
    assertEquals(
        "all values of the row are null, which cannot be written without quotes; set a"
            + " null marker with Spelling.nulls()",
        assertThrows(IOException.class, () -> lines(csv, List.of(nothing))).getMessage());
    assertEquals(
        List.of("value,number", "\\N,\\N"),
        lines(csv.spelling(Spelling.standard().nulls("\\N", "NULL")), List.of(nothing)));
  }

  private static <T extends Record> List<String> lines(Csv<T> csv, List<T> rows)
      throws IOException {
    byte[] bytes = MemoryFiles.written(csv, rows);
    return new String(bytes, StandardCharsets.UTF_8).lines().toList();
  }

  private static <T extends Record> T one(Class<T> type, Spelling spelling, String text)
      throws Exception {
    Csv<T> csv = Csv.of(type).spelling(spelling).separator('|');
    return MemoryFiles.read(csv, MemoryFiles.of("value\n" + text + "\n")).get(0);
  }

  private static String refusal(Class<? extends Record> type, String text) {
    return assertThrows(BrokenRecordException.class, () -> one(type, Spelling.standard(), text))
        .getMessage();
  }
}
