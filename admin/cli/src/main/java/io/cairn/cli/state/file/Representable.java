package io.cairn.cli.state.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.statereader.values.TimeNode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/** Replaces the parts of a value that a file cannot hold with the nearest ones that it can. */
final class Representable {
  /** The range of times that SQL engines accept. */
  private static final LocalDateTime FIRST = LocalDate.of(1, 1, 1).atStartOfDay();

  private static final LocalDateTime LAST = LocalDateTime.of(9999, 12, 31, 23, 59, 59);

  private Representable() {}

  /**
   * Returns the value itself if it needs no change.
   *
   * @param microseconds whether times must be whole microseconds within the years 1 to 9999
   */
  static JsonNode of(JsonNode value, boolean microseconds) {
    if (value instanceof TimeNode node) {
      Object time = microseconds ? time(node.time()) : node.time();
      return time.equals(node.time()) ? value : new TimeNode(time);
    }
    if (value.isTextual()) {
      // A char may be half of a surrogate pair, which UTF-8 cannot encode.
      boolean half =
          value.asText().length() == 1 && Character.isSurrogate(value.asText().charAt(0));
      return half ? TextNode.valueOf("\uFFFD") : value;
    }
    if (value instanceof ArrayNode array) {
      ArrayNode changed = null;
      for (int i = 0; i < array.size(); i++) {
        JsonNode element = of(array.get(i), microseconds);
        if (!element.equals(array.get(i))) {
          changed = changed == null ? array.arrayNode().addAll(array) : changed;
          changed.set(i, element);
        }
      }
      return changed == null ? array : changed;
    }
    return value instanceof ObjectNode object ? fields(object, microseconds) : value;
  }

  private static JsonNode fields(ObjectNode object, boolean microseconds) {
    ObjectNode changed = null;
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      JsonNode part = of(field.getValue(), microseconds);
      if (!part.equals(field.getValue())) {
        changed = changed == null ? object.objectNode().<ObjectNode>setAll(object) : changed;
        changed.set(field.getKey(), part);
      }
    }
    return changed == null ? object : changed;
  }

  private static Object time(Object time) {
    if (time instanceof Instant instant) {
      Instant first = FIRST.toInstant(ZoneOffset.UTC);
      Instant last = LAST.toInstant(ZoneOffset.UTC);
      return within(first, instant, last).truncatedTo(ChronoUnit.MICROS);
    } else if (time instanceof LocalDateTime local) {
      return within(FIRST, local, LAST).truncatedTo(ChronoUnit.MICROS);
    } else if (time instanceof LocalDate day) {
      return within(FIRST.toLocalDate(), day, LAST.toLocalDate());
    }
    return ((LocalTime) time).truncatedTo(ChronoUnit.MICROS);
  }

  private static <T extends Comparable<? super T>> T within(T first, T value, T last) {
    return value.compareTo(first) < 0 ? first : value.compareTo(last) > 0 ? last : value;
  }
}
