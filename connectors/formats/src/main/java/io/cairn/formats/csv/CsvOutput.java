package io.cairn.formats.csv;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.api.files.RecordWriter;
import io.cairn.formats.json.JsonOutput;
import io.cairn.formats.mapping.OptionalType;
import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.ScalarType;
import io.cairn.formats.mapping.UnfitValueException;
import io.cairn.formats.mapping.ValueType;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes a CSV file in UTF-8. A list, a map or a nested record is written to its cell as JSON.
 *
 * <p>An empty string is written as a pair of quotes, and null as an empty cell. Files from other
 * programs do not make this distinction, so Cairn's reader needs to know whether a file makes it.
 * This writer signals the distinction by quoting the first column name of the header. Other
 * programs ignore those quotes.
 */
public final class CsvOutput<T extends Record> implements RecordWriter<T> {
  private static final String ROW_END = "\r\n";

  /** The characters that have a special meaning after a backslash. */
  private static final String ESCAPE_CODES = "Nnrtbfv0Z\n\r\t";

  private final RecordMapping<T> mapping;
  private final CsvStyle style;
  private final char separator;
  private final boolean marksNull;
  private final ObjectMapper mapper;
  private final JsonOutput nested;
  private final Writer out;
  private final StringBuilder row = new StringBuilder();

  /**
   * Creates a writer and writes the header.
   *
   * @param marksNull whether the header signals that null and an empty string are distinguished
   * @param mapper writes a value inside a JSON cell if only Jackson supports the value's type
   */
  public CsvOutput(
      RecordMapping<T> mapping,
      CsvStyle style,
      boolean marksNull,
      ObjectMapper mapper,
      OutputStream bytes)
      throws IOException {
    this.mapping = mapping;
    this.style = style;
    this.separator = style.separator() == 0 ? ',' : style.separator();
    this.marksNull = marksNull && mapping.record().components().size() > 1 && hasText();
    this.mapper = mapper;
    this.nested = new JsonOutput(mapping.spelling());
    this.out = new OutputStreamWriter(bytes, StandardCharsets.UTF_8);
    if (style.excel() != null || style.encoding() != null) {
      out.write('\uFEFF');
    }
    if (style.hasHeader()) {
      List<String> columnNames = mapping.fileNames();
      for (int i = 0; i < columnNames.size(); i++) {
        add(i, columnNames.get(i), i == 0 && this.marksNull);
      }
      end();
    }
  }

  private boolean hasText() {
    return mapping.record().components().stream()
        .map(one -> one.type() instanceof OptionalType some ? some.value() : one.type())
        .anyMatch(type -> type instanceof ScalarType scalar && scalar.isText());
  }

  /** Returns whether this header signals that the file distinguishes null from an empty string. */
  static boolean marksNull(CsvCells columnNames) {
    return columnNames.texts().size() > 1
        && columnNames.quoted().cardinality() == 1
        && columnNames.quoted().get(0)
        && columnNames.texts().get(0).chars().allMatch(Character::isJavaIdentifierPart);
  }

  @Override
  public void write(T record) throws IOException {
    List<RecordType.Component> components = mapping.record().components();
    List<@Nullable Object> values = new ArrayList<>();
    boolean nothing = true;
    for (RecordType.Component component : components) {
      Object value = component.in(record);
      Object present = value instanceof Optional<?> some ? some.orElse(null) : value;
      values.add(present);
      nothing &= present == null;
    }
    for (int i = 0; i < values.size(); i++) {
      Object value = values.get(i);
      if (value == null) {
        // A reader would skip a completely empty row, so such a row gets a pair of quotes.
        boolean emptyRow =
            i == 0 && nothing && !marksNull && mapping.spelling().nullMarker().isEmpty();
        if (emptyRow && !style.quotes()) {
          throw new IOException(
              "all values of the row are null, which cannot be written without quotes; set a"
                  + " null marker with Spelling.nulls()");
        }
        separate(i);
        row.append(emptyRow ? "\"\"" : mapping.spelling().nullMarker());
      } else {
        try {
          add(i, value, components.get(i).type());
        } catch (UnfitValueException e) {
          throw new IOException(e.in(components.get(i).name()).getMessage(), e);
        }
      }
    }
    end();
  }

  private void add(int column, Object value, ValueType declared) throws IOException {
    ValueType type = declared instanceof OptionalType some ? some.value() : declared;
    if (!(type instanceof ScalarType scalar)) {
      add(column, json(value, type), false);
    } else if (scalar.isText()) {
      Excel excel = style.excel();
      String text = excel == null ? (String) value : excel.guarded((String) value);
      add(column, text, text.isEmpty() || mapping.spelling().isNull(text));
    } else {
      add(column, mapping.spelling().text(value), false);
    }
  }

  private String json(Object value, ValueType type) throws IOException {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = mapper.createGenerator(text)) {
      nested.value(value, type, json);
    }
    return text.toString();
  }

  private void add(int column, String text, boolean quoted) throws IOException {
    separate(column);
    boolean special = !text.equals(text.strip()) || text.chars().anyMatch(this::isSpecial);
    if (style.quotes()) {
      boolean enclosed = quoted || special;
      String inner = style.backslashes() ? text.replace("\\", "\\\\") : text;
      row.append(enclosed ? '"' + inner.replace("\"", "\"\"") + '"' : text);
    } else if (style.backslashes()) {
      escape(text, quoted);
    } else if (special || (quoted && !text.isEmpty())) {
      throw new IOException(
          mapping.fileNames().get(column)
              + " is "
              + UnfitValueException.shown(text)
              + ", which cannot be written without quotes");
    } else {
      row.append(text);
    }
  }

  private void separate(int column) {
    if (column > 0) {
      row.append(separator);
    }
  }

  private boolean isSpecial(int c) {
    return c == separator
        || c == '\n'
        || c == '\r'
        || (c == '"' && style.quotes())
        || (c == '\\' && style.backslashes());
  }

  /**
   * Appends a text, with a backslash before each character that would be misread.
   *
   * @param literal whether the text could be mistaken for a missing value, such as "NA". If so, one
   *     ordinary character is escaped too, which tells the reader that the cell is text.
   */
  private void escape(String text, boolean literal) {
    boolean needed = literal;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (needed && ESCAPE_CODES.indexOf(c) < 0) {
        row.append('\\').append(c);
        needed = false;
        continue;
      }
      switch (c) {
        case '\n' -> row.append("\\n");
        case '\r' -> row.append("\\r");
        case '\t' -> row.append("\\t");
        default -> row.append(c == separator || c == '\\' || c == ' ' ? "\\" : "").append(c);
      }
    }
  }

  private void end() throws IOException {
    out.append(row.append(ROW_END));
    row.setLength(0);
  }

  @Override
  public void finish() throws IOException {
    out.flush();
  }
}
