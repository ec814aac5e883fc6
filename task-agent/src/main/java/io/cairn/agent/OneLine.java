package io.cairn.agent;

import io.cairn.process.ShortLine;
import org.jspecify.annotations.Nullable;

/**
 * What was thrown, in one line for people: Hadoop puts whole stack traces of its servers into the
 * messages of its exceptions. Whatever a job's code has thrown, this returns; see {@link Thrown}.
 */
public final class OneLine {

  /** Longer texts are cut. */
  private static final int MAX_CHARS = 300;

  private OneLine() {}

  /**
   * The class, and the first line of the message: {@code IllegalStateException: no more}. Without a
   * message the place says more than the class alone.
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
    StackTraceElement at = frames[0]; // without its class loader, which is always the same
    return " at "
        + new StackTraceElement(
            at.getClassName(), at.getMethodName(), at.getFileName(), at.getLineNumber());
  }

  /** The first line of a text that is not blank. */
  public static String of(String text) {
    return ShortLine.cut(ShortLine.first(text), MAX_CHARS);
  }
}
