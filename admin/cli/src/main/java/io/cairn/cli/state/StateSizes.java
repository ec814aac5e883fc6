package io.cairn.cli.state;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.RowsByKey;
import io.cairn.statereader.StateLayout;
import io.cairn.statereader.StoredOperator;
import io.cairn.statereader.rows.RowCursor;
import io.cairn.statereader.values.ValueCodec;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.IntFunction;

/** Adds up the sizes of one operator's rows by state, key and key group, in one scan. */
final class StateSizes {
  private static final Comparator<KeySize> SMALLEST_FIRST =
      Comparator.comparingLong(key -> key.bytes);

  private final OperatorReader reader;
  private final int limit;
  private final Map<String, StateSize> states = new HashMap<>();
  private final PriorityQueue<KeySize> largest = new PriorityQueue<>(SMALLEST_FIRST);
  private final long[] groupBytes;
  private long keys;

  private static final class StateSize {
    private long keys;
    private long rows;
    private long bytes;
  }

  private static final class KeySize {
    private final byte[] owner;
    private long rows;
    private long bytes;
    private String largestState = "";
    private long largestStateBytes;

    KeySize(byte[] owner) {
      this.owner = owner;
    }
  }

  private StateSizes(OperatorReader reader, int limit) {
    this.reader = reader;
    this.limit = limit;
    this.groupBytes = new long[reader.operator().keyGroups()];
  }

  /** Returns the sizes, with the {@code limit} largest keys. */
  static ObjectNode of(OperatorReader reader, Path scratch, int limit) throws IOException {
    StateSizes sizes = new StateSizes(reader, limit);
    try (RowsByKey rows = new RowsByKey(reader, scratch, true)) {
      for (boolean more = rows.next(); more; ) {
        more = sizes.addKey(rows);
      }
    }
    return sizes.json();
  }

  /** Consumes the rows of the cursor's current key. Returns whether another key follows. */
  private boolean addKey(RowsByKey rows) throws IOException {
    KeySize key = new KeySize(rows.owner());
    boolean more = true;
    while (more && Arrays.equals(rows.owner(), key.owner)) {
      StateLayout layout = rows.state();
      StateSize state = sizeOf(layout);
      long bytes = 0;
      while (more && rows.state() == layout && Arrays.equals(rows.owner(), key.owner)) {
        bytes += rows.bytes();
        state.rows++;
        key.rows++;
        more = rows.next();
      }
      state.keys++;
      state.bytes += bytes;
      key.bytes += bytes;
      if (bytes > key.largestStateBytes) {
        key.largestStateBytes = bytes;
        key.largestState = layout.title();
      }
    }
    keys++;
    groupBytes[StateLayout.keyGroup(key.owner)] += key.bytes;
    if (largest.size() < limit || key.bytes > largest.element().bytes) {
      largest.add(key);
      if (largest.size() > limit) {
        largest.remove();
      }
    }
    return more;
  }

  private StateSize sizeOf(StateLayout layout) {
    return states.computeIfAbsent(layout.name(), name -> new StateSize());
  }

  private ObjectNode json() throws IOException {
    StoredOperator operator = reader.operator();
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("operator", operator.id());
    json.put("storedBytes", operator.stateBytes()).put("keys", keys);
    json.put("bytes", Arrays.stream(groupBytes).sum());
    json.putArray("states").addAll(statesJson());
    ArrayNode shown = json.putArray("largestKeys");
    ValueCodec codec = reader.keys();
    for (KeySize key : largest.stream().sorted(SMALLEST_FIRST.reversed()).toList()) {
      int group = StateLayout.keyGroup(key.owner);
      ObjectNode one = shown.addObject().set("key", codec.show(StateLayout.keyOf(key.owner)));
      one.put("bytes", key.bytes).put("rows", key.rows).put("largestState", key.largestState);
      one.put("keyGroup", group).put("task", operator.taskName(taskOf(group)));
    }
    long[] taskBytes = new long[operator.tasks().size()];
    for (int group = 0; group < groupBytes.length; group++) {
      taskBytes[taskOf(group)] += groupBytes[group];
    }
    json.set("keyGroupSkew", skew(groupBytes, String::valueOf));
    return json.set("taskSkew", skew(taskBytes, operator::taskName));
  }

  private List<ObjectNode> statesJson() throws IOException {
    List<ObjectNode> all = new ArrayList<>();
    for (StateLayout layout : reader.states()) {
      StateSize size = sizeOf(layout);
      if (layout.kind() == StateLayout.Kind.BLOCKS) {
        for (RowCursor rows = reader.sizes(layout.name()); rows.next(); size.rows++) {
          size.bytes += rows.key().length + rows.valueBytes();
        }
      }
      ObjectNode one = JsonNodeFactory.instance.objectNode().put("name", layout.title());
      one.put("kind", layout.kindForUsers()).put("keys", size.keys).put("rows", size.rows);
      all.add(one.put("bytes", size.bytes).put("storedBytes", reader.storedBytes(layout)));
    }
    all.sort(Comparator.comparingLong(state -> -state.path("bytes").asLong()));
    return all;
  }

  private int taskOf(int group) {
    return KeyGroups.ownerOf(group, groupBytes.length, reader.operator().tasks().size());
  }

  private static ObjectNode skew(long[] bytes, IntFunction<String> name) {
    int most = 0;
    for (int i = 1; i < bytes.length; i++) {
      most = bytes[i] > bytes[most] ? i : most;
    }
    double mean = Arrays.stream(bytes).average().orElse(0);
    ObjectNode skew = JsonNodeFactory.instance.objectNode().put("largest", name.apply(most));
    skew.put("largestBytes", bytes[most]).put("meanBytes", Math.round(mean));
    skew.put("ratio", mean == 0 ? 1 : Math.round(100 * bytes[most] / mean) / 100.0);
    Arrays.stream(bytes).forEach(skew.putArray("bytes")::add);
    return skew;
  }
}
