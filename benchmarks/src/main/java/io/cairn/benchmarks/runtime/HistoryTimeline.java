package io.cairn.benchmarks.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.localcluster.LocalCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Merges the event histories of a cluster's processes into one timeline, for profiling. */
final class HistoryTimeline {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern AT = Pattern.compile("\"at\":(\\d+)");

  /** These kinds of event are frequent, and mark no phase of a takeover. */
  private static final Set<String> OMITTED = Set.of("acks", "alignment", "ack-confirmed");

  /** The fields that are shown without their names. The fields in {@link #NAMED} follow them. */
  private static final List<String> VALUES = List.of("kind", "state", "agent", "operator");

  private static final List<String> NAMED =
      List.of("task", "attempt", "checkpoint", "bytes", "reason");

  private HistoryTimeline() {}

  /**
   * Returns a line for each event between two times of the wall clock, with the milliseconds since
   * the first of these times. All coordinators record the same events, so only the earliest record
   * of each is shown.
   */
  static List<String> of(LocalCluster cluster, long fromMillis, long toMillis) throws IOException {
    Map<String, Long> events = new LinkedHashMap<>();
    List<String> nodes = new ArrayList<>(cluster.coordinators());
    nodes.addAll(cluster.agents());
    for (String node : nodes) {
      String place = cluster.agents().contains(node) ? node : "  ";
      for (JsonNode event : read(cluster.history(node), fromMillis, toMillis)) {
        if (!OMITTED.contains(event.path("kind").asText())) {
          events.merge(place + describe(event), event.path("at").asLong() - fromMillis, Math::min);
        }
      }
    }
    return events.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(event -> String.format(Locale.ROOT, "%,10d ms  %s", event.getValue(), event.getKey()))
        .toList();
  }

  /** Returns the events of one process within a period. */
  static List<JsonNode> read(Path history, long fromMillis, long toMillis) throws IOException {
    List<JsonNode> events = new ArrayList<>();
    String text = new String(Files.readAllBytes(history), StandardCharsets.UTF_8);
    // The last line is incomplete if the process is writing it, or was killed while it did.
    for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
      Matcher at = AT.matcher(line);
      long millis = at.find() ? Long.parseLong(at.group(1)) : 0;
      if (millis >= fromMillis && millis <= toMillis) {
        events.add(JSON.readTree(line));
      }
    }
    return events;
  }

  private static String describe(JsonNode event) {
    StringBuilder text = new StringBuilder();
    for (String field : VALUES) {
      text.append(event.has(field) ? " " + event.path(field).asText() : "");
    }
    for (String field : NAMED) {
      text.append(event.has(field) ? ", " + field + " " + event.path(field).asText() : "");
    }
    return text.toString();
  }
}
