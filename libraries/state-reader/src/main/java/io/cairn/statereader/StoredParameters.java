package io.cairn.statereader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.api.ParameterStore;
import io.cairn.api.ParameterStore.Generation;
import io.cairn.statereader.values.JsonText;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.entries.ParameterEntry;
import java.io.IOException;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Uses the parameters in a checkpoint to show a key's state as the job has declared it, and not in
 * the form in which it is stored.
 */
final class StoredParameters {
  private static final String UNKNOWN_TIME = Instant.ofEpochMilli(Long.MIN_VALUE).toString();
  private static final String NUMBERED = "aggregate_";

  /** The parameters of the key's group, or null if the checkpoint has none. */
  private final @Nullable ParameterEntry entry;

  private StoredParameters(@Nullable ParameterEntry entry) {
    this.entry = entry;
  }

  static StoredParameters of(OperatorReader.Task task, int keyGroup) throws IOException {
    for (String name : List.of(OperatorStateNames.PARAMETERS, OperatorStateNames.PARAMETER_HINTS)) {
      var list = task.rows().operatorState().get(name);
      for (byte[] element : list == null ? List.<byte[]>of() : list.elements()) {
        ParameterEntry entry = ParameterEntry.of(element);
        if (entry.covers(keyGroup)) {
          return new StoredParameters(entry);
        }
      }
    }
    return new StoredParameters(null);
  }

  /** Shows an element of the list of parameters, with the current values of each state. */
  static JsonNode show(byte[] element) {
    try {
      ParameterEntry entry = ParameterEntry.of(element);
      ObjectNode shown = JsonNodeFactory.instance.objectNode();
      shown.put("keyGroups", entry.firstKeyGroup() + "-" + entry.lastKeyGroup());
      ObjectNode states = shown.putObject("states");
      entry
          .states()
          .forEach(
              (state, all) ->
                  all.get(all.size() - 1).values().forEach(states.putObject(state)::put));
      return shown;
    } catch (IOException otherFormat) {
      return JsonText.hex(element);
    }
  }

  private Optional<String> value(String state, String parameter) {
    List<Generation> all = entry == null ? null : entry.states().get(state);
    return Optional.ofNullable(
        all == null ? null : all.get(all.size() - 1).values().get(parameter));
  }

  /**
   * Turns the rows of a state with a TTL into its entries. A later row replaces an earlier one with
   * the same map key. A value state is stored as a map with the single key 0.
   */
  void showTtlState(ObjectNode state) {
    Map<JsonNode, ObjectNode> newest = new LinkedHashMap<>();
    for (JsonNode row : state.path("value")) {
      ObjectNode shown = JsonNodeFactory.instance.objectNode().set("key", row.path("key"));
      JsonNode stored = row.path("value");
      if (stored.has("written")) {
        shown.set("value", stored.path("value"));
        shown.put("written", written(stored.path("written").asText()));
      } else {
        shown.set("value", stored); // Only the job's own serializer can take these bytes apart.
      }
      newest.put(row.path("key"), shown);
    }
    ArrayNode entries = JsonNodeFactory.instance.arrayNode().addAll(newest.values());
    boolean isValue =
        state.path("schema").asText().startsWith("spans<int,")
            && entries.size() == 1
            && entries.get(0).path("key").asInt() == 0;
    state.put("kind", isValue ? "value" : "map");
    state.set("value", isValue ? ((ObjectNode) entries.get(0)).without("key") : entries);
  }

  /** Returns a sentence about the TTL of a state. */
  String ttlNote(String state) {
    return "%s has a TTL%s; expired entries are shown until they are deleted."
        .formatted(state, value(state, ParameterStore.TTL).map(ttl -> " of " + ttl).orElse(""));
  }

  private String written(String time) {
    if (!time.equals(UNKNOWN_TIME)) {
      return time;
    }
    return entry == null || entry.firstWatermark() == Long.MIN_VALUE
        ? "before the first watermark"
        : Instant.ofEpochMilli(entry.firstWatermark()).toString();
  }

  /** Names the values of a pane after their aggregates, such as {@code count} and {@code sum}. */
  void nameAggregates(JsonNode pane) {
    Optional<String> names = value("panes", "aggregate");
    if (names.isPresent() && pane instanceof ObjectNode object && isCombined(pane.path("value"))) {
      ObjectNode named = JsonNodeFactory.instance.objectNode();
      addNamed(pane.path("value"), List.of(names.get().split(", ", -1)).iterator(), named);
      object.set("value", named);
    }
  }

  private static boolean isCombined(JsonNode value) {
    return value.has(NUMBERED + 1);
  }

  private static void addNamed(JsonNode combined, Iterator<String> names, ObjectNode named) {
    for (JsonNode member : combined) {
      if (isCombined(member)) {
        addNamed(member, names, named);
        continue;
      }
      String word = names.hasNext() ? names.next().split(" ", -1)[0] : "custom";
      String name = word;
      for (int number = 2; named.has(name); number++) {
        name = word + "_" + number;
      }
      named.set(name, member);
    }
  }
}
