package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.agent.inspect.InspectException;
import io.cairn.agent.inspect.OperatorReader;
import io.cairn.agent.inspect.StateLayout;
import io.cairn.agent.inspect.rows.RowCursor;
import io.cairn.agent.inspect.values.BadValueException;
import io.cairn.agent.inspect.values.JsonText;
import io.cairn.agent.inspect.values.Shape;
import io.cairn.agent.inspect.values.ValueCodec;
import io.cairn.api.files.RecordWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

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
  private static final String STATE = "state_name";
  private static final String RAW = "raw_bytes";
  private static final byte[] NOTHING = {};

  private final ValueCodec keys;
  private final Map<String, StateLayout> columns = new LinkedHashMap<>();
  private final Shape.Struct shape;

  /**
   * An entry that a file gives.
   *
   * @param state the position of its state in {@link #states}
   */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared for equality.
  public record Given(int state, byte[] key, StateLayout.Entry entry) {}

  /**
   * Creates the table of an operator.
   *
   * @param wanted the names of the states, or none for all
   * @throws InspectException if the operator has no state of a given name
   */
  public StateTable(OperatorReader reader, List<String> wanted) throws IOException {
    keys = reader.keys();
    Set<String> taken = new HashSet<>(List.of(KEY, STATE, RAW));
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
    return List.copyOf(columns.values());
  }

  /** Returns a key as people see it. */
  public String showKey(byte[] key) {
    return keys.show(key).toString();
  }

  /** Writes the entries of a state's stored rows, and returns their number. */
  public long export(StateLayout state, RowCursor rows, FileKind kind, RecordWriter<ObjectNode> out)
      throws IOException {
    String column = List.copyOf(columns.keySet()).get(states().indexOf(state));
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
   * @param allowNull whether a component of a record may be null
   * @throws BadValueException if the row does not fit the table
   */
  public List<Given> entries(JsonNode given, long number, boolean allowNull) {
    JsonNode row = JsonText.fields(given, shape.fields().keySet());
    String named = namedState(row.path(STATE));
    List<byte[]> raw = raw(row.path(RAW));
    byte[] key = Cells.take(row, KEY, keys, raw.isEmpty() ? null : raw.get(0), allowNull);
    List<Given> entries = new ArrayList<>(1);
    int position = 0;
    for (Map.Entry<String, StateLayout> column : columns.entrySet()) {
      String name = column.getKey();
      StateLayout state = column.getValue();
      if (name.equals(named) || !JsonText.isEmpty(row.path(name))) {
        boolean hasRaw = raw.size() == state.parts().size() + 1 && name.equals(named);
        List<byte[]> own = hasRaw ? raw.subList(1, raw.size()) : List.of();
        entries.add(new Given(position, key, entry(row, name, state, own, number, allowNull)));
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

  private static StateLayout.Entry entry(
      JsonNode row,
      String column,
      StateLayout state,
      List<byte[]> raw,
      long number,
      boolean allowNull) {
    if (state.kind() == StateLayout.Kind.VALUE) {
      byte[] stored = raw.isEmpty() ? null : raw.get(0);
      return new StateLayout.Entry(
          NOTHING, NOTHING, Cells.take(row, column, state.values(), stored, allowNull));
    }
    try {
      List<String> names = state.parts().stream().map(StateLayout.Part::name).toList();
      ObjectNode parts = (ObjectNode) JsonText.fields(row.path(column), names);
      if (state.kind() == StateLayout.Kind.LIST && JsonText.isEmpty(parts.path("index"))) {
        parts.put("index", number);
      } else if (state.kind() == StateLayout.Kind.TIMERS && JsonText.isEmpty(parts.path("name"))) {
        parts.put("name", "");
      }
      List<byte[]> bytes = new ArrayList<>();
      for (StateLayout.Part part : state.parts()) {
        byte[] stored = raw.isEmpty() ? null : raw.get(bytes.size());
        bytes.add(Cells.take(parts, part.name(), part.codec(), stored, allowNull));
      }
      return state.entryOf(bytes);
    } catch (BadValueException e) {
      throw e.within(column);
    }
  }
}
