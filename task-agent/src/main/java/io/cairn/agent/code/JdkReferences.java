package io.cairn.agent.code;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.runtime.ObjectMethods;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the JDK's own static fields and threads from referring to the class loader of a job that
 * has ended. Each such field or thread would hold only one loader, but that can be tens of
 * megabytes of classes. Any thread may call this class.
 */
final class JdkReferences {
  /**
   * A record that replaces a job's record class in the JDK's caches. Its component must not be an
   * {@code Object}, or the JDK would not need to adapt its method handles.
   */
  private record Placeholder(String text) {}

  private JdkReferences() {}

  /**
   * Starts the thread that serves all timeouts of {@link CompletableFuture}. That thread never
   * ends, and it keeps the class loaders of the code that starts it. So call this before any job's
   * code runs.
   */
  static void startSharedThreads() {
    var unused = new CompletableFuture<Boolean>().completeOnTimeout(true, 0, TimeUnit.SECONDS);
  }

  /**
   * Makes Java 17 forget the record classes for which it has last generated {@code equals}, {@code
   * hashCode} and {@code toString}. The JDK keeps those classes in static method handles until the
   * next record needs these methods.
   */
  static void forgetRecords() throws ReflectiveOperationException {
    MethodHandles.Lookup lookup = MethodHandles.lookup();
    MethodHandle text = lookup.findGetter(Placeholder.class, "text", String.class);
    for (String method : List.of("equals", "hashCode", "toString")) {
      try {
        var unused =
            ObjectMethods.bootstrap(
                lookup, method, MethodHandle.class, Placeholder.class, "text", text);
      } catch (Throwable e) { // the method declares this type
        throw new ReflectiveOperationException(e);
      }
    }
  }
}
