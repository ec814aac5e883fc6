package io.cairn.trial;

import io.cairn.local.LocalJobException;
import java.util.Arrays;
import java.util.Optional;

/** Explains the failure of code that has tried to change an unmodifiable list, set or map. */
final class UnmodifiableCollections {

  private UnmodifiableCollections() {}

  /** Returns the place in the job's code and the cure, if that is why a task has failed. */
  static Optional<String> reason(LocalJobException failure) {
    String message = String.valueOf(failure.getMessage());
    for (Throwable at = failure.getCause(); at != null; at = at.getCause()) {
      // The cause is a copy, whose message begins with the class of the original.
      boolean refused = String.valueOf(at.getMessage()).startsWith("UnsupportedOperationException");
      StackTraceElement[] frames = at.getStackTrace();
      if (refused && frames.length > 0 && isOfUnmodifiable(frames[0]) && message.contains("/")) {
        String operator = message.substring(0, message.indexOf('/'));
        return Arrays.stream(frames)
            .filter(frame -> !frame.getClassName().startsWith("java."))
            .findFirst()
            .map(caller -> explain(operator, caller));
      }
    }
    return Optional.empty();
  }

  private static boolean isOfUnmodifiable(StackTraceElement frame) {
    return frame.getClassName().startsWith("java.util.Collections$Unmodifiable")
        || frame.getClassName().startsWith("java.util.ImmutableCollections");
  }

  private static String explain(String operator, StackTraceElement caller) {
    return ("operator '%s' or a step next to it changes an unmodifiable collection at %s:%d; the"
            + " lists, sets and maps in state and in records cannot be changed, so change a copy,"
            + " and store it with put(…), or use a ListState or a MapState")
        .formatted(operator, caller.getFileName(), caller.getLineNumber());
  }
}
