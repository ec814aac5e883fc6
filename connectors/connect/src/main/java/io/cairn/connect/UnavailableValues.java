package io.cairn.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the placeholder that Debezium returns for a value that is not in the log. PostgreSQL
 * stores large values separately (TOAST), and does not log them when an update leaves them
 * unchanged. The placeholder has a different form for each column type. This class is immutable.
 */
final class UnavailableValues {
  private static final String HEX = "hex:";

  private final ByteBuffer bytes;
  private final String text;

  /** The placeholder for an {@code hstore} column that is returned as JSON. */
  private final String json;

  /** For a column that is an array of UUIDs, the placeholder is an array with only this element. */
  private final String uuid;

  UnavailableValues(Map<String, String> settings) {
    String given =
        settings.getOrDefault("unavailable.value.placeholder", "__debezium_unavailable_value");
    byte[] placeholder =
        given.startsWith(HEX)
            ? HexFormat.of().parseHex(given.substring(HEX.length()))
            : given.getBytes(UTF_8);
    bytes = ByteBuffer.wrap(placeholder);
    text = new String(placeholder, UTF_8);
    json = "{\"" + text + "\":\"" + text + "\"}";
    uuid = UUID.nameUUIDFromBytes(placeholder).toString();
  }

  boolean isPlaceholder(@Nullable Object value) {
    if (value instanceof String string) {
      return string.equals(text) || string.equals(json);
    }
    if (value instanceof byte[] array) {
      return bytes.equals(ByteBuffer.wrap(array));
    }
    if (value instanceof ByteBuffer buffer) {
      return bytes.equals(buffer);
    }
    if (value instanceof Map<?, ?> map) {
      return map.size() == 1 && text.equals(map.get(text));
    }
    if (value instanceof List<?> list) {
      return (list.size() == 1 && (isPlaceholder(list.get(0)) || uuid.equals(list.get(0))))
          || spellsPlaceholder(list);
    }
    return false;
  }

  /**
   * Returns whether a list is the placeholder for an integer array. In that form, each byte of the
   * placeholder text is one element of the list.
   */
  private boolean spellsPlaceholder(List<?> list) {
    if (list.size() != bytes.limit()) {
      return false;
    }
    for (int i = 0; i < list.size(); i++) {
      if (!(list.get(i) instanceof Number number) || number.longValue() != bytes.get(i)) {
        return false;
      }
    }
    return true;
  }
}
