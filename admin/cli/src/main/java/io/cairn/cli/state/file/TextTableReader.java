package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.agent.inspect.values.BadValueException;
import io.cairn.agent.inspect.values.JsonText;
import io.cairn.agent.inspect.values.Shape;
import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.csv.CsvCells;
import io.cairn.formats.csv.CsvLayout;
import io.cairn.formats.text.Syntax;
import io.cairn.formats.text.TextEncoding;
import io.cairn.formats.text.TextRecords;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a JSON Lines or CSV file. Only one thread may use an instance. */
final class TextTableReader {
  private static final Pattern DECIMAL_COMMA = Pattern.compile("[-+]?\\d+,\\d+([eE][-+]?\\d+)?");
  private static final Set<Shape> FRACTIONS =
      Set.of(Shape.Scalar.FLOAT, Shape.Scalar.DOUBLE, Shape.Scalar.DECIMAL);

  private final BlobInput bytes;
  private final TextEncoding encoding;
  private final Shape.Struct shape;
  private final List<Column> columns = new ArrayList<>();

  /** A column of a CSV file, with the fields that lead to it. It has none if it has no name. */
  private record Column(List<String> path, Shape shape) {}

  TextTableReader(BlobInput bytes, TextEncoding encoding, Shape.Struct shape) {
    this.bytes = bytes;
    this.encoding = encoding;
    this.shape = shape;
  }

  void read(FileKind.RowVisitor visitor, LongConsumer progress) throws IOException {
    String first = firstLine();
    boolean json = first.startsWith("{") || first.startsWith("[");
    Syntax syntax =
        json
            ? Syntax.lines(encoding.lineEnd())
            : new Syntax(separator(first), '"', '\0', encoding.lineEnd());
    long line = 1;
    try (TextRecords records = new TextRecords(bytes, encoding, syntax, encoding.begin())) {
      while (!records.isAtEnd()) {
        long before = records.position();
        String text = records.next();
        JsonNode row = text.isBlank() ? null : json ? jsonRow(text) : csvRow(text, syntax);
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
  }

  /** Rewords the advice of the file formats, which is meant for the authors of jobs. */
  private static String reason(BrokenRecordException broken) {
    return String.valueOf(broken.getMessage())
        .replaceFirst("; see Csv.*", "")
        .replace("specify its encoding", "name its encoding with --encoding");
  }

  private String firstLine() throws IOException {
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
  private @Nullable JsonNode csvRow(String text, Syntax syntax) throws BrokenRecordException {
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
        put(row, columns.get(i), empty ? null : cell, syntax);
      } else if (!empty) {
        throw new BadValueException("its cell " + (i + 1) + " is in a column without a name");
      }
    }
    JsonNode filled = CsvWriter.collapsed(shape, row);
    return filled.isNull() ? null : filled;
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
    columns.add(new Column(path, at));
  }

  private static void put(ObjectNode row, Column column, @Nullable String cell, Syntax syntax) {
    ObjectNode parent = row;
    int last = column.path().size() - 1;
    for (String field : column.path().subList(0, last)) {
      parent = parent.withObjectProperty(field);
    }
    String text = cell == null ? null : CsvWriter.unguarded(cell);
    if (text != null
        && syntax.separator() == ';'
        && FRACTIONS.contains(column.shape())
        && DECIMAL_COMMA.matcher(text).matches()) {
      text = text.replace(',', '.');
    }
    parent.put(column.path().get(last), text);
  }
}
