package io.cairn.process.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;

/**
 * One event that was read from a process's history file. In that file, the process logs what it
 * does, with one JSON object per line.
 *
 * @param at the process's wall clock in milliseconds since the epoch, for display only
 * @param seq the event's sequence number within one run of the process, starting at 1
 * @param node the id of the process, such as {@code c1}
 * @param kind the kind of event, such as {@code checkpoint}
 * @param fields the whole JSON object of the event
 */
public record HistoryEvent(long at, long seq, String node, String kind, JsonNode fields) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Parses a line. Returns empty if the line is not a complete event. The last line of a file can
   * be incomplete if the process was killed while writing it.
   */
  public static Optional<HistoryEvent> parse(String line) {
    try {
      if (JSON.readTree(line) instanceof ObjectNode tree && tree.path("at").isIntegralNumber()) {
        HistoryEvent event =
            new HistoryEvent(
                tree.path("at").asLong(),
                tree.path("seq").asLong(),
                tree.path("node").asText(),
                tree.path("kind").asText(),
                tree);
        return Optional.of(event);
      }
      return Optional.empty();
    } catch (JsonProcessingException torn) {
      return Optional.empty();
    }
  }

  /** Returns a field as text, or an empty string if it is absent. */
  public String text(String field) {
    return fields.path(field).asText("");
  }

  /** Returns a field as a number, or 0 if it is absent. */
  public long number(String field) {
    return fields.path(field).asLong(0);
  }

  /** Returns the integers of an array field, or an empty stream if it is absent. */
  public IntStream numbers(String field) {
    return StreamSupport.stream(fields.path(field).spliterator(), false).mapToInt(JsonNode::asInt);
  }
}
