package io.cairn.process;

import io.cairn.process.threads.Daemons;
import io.cairn.process.threads.WriteQueue;
import java.io.IOException;
import java.io.InputStream;

/**
 * Ends this process when its parent process ends, for whatever reason.
 *
 * <p>This process's standard input is a pipe that the parent keeps open. The kernel closes the pipe
 * when the parent dies, even after SIGKILL, and this class waits for that. It does so only if the
 * process was started with {@code -Dcairn.parent-watch=stdin}. A process that was started by hand
 * or by an init system is therefore not affected.
 */
public final class ParentWatch {
  /** The system property that enables the watch. */
  public static final String PROPERTY = "cairn.parent-watch";

  /** The only value of {@link #PROPERTY} that enables the watch. */
  public static final String STDIN = "stdin";

  private ParentWatch() {}

  /** Starts the watch if it is enabled. Call this once, at the start of {@code main}. */
  public static void startIfEnabled() {
    if (STDIN.equals(System.getProperty(PROPERTY))) {
      start(
          System.in,
          () -> {
            WriteQueue.flushAll();
            Runtime.getRuntime().halt(ExitCode.PARENT_GONE);
          });
    }
  }

  static Thread start(InputStream in, Runnable gone) {
    Thread thread = Daemons.of("parent-watch", () -> awaitEnd(in, gone));
    thread.start();
    return thread;
  }

  private static void awaitEnd(InputStream in, Runnable gone) {
    byte[] ignored = new byte[256];
    try {
      while (in.read(ignored) >= 0) {
        // Discard any input. Only the end of the stream matters.
      }
    } catch (IOException endOfPipe) {
      // A broken pipe also means that the parent is gone.
    }
    gone.run();
  }
}
