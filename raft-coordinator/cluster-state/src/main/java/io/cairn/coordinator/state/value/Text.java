package io.cairn.coordinator.state.value;

import io.cairn.coordinator.protocol.value.Utf8;

/** The length limits of texts that are stored in the replicated state. */
public final class Text {
  /** The maximum length of a reason or detail, in bytes of UTF-8. */
  public static final int MAX_REASON_BYTES = 512;

  /** The maximum length of a stack trace, in bytes of UTF-8. That is about 50 frames. */
  public static final int MAX_TRACE_BYTES = 6 << 10;

  /** The maximum length of a request id, nonce or host name, in characters. */
  public static final int MAX_NAME_LENGTH = 255;

  private Text() {}

  /** Returns the text, shortened to {@link #MAX_REASON_BYTES} without splitting a character. */
  public static String reason(String text) {
    return cut(text, MAX_REASON_BYTES);
  }

  /**
   * Returns the longest prefix of whole characters that has at most {@code maxBytes} bytes in
   * UTF-8.
   */
  public static String cut(String text, int maxBytes) {
    return Utf8.cut(text, maxBytes);
  }

  public static String name(String what, String text) {
    if (text.length() > MAX_NAME_LENGTH) {
      throw new IllegalArgumentException(
          what + " must have at most " + MAX_NAME_LENGTH + " characters, has " + text.length());
    }
    return text;
  }

  /**
   * Checks the lengths of the two values that every user command has: the request id and the user's
   * name.
   */
  public static void asked(String requestId, String who) {
    name("request id", requestId);
    name("who", who);
  }
}
