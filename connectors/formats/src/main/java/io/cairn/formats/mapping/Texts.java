package io.cairn.formats.mapping;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.UUID;

/** Converts raw values from files to strings, characters, byte arrays, booleans and UUIDs. */
final class Texts {

  private Texts() {}

  /** Converts any scalar value to a string. Bytes are accepted only if they are valid UTF-8. */
  static String text(Object found, SpellingRules spelling) {
    if (found instanceof String text) {
      return text;
    }
    if (found instanceof byte[] bytes) {
      try {
        return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      } catch (CharacterCodingException e) {
        throw new IllegalArgumentException("it is not valid UTF-8", e);
      }
    }
    if (found instanceof Object[] || found instanceof Iterable) {
      throw new IllegalArgumentException("it is not a scalar value");
    }
    return found instanceof BigDecimal number ? number.toPlainString() : found.toString();
  }

  static char character(Object found, SpellingRules spelling) {
    String text = text(found, spelling);
    if (text.length() != 1) {
      throw new IllegalArgumentException("it has " + text.length() + " characters");
    }
    return text.charAt(0);
  }

  static byte[] bytes(Object found, SpellingRules spelling) {
    return found instanceof byte[] bytes
        ? bytes
        : Base64.getDecoder().decode(text(found, spelling));
  }

  static boolean bool(Object found, SpellingRules spelling) {
    if (found instanceof Boolean bool) {
      return bool;
    }
    return spelling.bool(text(found, spelling));
  }

  static UUID uuid(Object found, SpellingRules spelling) {
    if (found instanceof UUID id) {
      return id;
    }
    if (found instanceof byte[] bytes && bytes.length == 2 * Long.BYTES) {
      ByteBuffer both = ByteBuffer.wrap(bytes);
      return new UUID(both.getLong(), both.getLong());
    }
    String text = text(found, spelling);
    UUID id = UUID.fromString(text);
    if (text.length() != id.toString().length()) {
      throw new IllegalArgumentException("it is not a full-length UUID");
    }
    return id;
  }
}
