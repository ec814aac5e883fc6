package io.cairn.jdbc;

import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the values of a key, in order to route records to the instances of a sink. The hash is the
 * same in every process. It is also the same for values that a database may treat as one key
 * although Java does not, such as 1.0 and 1.00, or strings that differ only in case.
 */
final class KeyHash {
  private KeyHash() {}

  static int of(@Nullable Object value) {
    if (value instanceof String text) {
      return ofText(text);
    } else if (value instanceof Enum<?> constant) {
      return ofText(constant.name());
    } else if (value instanceof BigDecimal || value instanceof Double || value instanceof Float) {
      // Adding 0.0 turns -0.0 into 0.0.
      return Double.hashCode(((Number) value).doubleValue() + 0.0);
    } else if (value instanceof Number number) {
      return Long.hashCode(number.longValue());
    } else if (value instanceof byte[] bytes) {
      return Arrays.hashCode(bytes);
    } else if (value instanceof OffsetDateTime time) {
      return Long.hashCode(time.toEpochSecond());
    }
    return value == null ? 0 : value.hashCode();
  }

  private static int ofText(String text) {
    int hash = 0;
    for (int i = 0; i < text.length(); i++) {
      char one = text.charAt(i);
      if (one != ' ') { // Many collations ignore trailing spaces.
        hash = 31 * hash + Character.toLowerCase(one);
      }
    }
    return hash;
  }
}
