package io.cairn.statereader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.statereader.rows.RowTooLargeException;
import io.cairn.statereader.values.PaneNodes;
import io.cairn.statereader.values.ValueCodec;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.BlockCopies;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds everything that an operator has stored for one key: its states, its open windows and its
 * timers. It fetches only the blocks in which the key can be, and its answer is bounded.
 */
public final class KeyLookup {
  /** The limit for the JSON of all entries together. An agent sends the answer in one message. */
  private static final int MAX_ANSWER_CHARACTERS = 512 << 10;

  /** The largest row that is read. It can hold a list of a million elements. */
  private static final int MAX_ROW_BYTES = 32 << 20;

  /**
   * The most bytes that are fetched to search one state that is ordered by time. That takes about a
   * second, and covers a key group of a state of 8 GiB with the default number of key groups.
   */
  private static final long MAX_SEARCH_BYTES = 64L << 20;

  private static final String TIMERS = "cairn.timers";
  private static final String EVENT_TIMERS = "cairn.timers.stream";
  private static final String PANES = "value<panes(";
  private static final String WINDOW_CUTS = "value<list(window-cut)>";
  private static final String PANE_TREE = "map<pane-node-address,pane-node(";

  private final OperatorReader reader;
  private final byte[] key;
  private final int limit;
  private final ArrayNode states = JsonNodeFactory.instance.arrayNode();
  private final SortedMap<Long, JsonNode> windows = new TreeMap<>();
  private final SortedSet<Timer> timers =
      new TreeSet<>(
          Comparator.comparingLong(Timer::millis)
              .thenComparing(Timer::time)
              .thenComparing(Timer::name));
  private final Set<String> notes = new LinkedHashSet<>();
  private final Set<String> withTtl = new LinkedHashSet<>();
  private int room = MAX_ANSWER_CHARACTERS;

  private record Timer(long millis, String time, String name) {}

  private KeyLookup(OperatorReader reader, byte[] key, int limit) {
    this.reader = reader;
    this.key = key;
    this.limit = limit;
  }

  /** Works like {@link #find(OperatorReader, String, int)}, without the job's own serializers. */
  public static ObjectNode find(
      BlobStore store, StoredOperator operator, String typedKey, int limit) throws IOException {
    try (OperatorReader reader =
        new OperatorReader(store, operator, BlockCopies.none(), Map.of())) {
      return find(reader, typedKey, limit);
    }
  }

  /**
   * Looks up a key. docs/inspecting-state.md describes the answer.
   *
   * @param limit the most entries of each state, and the most windows and timers
   * @throws InspectException if the operator has no keys, or the text is not one of them
   * @throws IOException if the checkpoint is damaged, or was deleted meanwhile
   */
  public static ObjectNode find(OperatorReader reader, String typedKey, int limit)
      throws IOException {
    return new KeyLookup(reader, reader.parseKey(typedKey), limit).answer();
  }

  private ObjectNode answer() throws IOException {
    StoredOperator operator = reader.operator();
    int keyGroup = reader.keyGroupOf(key);
    int instance = KeyGroups.ownerOf(keyGroup, operator.keyGroups(), operator.tasks().size());
    for (StateLayout state : reader.layouts(reader.task(instance).schemas())) {
      try {
        read(state);
      } catch (RowTooLargeException e) {
        notes.add(state.name() + " is too large to show: " + e.getMessage() + ".");
      } catch (SchemaVersions.NeedsCode e) {
        ObjectNode found = states.addObject().put("name", state.name());
        found.put("kind", state.kind().word()).put("schema", state.schema());
        found.putNull("value").put("truncated", true);
        notes.add(e.getMessage() + ".");
      }
    }
    ObjectNode answer = JsonNodeFactory.instance.objectNode().put("operator", operator.id());
    answer.set("key", reader.keys().show(key));
    answer.put("keySchema", reader.keySchema().orElse(""));
    answer.put("keyGroup", keyGroup).put("task", operator.taskName(instance));
    answer.put("found", !states.isEmpty() || !windows.isEmpty() || !timers.isEmpty());
    showAsDeclared(StoredParameters.of(reader.task(instance), keyGroup));
    answer.set("states", states);
    answer.putArray("windows").addAll(first(windows.values(), "windows"));
    ArrayNode due = answer.putArray("timers");
    for (Timer timer : first(timers, "timers")) {
      due.addObject()
          .put("time", timer.time())
          .put("at", time(timer.millis()))
          .put("name", timer.name());
    }
    notes.forEach(answer.putArray("notes")::add);
    answer.put("fetchedBytes", reader.files().fetchedBytes());
    return answer.put("stateBytes", operator.stateBytes());
  }

  private void showAsDeclared(StoredParameters parameters) {
    windows.values().forEach(parameters::nameAggregates);
    for (JsonNode state : states) {
      if (withTtl.contains(state.path("name").asText())) {
        parameters.showTtlState((ObjectNode) state);
        notes.add(parameters.ttlNote(state.path("name").asText()));
      }
    }
  }

  private <T> List<T> first(Collection<T> all, String what) {
    if (all.size() > limit) {
      notes.add("Only the first " + limit + " " + what + " are shown.");
    }
    return all.stream().limit(limit).toList();
  }

  private void read(StateLayout state) throws IOException {
    String schema = state.schema();
    if (state instanceof DecodedTable table && state.kind() == StateLayout.Kind.TIMERS) {
      readFlinkTimers(table);
    } else if (state.name().equals(TIMERS) || state.name().startsWith(TIMERS + ".")) {
      readTimers(state);
    } else if (schema.startsWith(PANE_TREE)) {
      readPaneTree(state);
    } else if (schema.startsWith(PANES) && !state.values().hasOpaqueParts()) {
      visit(state, entry -> addPanes(state, entry));
    } else if (state.kind() == StateLayout.Kind.TABLE) {
      notes.add(state.title() + " was not searched, because it cannot be decoded.");
    } else if (state.kind() != StateLayout.Kind.BLOCKS && !schema.equals(WINDOW_CUTS)) {
      readState(state);
    }
  }

  private void visit(StateLayout state, StateLayout.EntryVisitor visitor) throws IOException {
    long until = reader.files().fetchedBytes() + MAX_SEARCH_BYTES;
    KeyRows rows =
        new KeyRows(reader, state, key, MAX_ROW_BYTES, () -> reader.files().fetchedBytes() < until);
    boolean wanted = true;
    while (wanted && rows.next()) {
      wanted = state.entries(rows.key(), rows.value(), visitor);
    }
    if (rows.hasGivenUp()) {
      notes.add(
          "Only the earliest part of "
              + state.name()
              + " was searched, because the key's group is large; 'cairn state export"
              + " --key' searches all of it.");
    }
  }

  private void readState(StateLayout state) throws IOException {
    ArrayNode entries = JsonNodeFactory.instance.arrayNode();
    boolean[] cut = {false};
    visit(
        state,
        entry -> {
          JsonNode shown = entries.size() < limit && isSmall(entry) ? state.show(entry) : null;
          cut[0] = shown == null || !fits(shown);
          if (!cut[0]) {
            entries.add(shown);
          }
          return !cut[0];
        });
    if (entries.isEmpty() && !cut[0]) {
      return;
    }
    ObjectNode found = states.addObject().put("name", state.title());
    found.put("kind", state.hasTtl() ? state.kind().word() : state.kindForUsers());
    found.put("schema", state.schema());
    found.set("value", state.kind() == StateLayout.Kind.VALUE ? entries.get(0) : entries);
    found.put("truncated", cut[0]);
    if (state.hasTtl()) {
      withTtl.add(state.name());
    }
    if (cut[0]) {
      noteCut(state);
    }
    if (state.parts().stream().anyMatch(part -> part.codec().hasOpaqueParts())) {
      notes.add(
          "The job's own serializer wrote "
              + state.name()
              + "; 'cairn state get --jar' decodes it.");
    }
  }

  private void noteCut(StateLayout state) {
    notes.add(
        state.title() + " has more than is shown; 'cairn state export --key' writes all of it.");
  }

  private boolean isSmall(StateLayout.Entry entry) {
    return entry.subKey().length + entry.value().length <= room;
  }

  /** Takes room for a value in the answer, or returns false if there is not enough. */
  private boolean fits(JsonNode value) {
    int length = value.toString().length() + 1;
    boolean fits = length <= room;
    room -= fits ? length : 0;
    return fits;
  }

  private void readTimers(StateLayout state) throws IOException {
    String time = state.name().startsWith(EVENT_TIMERS) ? "event" : "processing";
    int before = timers.size();
    visit(
        state,
        entry -> {
          if (state.kind() == StateLayout.Kind.TIMERS) {
            // The row of a named timer may be out of date. Its setting has the time that counts.
            if (entry.subKey().length == Integer.BYTES) {
              timers.add(new Timer(longAt(entry.number(), 0), time, ""));
            }
          } else if (state.name().equals(TIMERS)) {
            timers.add(new Timer(longAt(entry.subKey(), 0), time, ""));
          } else if (longAt(entry.value(), 0) != Long.MAX_VALUE) {
            String name = state.show(entry).path("key").asText();
            timers.add(new Timer(longAt(entry.value(), 0), time, name));
          }
          return timers.size() - before <= limit;
        });
  }

  /** The window of a timer takes the place of its name. */
  private void readFlinkTimers(DecodedTable state) throws IOException {
    String time = state.isInEventTime() ? "event" : "processing";
    int before = timers.size();
    visit(
        state,
        entry -> {
          String window = state.show(entry).path("window").toString();
          timers.add(new Timer(longAt(entry.number(), 0), time, window));
          return timers.size() - before <= limit;
        });
  }

  private boolean addPanes(StateLayout state, StateLayout.Entry entry) {
    if (!isSmall(entry)) {
      noteCut(state);
      return false;
    }
    for (JsonNode pane : state.show(entry)) {
      if (!addWindow(state, Instant.parse(pane.path("start").asText()).toEpochMilli(), pane)) {
        return false;
      }
    }
    return true;
  }

  private boolean addWindow(StateLayout state, long start, JsonNode pane) {
    if (!fits(pane)) {
      noteCut(state);
      return false;
    }
    windows.put(start, pane);
    return windows.size() <= limit;
  }

  /** Reads the leaves of a tree. They come first, and the header with the pane's length last. */
  private void readPaneTree(StateLayout state) throws IOException {
    String schema = state.schema();
    ValueCodec accumulators =
        ValueCodec.of(schema.substring(PANE_TREE.length(), schema.length() - 2), reader.custom());
    SortedMap<Long, byte[]> panes = new TreeMap<>();
    long[] paneMillis = {0};
    long[] bytes = {0};
    visit(
        state,
        entry -> {
          int level = entry.subKey()[0];
          for (var slot : PaneNodes.slots(entry.value()).entrySet()) {
            byte[] content = slot.getValue().orElse(null);
            if (content != null && level < 0) {
              paneMillis[0] = longAt(content, 0);
            } else if (content != null && level == 0 && panes.size() <= limit && bytes[0] <= room) {
              long position = longAt(entry.subKey(), 1) * PaneNodes.SLOTS + slot.getKey();
              panes.put(position ^ Long.MIN_VALUE, content);
              bytes[0] += content.length;
            }
          }
          return true;
        });
    for (Map.Entry<Long, byte[]> pane : panes.entrySet()) {
      long start = pane.getKey() * paneMillis[0];
      ObjectNode window = JsonNodeFactory.instance.objectNode();
      window.put("start", time(start)).put("end", time(start + paneMillis[0]));
      if (!addWindow(state, start, window.set("value", accumulators.show(pane.getValue())))) {
        return;
      }
    }
  }

  private static long longAt(byte[] bytes, int position) {
    return ByteBuffer.wrap(bytes).getLong(position);
  }

  private static String time(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }
}
