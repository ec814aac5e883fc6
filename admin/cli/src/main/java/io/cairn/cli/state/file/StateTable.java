package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.api.files.RecordWriter;
import io.cairn.statereader.InspectException;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.StateLayout;
import io.cairn.statereader.rows.RowCursor;
import io.cairn.statereader.values.BadValueException;
import io.cairn.statereader.values.JsonText;
import io.cairn.statereader.values.Shape;
import io.cairn.statereader.values.ValueCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts the entries of an operator's keyed states to the rows of one table, and back. Only one
 * thread may use an instance.
 *
 * <p>The table has the column {@code key}, and a column for each state. An exported row holds one
 * entry, and the column {@code state_name} names its state. A row that a person wrote may hold an
 * entry of several states.
 *
 * <p>Some values do not survive a file unchanged, for example nanoseconds in Parquet, or what a
 * job's own serializer wrote. The column {@code raw_bytes} then holds the stored bytes. An import
 * uses those bytes for each part of the row that still looks as it was exported. So an export
 * followed by an import always gives the same bytes, and an edit always takes effect.
 */
public final class StateTable {
  static final String KEY = "key";
  static final String STATE = "state_name";
  private static final String RAW = "raw_bytes";
  static final List<String> OWN_COLUMNS = List.of(KEY, STATE, RAW);
  private static final byte[] NOTHING = {};
  private static final StateLayout.Entry NO_PARTS =
      new StateLayout.Entry(NOTHING, NOTHING, NOTHING);
  private static final GivenValue NO_VALUE = GivenValue.exactly(NOTHING);

  private final ValueCodec keys;
  private final Map<String, StateLayout> columns = new LinkedHashMap<>();
  private final List<StateLayout> states;
  private final Shape.Struct shape;

  /**
   * An entry that a file gives.
   *
   * @param state the position of its state in {@link #states}
   * @param entry the parts that identify it, without its value
   * @param bareKey whether the key is in a cell without quotes
   * @param placed false for an element of a list whose index the file does not give
   */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared for equality.
  public record Given(
      int state,
      byte[] key,
      StateLayout.Entry entry,
      GivenValue value,
      boolean bareKey,
      boolean placed) {}

  /**
   * Creates the table of an operator.
   *
   * @param wanted the names of the states, or none for all
   * @throws InspectException if the operator has no state of a given name
   */
  public StateTable(OperatorReader reader, List<String> wanted) throws IOException {
    keys = reader.keys();
    Set<String> taken = new HashSet<>(OWN_COLUMNS);
    for (StateLayout state : reader.keyedStates()) {
      String column = state.title().replaceAll("[^\\w-]", "_");
      while (!taken.add(column.toLowerCase(Locale.ROOT))) {
        column += "_";
      }
      columns.put(column, state);
    }
    if (!wanted.isEmpty()) {
      columns.keySet().retainAll(wanted.stream().map(this::columnOf).toList());
    }
    Map<String, Shape> fields = new LinkedHashMap<>();
    fields.put(KEY, keys.shape());
    fields.put(STATE, Shape.Scalar.STRING);
    columns.forEach((column, state) -> fields.put(column, shapeOf(state)));
    fields.put(RAW, Shape.Scalar.STRING);
    shape = new Shape.Struct(fields);
    states = List.copyOf(columns.values());
  }

  private String columnOf(String typed) {
    for (Map.Entry<String, StateLayout> column : columns.entrySet()) {
      if (column.getValue().title().equals(typed)) {
        return column.getKey();
      }
    }
    String column = JsonText.meant(typed, columns.keySet());
    if (column == null) {
      throw new InspectException(
          "there is no state '%s', only %s".formatted(typed, String.join(", ", columns.keySet())));
    }
    return column;
  }

  private static Shape shapeOf(StateLayout state) {
    if (state.kind() == StateLayout.Kind.VALUE) {
      return state.values().shape();
    }
    Map<String, Shape> parts = new LinkedHashMap<>();
    state.parts().forEach(part -> parts.put(part.name(), part.codec().shape()));
    return new Shape.Struct(parts);
  }

  /** Returns the type of the rows. */
  public Shape.Struct shape() {
    return shape;
  }

  /** Returns the states in the order of their columns. */
  public List<StateLayout> states() {
    return states;
  }

  /** Returns the column of the state at a position in {@link #states}. */
  public String column(int state) {
    return List.copyOf(columns.keySet()).get(state);
  }

  /** Returns a key as people see it. */
  public String showKey(byte[] key) {
    return keys.show(key).toString();
  }

  /** Writes the entries of a state's stored rows, and returns their number. */
  public long export(StateLayout state, RowCursor rows, FileKind kind, RecordWriter<ObjectNode> out)
      throws IOException {
    String column = column(states.indexOf(state));
    long[] count = {0};
    while (rows.next()) {
      byte[] key = state.key(rows.key());
      var unused =
          state.entries(
              rows.key(),
              rows.value(),
              entry -> {
                out.write(row(column, state, key, entry, kind));
                count[0]++;
                return true;
              });
    }
    return count[0];
  }

  private ObjectNode row(
      String column, StateLayout state, byte[] key, StateLayout.Entry entry, FileKind kind) {
    ObjectNode row = JsonNodeFactory.instance.objectNode();
    boolean exact = Cells.put(row, KEY, keys, key, kind);
    row.put(STATE, column);
    if (state.kind() == StateLayout.Kind.VALUE) {
      exact &= Cells.put(row, column, state.values(), entry.value(), kind);
    } else {
      ObjectNode parts = row.putObject(column);
      for (StateLayout.Part part : state.parts()) {
        exact &= Cells.put(parts, part.name(), part.codec(), part.bytes().apply(entry), kind);
      }
    }
    if (!exact) {
      StringJoiner raw = new StringJoiner(" ").add(JsonText.hex(key).asText());
      state.parts().forEach(part -> raw.add(JsonText.hex(part.bytes().apply(entry)).asText()));
      row.put(RAW, raw.toString());
    }
    return row;
  }

  /**
   * Returns the entries of a row of a file.
   *
   * @param number the row's number, which orders the elements of a list that have no index
   * @throws BadValueException if the row does not fit the table
   */
  public List<Given> entries(JsonNode given, long number, CellReader cells) {
    JsonNode row = JsonText.fields(given, shape.fields().keySet());
    String named = namedState(row.path(STATE));
    List<byte[]> raw = raw(row.path(RAW));
    if (JsonText.isBlank(row.path(KEY)) && raw.isEmpty()) {
      throw new BadValueException("it is empty; write \"\" if the key is the empty text")
          .within(KEY);
    }
    byte[] key = within(KEY, () -> cells.key(row.path(KEY), keys, first(raw)));
    List<Given> entries = new ArrayList<>(1);
    int position = 0;
    for (Map.Entry<String, StateLayout> column : columns.entrySet()) {
      String name = column.getKey();
      StateLayout state = column.getValue();
      if (name.equals(named) || !JsonText.isEmpty(row.path(name))) {
        boolean hasRaw = raw.size() == state.parts().size() + 1 && name.equals(named);
        List<byte[]> own = hasRaw ? raw.subList(1, raw.size()) : List.of();
        Given start = new Given(position, key, NO_PARTS, NO_VALUE, isBare(row.path(KEY)), true);
        entries.add(within(name, () -> entry(start, row.path(name), own, number, cells)));
      }
      position++;
    }
    if (entries.isEmpty()) {
      throw new BadValueException(
          "it has a value for none of the states " + String.join(", ", columns.keySet()));
    }
    return entries;
  }

  private String namedState(JsonNode cell) {
    String named = JsonText.isEmpty(cell) ? "" : JsonText.meant(cell.asText(), columns.keySet());
    if (named == null) {
      throw BadValueException.expected("one of " + String.join(", ", columns.keySet()), cell)
          .within(STATE);
    }
    return named;
  }

  private static List<byte[]> raw(JsonNode cell) {
    List<byte[]> parts = new ArrayList<>();
    try {
      for (String part : cell.asText("").split(" ", -1)) {
        if (!part.isEmpty()) {
          parts.add(JsonText.bytes(TextNode.valueOf(part)));
        }
      }
    } catch (BadValueException e) {
      throw e.within(RAW);
    }
    return parts;
  }

  private static boolean isBare(JsonNode key) {
    for (JsonNode part : key) {
      if (isBare(part)) {
        return true;
      }
    }
    return key instanceof TextTableReader.Unquoted;
  }

  /** Completes an entry, of which the state and the key are known, from the state's cell. */
  private Given entry(Given start, JsonNode cell, List<byte[]> raw, long number, CellReader cells) {
    StateLayout state = states.get(start.state());
    if (state.kind() == StateLayout.Kind.VALUE) {
      GivenValue value = cells.value(cell, state.values(), first(raw));
      return new Given(start.state(), start.key(), NO_PARTS, value, start.bareKey(), true);
    }
    List<String> names = state.parts().stream().map(StateLayout.Part::name).toList();
    ObjectNode parts = (ObjectNode) JsonText.fields(cell, names);
    boolean placed =
        state.kind() != StateLayout.Kind.LIST || !JsonText.isEmpty(parts.path("index"));
    if (!placed) {
      parts.put("index", number);
    } else if (state.kind() == StateLayout.Kind.TIMERS && JsonText.isEmpty(parts.path("name"))) {
      parts.put("name", "");
    }
    List<byte[]> bytes = new ArrayList<>();
    GivenValue value = NO_VALUE;
    for (StateLayout.Part part : state.parts()) {
      byte[] stored = raw.isEmpty() ? null : raw.get(bytes.size());
      JsonNode given = parts.path(part.name());
      if (part.name().equals("value")) {
        value = within(part.name(), () -> cells.value(given, part.codec(), stored));
        bytes.add(NOTHING);
      } else {
        bytes.add(within(part.name(), () -> cells.key(given, part.codec(), stored)));
      }
    }
    return new Given(
        start.state(), start.key(), state.entryOf(bytes), value, start.bareKey(), placed);
  }

  private static byte @Nullable [] first(List<byte[]> raw) {
    return raw.isEmpty() ? null : raw.get(0);
  }

  /** Reads a field, and names the field if its value is bad. */
  private static <T> T within(String field, Supplier<T> read) {
    try {
      return read.get();
    } catch (BadValueException e) {
      throw e.within(field);
    }
  }
}
