package io.cairn.flink.adapter.secret;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A copy of a failure without the secrets in its messages. A JDBC driver, for example, quotes the
 * whole URL that it rejects. The copy's message begins with the class of the original.
 */
public final class HiddenFailure extends Exception {
  private static final long serialVersionUID = 1L;

  private HiddenFailure(String message) {
    super(message);
  }

  /** Returns a copy of the failure, or the failure itself if {@code hide} changes nothing in it. */
  static Exception unlessClean(Exception failure, UnaryOperator<String> hide) {
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    return hide.apply(trace.toString()).equals(trace.toString())
        ? failure
        : copy(failure, hide, Collections.newSetFromMap(new IdentityHashMap<>()));
  }

  private static HiddenFailure copy(
      Throwable original, UnaryOperator<String> hide, Set<Throwable> copied) {
    HiddenFailure copy = new HiddenFailure(hide.apply(original.toString()));
    copy.setStackTrace(original.getStackTrace());
    if (copied.add(original)) { // Causes can form a cycle.
      Throwable cause = original.getCause();
      if (cause != null) {
        copy.initCause(copy(cause, hide, copied));
      }
      for (Throwable suppressed : original.getSuppressed()) {
        copy.addSuppressed(copy(suppressed, hide, copied));
      }
    }
    return copy;
  }
}
