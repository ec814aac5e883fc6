package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.api.files.RecordWriter;
import io.cairn.statereader.values.JsonText;
import io.cairn.statereader.values.Shape;
import io.cairn.statereader.values.TimeNode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Writes rows as CSV in UTF-8. Each field of a record has a column of its own, such as {@code
 * total.count}, and a list or a map is JSON. Text is always quoted, so an empty cell means null.
 *
 * <p>A spreadsheet would run a text that begins like a formula. Such a text gets a leading
 * apostrophe, which {@link #unguarded} removes again.
 */
final class CsvWriter implements RecordWriter<ObjectNode> {
  private static final String FORMULA_STARTS = "=+-@\t\r";

  private final Shape.Struct shape;
  private final Writer out;
  private final StringBuilder line = new StringBuilder();

  CsvWriter(Shape.Struct shape, OutputStream bytes) throws IOException {
    this.shape = shape;
    this.out = new OutputStreamWriter(bytes, StandardCharsets.UTF_8);
    List<String> names = new ArrayList<>();
    addNames("", shape, names);
    out.write(String.join(",", names) + "\n");
  }

  private static void addNames(String path, Shape shape, List<String> names) {
    if (shape instanceof Shape.Struct struct) {
      String prefix = path.isEmpty() ? "" : path + ".";
      struct.fields().forEach((name, field) -> addNames(prefix + name, field, names));
    } else {
      names.add(path);
    }
  }

  @Override
  public void write(ObjectNode row) throws IOException {
    line.setLength(0);
    addCells(shape, row);
    line.setCharAt(line.length() - 1, '\n');
    out.append(line);
  }

  private void addCells(Shape of, JsonNode value) {
    if (of instanceof Shape.Struct struct) {
      struct.fields().forEach((name, field) -> addCells(field, value.path(name)));
      return;
    }
    if (value.isNumber() || value.isBoolean() || value instanceof TimeNode) {
      line.append(value.asText());
    } else if (!JsonText.isEmpty(value)) {
      String text = Cells.text(value);
      line.append(isGuarded(text) ? "\"'" : "\"").append(text.replace("\"", "\"\"")).append('"');
    }
    line.append(',');
  }

  /** Returns whether a text begins like a formula, after any number of apostrophes. */
  private static boolean isGuarded(String text) {
    int at = 0;
    while (at < text.length() && text.charAt(at) == '\'') {
      at++;
    }
    return at < text.length() && FORMULA_STARTS.indexOf(text.charAt(at)) >= 0;
  }

  /** Returns the text that a cell stands for. */
  static String unguarded(String cell) {
    return cell.startsWith("'") && isGuarded(cell) ? cell.substring(1) : cell;
  }

  /** Replaces each record whose cells are all empty with null, which has the same cells. */
  static JsonNode collapsed(Shape shape, JsonNode value) {
    if (!(shape instanceof Shape.Struct struct) || !(value instanceof ObjectNode object)) {
      return value;
    }
    ObjectNode result = object.objectNode();
    boolean empty = true;
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      Shape of = struct.fields().getOrDefault(field.getKey(), Shape.Scalar.JSON);
      JsonNode part = collapsed(of, field.getValue());
      result.set(field.getKey(), part);
      empty &= part.isNull();
    }
    return empty ? NullNode.instance : result;
  }

  @Override
  public void finish() throws IOException {
    out.flush();
  }
}
