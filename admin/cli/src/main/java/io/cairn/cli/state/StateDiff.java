package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.cli.terminal.Words;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.RowsByKey;
import io.cairn.statereader.SchemaVersions;
import io.cairn.statereader.StateLayout;
import io.cairn.statereader.values.ValueCodec;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares the keyed state of one operator in two checkpoints. Both are read in the same order, so
 * only one row of each is in memory. Rows are compared by their bytes, in the same schema.
 */
final class StateDiff {
  /** The most rows that are shown of one key. */
  private static final int MAX_ROWS = 5;

  /** The most bytes of rows that are decoded. Further values are shown as their size. */
  private static final long MAX_SHOWN_BYTES = 8L << 20;

  private static final int MAX_SHOWN_ROW_BYTES = 64 << 10;
  private static final List<String> CHANGES = List.of("added", "changed", "removed");

  private final Side before;
  private final Side after;
  private final int limit;
  private final Map<String, Long> counts = new HashMap<>();
  private final Map<String, List<JsonNode>> shown = new HashMap<>();
  private long shownBytes;

  /** The rows of one checkpoint, which has none if it lacks the operator. */
  private static final class Side implements Closeable {
    private final @Nullable RowsByKey cursor;
    private final @Nullable SchemaVersions versions;
    private final ValueCodec keys;
    private boolean hasRow;

    Side(@Nullable OperatorReader reader, Path scratch) throws IOException {
      cursor = reader == null ? null : new RowsByKey(reader, scratch, false);
      keys = reader == null ? ValueCodec.of("?") : reader.keys();
      versions = reader == null ? null : reader.versions();
      advance();
    }

    void advance() throws IOException {
      hasRow = cursor != null && cursor.next();
    }

    RowsByKey rows() {
      return Objects.requireNonNull(cursor);
    }

    boolean hasValueOf(Side other) throws IOException {
      return Objects.requireNonNull(versions)
          .areSame(rows(), Objects.requireNonNull(other.versions), other.rows());
    }

    boolean isAt(byte[] owner) {
      return hasRow && Arrays.equals(rows().owner(), owner);
    }

    @Override
    public void close() throws IOException {
      if (cursor != null) {
        cursor.close();
      }
    }
  }

  private StateDiff(Side before, Side after, int limit) {
    this.before = before;
    this.after = after;
    this.limit = limit;
  }

  /** Counts the keys by their change, and shows the first {@code limit} keys of each change. */
  static ObjectNode of(
      String operator,
      @Nullable OperatorReader old,
      @Nullable OperatorReader now,
      Path scratch,
      int limit)
      throws IOException {
    try (Side before = new Side(old, scratch);
        Side after = new Side(now, scratch)) {
      StateDiff diff = new StateDiff(before, after, limit);
      while (before.hasRow || after.hasRow) {
        diff.compareKey();
      }
      ObjectNode json = JsonNodeFactory.instance.objectNode().put("operator", operator);
      CHANGES.forEach(change -> json.put(change, diff.counts.getOrDefault(change, 0L)));
      ArrayNode keys =
          json.put("unchanged", diff.counts.getOrDefault("unchanged", 0L)).putArray("keys");
      CHANGES.forEach(change -> keys.addAll(diff.shown.getOrDefault(change, List.of())));
      return json;
    }
  }

  /** Consumes the rows of the next key from both sides. */
  private void compareKey() throws IOException {
    Side first = !after.hasRow || (before.hasRow && order() <= 0) ? before : after;
    byte[] owner = first.rows().owner();
    String change = !before.isAt(owner) ? "added" : after.isAt(owner) ? "changed" : "removed";
    boolean wanted = counts.getOrDefault(change, 0L) < limit;
    List<JsonNode> rows = new ArrayList<>();
    long different = 0;
    while (before.isAt(owner) || after.isAt(owner)) {
      int order = !after.isAt(owner) ? -1 : !before.isAt(owner) ? 1 : order();
      if (order != 0 || !before.hasValueOf(after)) {
        different++;
        if (wanted && rows.size() < MAX_ROWS) {
          rows.add(row(order));
        }
      }
      if (order <= 0) {
        before.advance();
      }
      if (order >= 0) {
        after.advance();
      }
    }
    counts.merge(different == 0 ? "unchanged" : change, 1L, Long::sum);
    if (wanted && different > 0) {
      ObjectNode key = JsonNodeFactory.instance.objectNode();
      key.set("key", first.keys.show(StateLayout.keyOf(owner)));
      key.put("change", change).put("differentRows", different).putArray("rows").addAll(rows);
      shown.computeIfAbsent(change, any -> new ArrayList<>()).add(key);
    }
  }

  private int order() {
    return before.rows().comparePosition(after.rows());
  }

  private ObjectNode row(int order) throws IOException {
    ObjectNode row = JsonNodeFactory.instance.objectNode();
    row.put("state", (order <= 0 ? before : after).rows().state().title());
    if (order <= 0) {
      row.set("before", value(before.rows()));
    }
    if (order >= 0) {
      row.set("after", value(after.rows()));
    }
    return row;
  }

  private JsonNode value(RowsByKey rows) throws IOException {
    if (rows.bytes() > MAX_SHOWN_ROW_BYTES || shownBytes > MAX_SHOWN_BYTES) {
      return TextNode.valueOf("(" + Words.bytes(rows.value().length) + ")");
    }
    shownBytes += rows.bytes();
    StateLayout state = rows.state();
    ArrayNode entries = JsonNodeFactory.instance.arrayNode();
    var unused =
        state.entries(rows.row(), rows.value(), entry -> !entries.add(state.show(entry)).isEmpty());
    return state.kind() == StateLayout.Kind.LIST ? entries : entries.path(0);
  }
}
