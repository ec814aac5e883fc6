package io.cairn.agent;

import io.cairn.process.ShortLine;
import org.jspecify.annotations.Nullable;

/**
 * Describes an exception in one human-readable line. This is needed because Hadoop puts whole stack
 * traces of its servers into its messages. The methods return even if a job's exception misbehaves;
 * see {@link Thrown}.
 */
public final class OneLine {

  /** The maximum length of a message. A longer one is truncated. */
  private static final int MAX_CHARS = 300;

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
    StackTraceElement at = frames[0]; // the class loader's name is left out, as it never varies
    return " at "
        + new StackTraceElement(
            at.getClassName(), at.getMethodName(), at.getFileName(), at.getLineNumber());
  }

  /** Returns the text's first non-blank line. */
  public static String of(String text) {
    return ShortLine.cut(ShortLine.first(text), MAX_CHARS);
  }
}
