package io.cairn.coordinator.protocol.value;

import java.nio.charset.StandardCharsets;

/** Bounds the size of a string. */
public final class Utf8 {
  private Utf8() {}

  /** Returns the longest prefix of whole characters that has at most {@code maxBytes} bytes. */
  public static String cut(String text, int maxBytes) {
    if (text.length() <= maxBytes / 3) {
      return text;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= maxBytes) {
      return text;
    }
    int end = maxBytes;
    while (end > 0 && (bytes[end] & 0xc0) == 0x80) {
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8);
  }
}
