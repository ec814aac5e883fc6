package io.cairn.process.diagnostics;

import io.cairn.process.Release;
import io.cairn.process.text.PrivateText;
import io.cairn.process.text.VisibleText;
import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Describes the threads of this process for people. Reading their stacks pauses the JVM briefly.
 */
public final class ThreadDump {
  private static final int MAX_FRAMES = 128;

  /** Matches the names that Cairn gives the threads of tasks. */
  private static final Pattern TASK = Pattern.compile("job-\\d+/[a-z0-9_/+-]+");

  private ThreadDump() {}

  /** Returns the dump. A name that a job may have chosen is {@linkplain PrivateText private}. */
  public static String text() {
    ThreadMXBean bean = ManagementFactory.getThreadMXBean();
    ThreadInfo[] threads = bean.dumpAllThreads(true, false, MAX_FRAMES);
    Set<Long> own = ownThreads();
    StringBuilder text =
        new StringBuilder(
            "%d threads at %s, Cairn %s\n"
                .formatted(threads.length, Instant.now(), Release.name()));
    long[] deadlocked = bean.findDeadlockedThreads();
    if (deadlocked != null) {
      text.append("These threads are in a deadlock: ")
          .append(Arrays.toString(deadlocked))
          .append('\n');
    }
    for (ThreadInfo thread : threads) {
      String name = VisibleText.of(thread.getThreadName());
      boolean known = own.contains(thread.getThreadId()) || TASK.matcher(name).matches();
      text.append(
          "\n\"%s\" #%d %s\n"
              .formatted(
                  known ? name : PrivateText.of(name, List.of()),
                  thread.getThreadId(),
                  thread.getThreadState()));
      appendStack(thread, text);
    }
    return text.toString();
  }

  private static void appendStack(ThreadInfo thread, StringBuilder text) {
    if (thread.getLockOwnerId() > 0) {
      text.append(
          "    - waits for %s, which #%d holds\n"
              .formatted(thread.getLockName(), thread.getLockOwnerId()));
    }
    StackTraceElement[] frames = thread.getStackTrace();
    for (int depth = 0; depth < frames.length; depth++) {
      text.append("    at ").append(frames[depth]).append('\n');
      for (MonitorInfo monitor : thread.getLockedMonitors()) {
        if (monitor.getLockedStackDepth() == depth) {
          text.append("    - locked ").append(monitor).append('\n');
        }
      }
    }
    if (frames.length == MAX_FRAMES) {
      text.append("    ...\n");
    }
  }

  /** The threads of a job are in a group of that job, or have inherited its class loader. */
  @SuppressWarnings("deprecation") // Java 17 does not have the successor of getId.
  private static Set<Long> ownThreads() {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) {
      root = root.getParent();
    }
    Thread[] all = new Thread[2 * root.activeCount()];
    Set<Long> own = new HashSet<>();
    for (Thread thread : Arrays.copyOf(all, root.enumerate(all))) {
      ClassLoader loader = thread.getContextClassLoader();
      ThreadGroup group = thread.getThreadGroup();
      if (group != null
          && !String.valueOf(group.getName()).startsWith("job-")
          && (loader == null || loader.equals(ThreadDump.class.getClassLoader()))) {
        own.add(thread.getId());
      }
    }
    return own;
  }
}
