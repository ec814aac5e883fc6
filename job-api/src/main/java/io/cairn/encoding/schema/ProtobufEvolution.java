package io.cairn.encoding.schema;

import io.cairn.encoding.schema.Schema.Field;
import io.cairn.encoding.schema.Schema.ProtobufType;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks whether a new version of a protobuf message can read the bytes of an old one. Fields are
 * compared by number, because names are not encoded. The rules follow "Updating a message type" in
 * the protobuf language guide, except that changes which may truncate values are refused. This
 * class is not thread-safe.
 */
final class ProtobufEvolution {

  private final ProtobufType old;
  private final ProtobufType now;
  private final Set<Map.Entry<String, String>> compared = new HashSet<>();

  ProtobufEvolution(ProtobufType old, ProtobufType now) {
    this.old = old;
    this.now = now;
  }

  Optional<String> difference() {
    compared.clear();
    return difference(old.root(), now.root());
  }

  private Optional<String> difference(String oldMessage, String newMessage) {
    if (!compared.add(Map.entry(oldMessage, newMessage))) {
      return Optional.empty(); // The message is recursive, and this pair is already being compared.
    }
    SortedMap<Integer, Field> before = old.fields(oldMessage);
    for (Map.Entry<Integer, Field> entry : now.fields(newMessage).entrySet()) {
      String place = "field " + entry.getKey() + " of message " + newMessage;
      Field is = entry.getValue();
      Field was = before.get(entry.getKey());
      if (was == null) {
        if (is.label().equals("required")) {
          return Optional.of(place + " is new and required, but old values lack it");
        }
        continue;
      }
      if (!sameForm(was, is)) {
        return Optional.of(place + " was " + was.shown() + ", is " + is.shown());
      }
      if (joinsOthers(entry.getKey(), was, before, now.fields(newMessage))) {
        return Optional.of(
            place
                + " has moved into oneof "
                + is.oneof()
                + " together with another existing field");
      }
      if (!is.message().isEmpty()) {
        Optional<String> difference = difference(was.message(), is.message());
        if (difference.isPresent()) {
          return difference;
        }
      }
    }
    return Optional.empty();
  }

  /** Returns whether two fields are encoded alike. A required field may become optional. */
  private static boolean sameForm(Field was, Field is) {
    boolean optional = was.label().equals("optional") || was.label().equals("required");
    return was.kind().equals(is.kind())
        && (was.label().equals(is.label()) || (optional && is.label().equals("optional")));
  }

  /**
   * Returns whether a field has moved into the same {@code oneof} as another field, although an old
   * message may have both fields set. Reading such a message would lose one of the two.
   */
  private static boolean joinsOthers(
      int number, Field was, SortedMap<Integer, Field> before, SortedMap<Integer, Field> after) {
    Field is = after.getOrDefault(number, was);
    if (is.oneof().isEmpty()) {
      return false;
    }
    for (Map.Entry<Integer, Field> other : after.entrySet()) {
      Field otherBefore = before.get(other.getKey());
      if (other.getKey() != number
          && otherBefore != null
          && other.getValue().oneof().equals(is.oneof())
          && !together(was, otherBefore)) {
        return true;
      }
    }
    return false;
  }

  private static boolean together(Field one, Field other) {
    return !one.oneof().isEmpty() && one.oneof().equals(other.oneof());
  }

  ProtobufType merged() {
    SortedMap<String, SortedMap<Integer, Field>> types = new TreeMap<>();
    now.types().forEach((name, fields) -> types.put(name, new TreeMap<>(fields)));
    compared.clear();
    merge(old.root(), now.root(), types);
    return new ProtobufType(now.root(), types);
  }

  private void merge(
      String oldMessage, String newMessage, SortedMap<String, SortedMap<Integer, Field>> types) {
    if (!compared.add(Map.entry(oldMessage, newMessage))) {
      return;
    }
    SortedMap<Integer, Field> fields = types.computeIfAbsent(newMessage, n -> new TreeMap<>());
    old.fields(oldMessage)
        .forEach(
            (number, was) -> {
              Field is = fields.putIfAbsent(number, was);
              if (!was.message().isEmpty()) {
                merge(was.message(), is == null ? was.message() : is.message(), types);
              }
            });
  }
}
