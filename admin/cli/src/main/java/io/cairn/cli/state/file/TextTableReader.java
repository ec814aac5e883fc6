package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.csv.CsvCells;
import io.cairn.formats.csv.CsvLayout;
import io.cairn.formats.text.Syntax;
import io.cairn.formats.text.TextEncoding;
import io.cairn.formats.text.TextRecords;
import io.cairn.statereader.values.BadValueException;
import io.cairn.statereader.values.JsonText;
import io.cairn.statereader.values.Shape;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a JSON Lines or CSV file. Only one thread may use an instance. */
final class TextTableReader {
  private final BlobInput bytes;
  private final TextEncoding encoding;
  private final Shape.Struct shape;
  private final boolean json;
  private final Syntax syntax;
  private final CsvNumbers numbers;
  private final List<Column> columns = new ArrayList<>();

  /** The states for which the header has columns. */
  private final Set<String> states = new LinkedHashSet<>();

  /** A column of a CSV file, with the fields that lead to it. It has none if it has no name. */
  private record Column(List<String> path, String name, Shape shape) {}

  /** A cell without quotes, which a spreadsheet may have taken for a number. */
  static final class Unquoted extends TextNode {
    private static final long serialVersionUID = 1L;

    Unquoted(String text) {
      super(text);
    }
  }

  TextTableReader(BlobInput bytes, Shape.Struct shape, ReadOptions options, boolean json)
      throws IOException {
    this.bytes = bytes;
    this.encoding = TextEncoding.of(bytes, options.encoding());
    this.shape = shape;
    this.json = json;
    char separator = separator(firstLine(bytes, encoding));
    this.syntax =
        json
            ? Syntax.lines(encoding.lineEnd())
            : new Syntax(separator, '"', '\0', encoding.lineEnd());
    this.numbers = new CsvNumbers(separator, options.decimalMark());
  }

  void read(FileKind.RowVisitor visitor, LongConsumer progress) throws IOException {
    long line = 1;
    try (TextRecords records = new TextRecords(bytes, encoding, syntax, encoding.begin())) {
      while (!records.isAtEnd()) {
        long before = records.position();
        String text = records.next();
        JsonNode row = text.isBlank() ? null : json ? jsonRow(text) : csvRow(text, line);
        if (row != null) {
          visitor.visit(row, line);
        }
        line += 1 + text.chars().filter(c -> c == encoding.lineEnd()).count();
        progress.accept(records.position() - before);
      }
    } catch (BrokenRecordException e) {
      throw new IOException("line " + line + ": " + reason(e), e);
    } catch (BadValueException e) {
      throw FileKind.refusal("line " + line, e);
    }
    numbers.finish();
  }

  /** Rewords the advice of the file formats, which is meant for the authors of jobs. */
  private static String reason(BrokenRecordException broken) {
    return String.valueOf(broken.getMessage())
        .replaceFirst("; see Csv.*", "")
        .replace("specify its encoding", "name its encoding with --encoding");
  }

  static String firstLine(BlobInput bytes, TextEncoding encoding) throws IOException {
    Syntax lines = Syntax.lines(encoding.lineEnd());
    try (TextRecords records = new TextRecords(bytes, encoding, lines, encoding.begin())) {
      while (!records.isAtEnd()) {
        String text = records.next().strip();
        if (!text.isEmpty()) {
          return text;
        }
      }
      return "";
    } catch (BrokenRecordException e) {
      throw new IOException("the first line: " + reason(e), e);
    }
  }

  /** No column's name contains a separator, so the header shows which one the file uses. */
  private static char separator(String header) {
    return CsvLayout.SEPARATORS.stream()
        .filter(separator -> header.indexOf(separator) >= 0)
        .findFirst()
        .orElse(',');
  }

  private static JsonNode jsonRow(String text) {
    if (text.stripLeading().startsWith("[")) {
      throw new BadValueException("it begins a JSON array; write one object on each line instead");
    }
    return JsonText.parse(text);
  }

  /** Returns a row, or null for the header and for a row without values. */
  private @Nullable JsonNode csvRow(String text, long line) throws BrokenRecordException {
    CsvCells cells = CsvCells.of(text, syntax);
    if (columns.isEmpty()) {
      cells.texts().forEach(this::addColumn);
      return null;
    }
    if (cells.texts().size() != columns.size()) {
      throw new BadValueException(
          "it has %d cells, but the header has %d".formatted(cells.texts().size(), columns.size()));
    }
    ObjectNode row = JsonNodeFactory.instance.objectNode();
    for (int i = 0; i < columns.size(); i++) {
      String cell = cells.texts().get(i);
      boolean empty = cell.isEmpty() && !cells.quoted().get(i);
      if (!columns.get(i).path().isEmpty()) {
        put(row, columns.get(i), empty ? JsonText.BLANK : cell(cells, i, line));
      } else if (!empty) {
        throw new BadValueException("its cell " + (i + 1) + " is in a column without a name");
      }
    }
    return isBlank(row) ? null : withBlankRecords(row);
  }

  private JsonNode cell(CsvCells cells, int index, long line) {
    Column column = columns.get(index);
    String text = CsvWriter.unguarded(cells.texts().get(index));
    text = numbers.plain(text, column.shape(), column.name(), line);
    return cells.quoted().get(index) ? TextNode.valueOf(text) : new Unquoted(text);
  }

  /**
   * Replaces the records whose cells are all empty with one empty cell. A state with only empty
   * cells has no entry in the row, unless the row names it or the file has no other state.
   */
  private JsonNode withBlankRecords(ObjectNode row) {
    if (states.size() == 1 && JsonText.isEmpty(row.path(StateTable.STATE))) {
      row.put(StateTable.STATE, states.iterator().next());
    }
    String named = JsonText.meant(row.path(StateTable.STATE).asText(""), states);
    for (Map.Entry<String, JsonNode> field : row.properties()) {
      boolean absent = !field.getKey().equals(named) && isBlank(field.getValue());
      field.setValue(
          absent
              ? JsonText.BLANK
              : collapsed(shape.fields().get(field.getKey()), field.getValue()));
    }
    return row;
  }

  /** A record of which the file has only some fields stays, because it keeps its other fields. */
  private static JsonNode collapsed(@Nullable Shape of, JsonNode value) {
    if (!(of instanceof Shape.Struct struct) || !value.isObject()) {
      return value;
    }
    boolean blank = value.size() == struct.fields().size();
    for (Map.Entry<String, JsonNode> field : value.properties()) {
      field.setValue(collapsed(struct.fields().get(field.getKey()), field.getValue()));
      blank &= JsonText.isBlank(field.getValue());
    }
    return blank ? JsonText.BLANK : value;
  }

  private static boolean isBlank(JsonNode value) {
    for (JsonNode part : value) {
      if (!isBlank(part)) {
        return false;
      }
    }
    return value.isObject() || JsonText.isBlank(value);
  }

  private void addColumn(String name) {
    List<String> path = new ArrayList<>();
    Shape at = shape;
    for (String step : name.isEmpty() ? new String[0] : name.split("\\.", -1)) {
      Map<String, Shape> fields = at instanceof Shape.Struct struct ? struct.fields() : Map.of();
      String field = JsonText.meant(step, fields.keySet());
      if (field == null) {
        String prefix = path.isEmpty() ? "" : String.join(".", path) + ".";
        throw new BadValueException(
            "the header names the unknown column '%s'; the columns are %s"
                .formatted(
                    name,
                    fields.isEmpty()
                        ? "as in an export of this state"
                        : prefix + String.join(", " + prefix, fields.keySet())));
      }
      path.add(field);
      at = Objects.requireNonNull(fields.get(field));
    }
    for (Column other : columns) {
      int common = Math.min(path.size(), other.path().size());
      if (common > 0 && path.subList(0, common).equals(other.path().subList(0, common))) {
        throw new BadValueException("the header names the column '" + name + "' twice");
      }
    }
    columns.add(new Column(path, String.join(".", path), at));
    if (!path.isEmpty() && !StateTable.OWN_COLUMNS.contains(path.get(0))) {
      states.add(path.get(0));
    }
  }

  private static void put(ObjectNode row, Column column, JsonNode cell) {
    ObjectNode parent = row;
    int last = column.path().size() - 1;
    for (String field : column.path().subList(0, last)) {
      parent = parent.withObjectProperty(field);
    }
    parent.set(column.path().get(last), cell);
  }
}
