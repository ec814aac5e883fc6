package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.cli.terminal.Words;
import io.cairn.statereader.StateLayout;
import io.cairn.statereader.values.ValueCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the keys that an import adds, changes and removes, and keeps examples of each. The result
 * has the fields of {@code cairn state diff}. Only one thread may use an instance.
 */
final class KeyChanges {
  private static final int EXAMPLES = 3;

  /** The most rows, and the most fields, that are shown of one key. */
  private static final int MAX_ROWS = 4;

  /** A larger value is shown as its size. */
  private static final int MAX_SHOWN_BYTES = 64 << 10;

  /** What happens to a key. */
  enum Change {
    ADDED,
    CHANGED,
    REMOVED,
    UNCHANGED;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared for equality.
  private record Row(
      StateLayout state, byte[] row, byte @Nullable [] before, byte @Nullable [] after) {}

  private final ValueCodec keys;
  private final Map<Change, Long> counts = new EnumMap<>(Change.class);
  private final Map<Change, List<JsonNode>> examples = new EnumMap<>(Change.class);
  private final List<Row> rows = new ArrayList<>();
  private long different;
  private boolean hadRows;
  private boolean hasRows;

  KeyChanges(ValueCodec keys) {
    this.keys = keys;
  }

  /** Notes a row of the current key that stays as it is. */
  void keep() {
    hadRows = true;
    hasRows = true;
  }

  /** Notes a row of the current key that differs. It lacks a value on the side that is null. */
  void differ(StateLayout state, byte[] row, byte @Nullable [] before, byte @Nullable [] after) {
    hadRows |= before != null;
    hasRows |= after != null;
    different++;
    if (rows.size() < MAX_ROWS) {
      rows.add(new Row(state, row, before, after));
    }
  }

  /**
   * Ends the current key, and returns what happens to it.
   *
   * @param erased whether the user erases the key, whose old values then must not be printed
   */
  Change end(byte[] key, boolean erased) throws IOException {
    Change change =
        different == 0
            ? Change.UNCHANGED
            : !hadRows ? Change.ADDED : hasRows ? Change.CHANGED : Change.REMOVED;
    if (counts.merge(change, 1L, Long::sum) <= EXAMPLES && different > 0) {
      ObjectNode example = JsonNodeFactory.instance.objectNode().set("key", keys.show(key));
      example.put("change", change.word());
      ArrayNode shown = JsonNodeFactory.instance.arrayNode();
      for (Row row : rows) {
        addFields(
            shown,
            row.state().title(),
            show(row, erased ? null : row.before()),
            show(row, row.after()));
      }
      example.put("differentRows", different - rows.size() + shown.size());
      while (shown.size() > MAX_ROWS) {
        shown.remove(MAX_ROWS);
      }
      examples.computeIfAbsent(change, any -> new ArrayList<>()).add(example.set("rows", shown));
    }
    rows.clear();
    different = 0;
    hadRows = false;
    hasRows = false;
    return change;
  }

  private static JsonNode show(Row row, byte @Nullable [] value) throws IOException {
    if (value == null) {
      return MissingNode.getInstance();
    } else if (value.length > MAX_SHOWN_BYTES) {
      return TextNode.valueOf("(" + Words.bytes(value.length) + ")");
    }
    StateLayout state = row.state();
    ArrayNode entries = JsonNodeFactory.instance.arrayNode();
    var unused =
        state.entries(row.row(), value, entry -> !entries.add(state.show(entry)).isEmpty());
    return state.kind() == StateLayout.Kind.LIST ? entries : entries.path(0);
  }

  /** Shows only the parts that differ, because a table would cut a long value before them. */
  private static void addFields(ArrayNode shown, String path, JsonNode before, JsonNode after) {
    int size = shown.size();
    boolean alike = before.getNodeType() == after.getNodeType() && before.size() == after.size();
    if (alike && before.isContainerNode()) {
      String prefix = before.has("key") && before.has("value") ? "[" + before.get("key") + "]" : "";
      for (Map.Entry<String, JsonNode> field : before.properties()) {
        JsonNode other = after.path(field.getKey());
        if (!field.getValue().toString().equals(other.toString())) {
          addFields(shown, path + prefix + "." + field.getKey(), field.getValue(), other);
        }
      }
      for (int i = 0; before.isArray() && i < before.size(); i++) {
        if (!before.get(i).toString().equals(after.get(i).toString())) {
          addFields(shown, path + "[" + i + "]", before.get(i), after.get(i));
        }
      }
    }
    if (shown.size() == size) {
      ObjectNode row = shown.addObject().put("state", path);
      if (!before.isMissingNode()) {
        row.set("before", before);
      }
      if (!after.isMissingNode()) {
        row.set("after", after);
      }
    }
  }

  /** Adds the counts and the examples to an answer. */
  void addTo(ObjectNode json) {
    for (Change change : Change.values()) {
      json.put(change.word(), counts.getOrDefault(change, 0L));
    }
    examples.values().forEach(json.putArray("keys")::addAll);
  }
}
