package io.cairn.formats.guess;

import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.ScalarType;
import io.cairn.formats.mapping.SpellingRules;
import io.cairn.formats.mapping.ValueType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The guessed columns of a CSV file for which no Java record class has been written yet. The guess
 * includes a spelling, which is the notation that the file uses for numbers and dates.
 *
 * @param type a record type with one component for each column
 * @param spelling the spelling under which the most columns have a type other than text
 * @param notes sentences for the user about columns that were skipped or are ambiguous
 */
record CsvColumns(RecordType type, Setting spelling, List<String> notes) {

  private static final Pattern POINT_OR_THOUSANDS = Pattern.compile("[-+]?[1-9]\\d{0,2}\\.\\d{3}");

  /**
   * A candidate spelling.
   *
   * @param source the Java calls that produce the spelling when appended to {@code
   *     SpellingRules.STANDARD}
   */
  record Setting(String source, SpellingRules spelling) {
    private static final Setting PLAIN = new Setting("", SpellingRules.STANDARD);
    private static final Setting DECIMAL_COMMA =
        new Setting(".decimalComma()", SpellingRules.STANDARD.decimalComma());
    private static final Setting THOUSANDS_COMMA =
        new Setting(".thousandsComma()", SpellingRules.STANDARD.thousandsComma());

    private Setting withDays(String pattern) {
      return new Setting(source + ".days(\"" + pattern + "\")", spelling.withDays(pattern));
    }

    private Setting dayFirst() {
      return withDays("dd/MM/yyyy");
    }

    private Setting monthFirst() {
      return withDays("MM/dd/yyyy");
    }
  }

  /** A column with its non-empty cells. */
  private record Column(String name, List<String> values) {
    ScalarType type(Setting setting) {
      TextColumn column = TextColumn.ofTable(setting.spelling);
      values.forEach(column::add);
      return column.type();
    }

    boolean isTyped(Setting setting) {
      return !type(setting).isText();
    }
  }

  static CsvColumns of(CsvSample sample) {
    List<String> notes = new ArrayList<>();
    List<Column> columns = columns(sample, notes);
    Setting numbers = numbers(columns);
    Setting setting = withDays(numbers, columns);
    boolean clear = !numbers.equals(Setting.PLAIN) || areDecimalsClear(columns);
    Map<String, ValueType> types = new LinkedHashMap<>();
    for (Column column : columns) {
      types.put(column.name, column.type(setting));
      doubt(column, setting, clear)
          .ifPresent(doubt -> notes.add("In column '" + column.name + "', " + doubt));
    }
    return new CsvColumns(Row.type(types), setting, notes);
  }

  /**
   * Returns the columns that a Java record can refer to by name. Columns with duplicate names are
   * skipped.
   */
  private static List<Column> columns(CsvSample sample, List<String> notes) {
    List<String> columnNames = sample.first().cells();
    List<CsvSample.Line> data = sample.data();
    List<Column> columns = new ArrayList<>();
    for (int i = 0; i < columnNames.size(); i++) {
      int place = i;
      List<String> values =
          data.stream().map(row -> row.cell(place)).filter(cell -> !cell.isEmpty()).toList();
      String columnName = columnNames.get(i);
      if (sample.hasHeader() && columnName.isEmpty() && values.isEmpty()) {
        continue; // Either each line ends with a separator, or a spreadsheet has an empty column.
      }
      if (!sample.hasHeader()) {
        columns.add(new Column("column" + (i + 1), values));
      } else if (Collections.frequency(columnNames, columnName) > 1) {
        notes.add(
            "Column %d is left out: %s. Give it a name of its own in the file."
                .formatted(
                    i + 1,
                    columnName.isEmpty()
                        ? "it has no name"
                        : "another column is called '" + columnName + "'"));
      } else {
        columns.add(new Column(columnName, values));
      }
    }
    return columns;
  }

  /**
   * Returns whether some number contains a dot that cannot be a thousands separator. In that case,
   * all dots in the file's numbers are taken to be decimal points.
   */
  private static boolean areDecimalsClear(List<Column> columns) {
    return columns.stream()
        .anyMatch(one -> one.isTyped(Setting.PLAIN) && !one.isTyped(Setting.DECIMAL_COMMA));
  }

  /**
   * Returns a note if the values of a column are ambiguous. The note names the setting that
   * resolves the ambiguity.
   */
  private static Optional<String> doubt(Column column, Setting setting, boolean decimalsClear) {
    if (column.isTyped(setting)) {
      boolean number = Number.class.isAssignableFrom(column.type(setting).type());
      return column.values.stream()
          .filter(value -> number && !decimalsClear && POINT_OR_THOUSANDS.matcher(value).matches())
          .findFirst()
          .map(
              value ->
                  "%s is read as %s, but it may be %s. If points group thousands, use %s."
                      .formatted(
                          value,
                          new BigDecimal(value).stripTrailingZeros().toPlainString(),
                          value.replace(".", ""),
                          "Spelling.decimalComma()"));
    }
    if (column.isTyped(Setting.DECIMAL_COMMA) && column.isTyped(Setting.THOUSANDS_COMMA)) {
      return column.values.stream()
          .filter(value -> value.contains(","))
          .findFirst()
          .map(
              value ->
                  "%s may be %s or %s, so it stays text. Use %s."
                      .formatted(
                          value,
                          value.replace(",", ""),
                          value.replace(',', '.'),
                          "Spelling.thousandsComma() or decimalComma()"));
    }
    if (column.isTyped(setting.dayFirst()) && column.isTyped(setting.monthFirst())) {
      return Optional.of(
          column.values.get(0)
              + " may begin with the day or the month, so it stays text."
              + " Use Spelling.days(\"dd/MM/yyyy\") or days(\"MM/dd/yyyy\").");
    }
    return Optional.empty();
  }

  /**
   * Returns the best spelling for numbers. If the commas could equally be decimal commas or
   * thousands separators, returns the standard spelling.
   */
  private static Setting numbers(List<Column> columns) {
    boolean clear =
        typed(columns, Setting.DECIMAL_COMMA) != typed(columns, Setting.THOUSANDS_COMMA);
    return clear
        ? best(Setting.PLAIN, List.of(Setting.DECIMAL_COMMA, Setting.THOUSANDS_COMMA), columns)
        : Setting.PLAIN;
  }

  /**
   * Adds the best date pattern to a spelling. The patterns {@code dd/MM/yyyy} and {@code
   * MM/dd/yyyy} are considered only if the values show whether the day or the month comes first.
   */
  private static Setting withDays(Setting numbers, List<Column> columns) {
    List<Setting> others = new ArrayList<>();
    for (String pattern : List.of("dd.MM.yyyy", "d.M.yyyy", "yyyy/MM/dd")) {
      others.add(numbers.withDays(pattern));
    }
    if (typed(columns, numbers.dayFirst()) != typed(columns, numbers.monthFirst())) {
      others.addAll(List.of(numbers.dayFirst(), numbers.monthFirst()));
    }
    return best(numbers, others, columns);
  }

  private static Setting best(Setting given, List<Setting> others, List<Column> columns) {
    Setting best = given;
    for (Setting other : others) {
      best = typed(columns, other) > typed(columns, best) ? other : best;
    }
    return best;
  }

  /** Returns how many columns have a type other than text under the given spelling. */
  private static long typed(List<Column> columns, Setting setting) {
    return columns.stream().filter(column -> column.isTyped(setting)).count();
  }
}
