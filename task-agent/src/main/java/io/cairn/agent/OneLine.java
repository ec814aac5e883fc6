package io.cairn.agent;

import io.cairn.process.text.ShortLine;
import io.cairn.process.text.UrlPasswords;
import org.jspecify.annotations.Nullable;

/**
 * Describes an exception in one human-readable line. This is needed because Hadoop puts whole stack
 * traces of its servers into its messages. The methods return even if a job's exception misbehaves;
 * see {@link Thrown}.
 */
public final class OneLine {

  /** The maximum length of a message. A longer one is truncated. */
  public static final int MAX_CHARS = 300;

  private OneLine() {}

  /**
   * Returns the class name and the first line of the message, such as {@code IllegalStateException:
   * no more}. If there is no message, the result names the place where the exception was thrown.
   */
  public static String of(Throwable thrown) {
    String name = Thrown.nameOf(thrown);
    @Nullable String message;
    try {
      message = Thrown.messageOf(thrown);
    } catch (Thrown.Unanswered e) {
      return name + " (its message cannot be read: " + e.getMessage() + ")" + place(thrown);
    }
    return message == null || message.isBlank() ? name + place(thrown) : name + ": " + of(message);
  }

  private static String place(Throwable thrown) {
    StackTraceElement[] frames = Thrown.framesOf(thrown);
    if (frames.length == 0) {
      return "";
    }
    return " at " + frame(frames[0]);
  }

  /** Formats a stack frame without the name of its class loader, which never varies. */
  static String frame(StackTraceElement at) {
    return new StackTraceElement(
            at.getClassName(), at.getMethodName(), at.getFileName(), at.getLineNumber())
        .toString();
  }

  /** Returns the text's first non-blank line, without the passwords of URLs. */
  public static String of(String text) {
    return ShortLine.cut(UrlPasswords.hide(ShortLine.first(text)), MAX_CHARS);
  }
}
