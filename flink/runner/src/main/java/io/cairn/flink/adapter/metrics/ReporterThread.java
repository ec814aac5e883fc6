package io.cairn.flink.adapter.metrics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.flink.util.function.RunnableWithException;
import org.jspecify.annotations.Nullable;

/**
 * Makes all calls of one reporter on a thread of its own, so that the reporter can neither block
 * nor fail a task or another reporter. This class is thread-safe.
 */
final class ReporterThread {
  /** A call that takes longer counts as blocked. That is twice Flink's interval of reports. */
  static final Duration BLOCKED_AFTER = Duration.ofSeconds(20);

  /** The pause between two tries to start doubles up to this. A port may become free. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  /** These tries take seven minutes. They must end, because each may leak a socket or a thread. */
  private static final int MOST_STARTS = 20;

  private static final Duration WARN_EVERY = Duration.ofMinutes(10);

  /** With more waiting changes, the reporter does not hear of metrics that are gone again. */
  private static final int MOST_WAITING = 10_000;

  private record Change(Registration metric, boolean added) {}

  private final ReporterSettings settings;
  private final Callable<Optional<OpenReporter>> opener;
  private final Consumer<String> warnings;
  private final Thread thread;

  // These fields are guarded by this object.
  private final Set<Change> waiting = new LinkedHashSet<>();
  private final Map<String, Long> warnedNanos = new HashMap<>();
  private OptionalLong callSinceNanos = OptionalLong.empty();
  private boolean unavailable;
  private boolean closing;

  /**
   * Creates the thread, but does not start it.
   *
   * @param opener opens the reporter, or returns nothing if its factory does not exist
   */
  ReporterThread(
      ReporterSettings settings,
      Callable<Optional<OpenReporter>> opener,
      Consumer<String> warnings) {
    this.settings = settings;
    this.opener = opener;
    this.warnings = warnings;
    thread = new Thread(this::run, "metric-reporter-" + settings.name());
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  /**
   * Queues the news of a metric. A removed metric may refer to all the memory of its operator, so
   * it is not kept for a reporter that is away.
   */
  synchronized void changed(Registration metric, boolean added) {
    boolean behind = unavailable || waiting.size() > MOST_WAITING;
    if (added || !behind || !waiting.remove(new Change(metric, true))) {
      waiting.add(new Change(metric, added));
      notifyAll();
    }
  }

  /** Warns if the reporter is blocked at this time of {@link System#nanoTime}. */
  synchronized void check(long nowNanos) {
    if (callSinceNanos.isPresent()
        && nowNanos - callSinceNanos.getAsLong() > BLOCKED_AFTER.toNanos()) {
      unavailable = true;
      warn("is blocked", () -> "it is in " + Stream.of(thread.getStackTrace()).limit(8).toList());
    }
  }

  /** Asks the thread to pass on the waiting changes, and to close the reporter. */
  synchronized void beginClose() {
    closing = true;
    notifyAll();
  }

  /** Waits for the thread until a time of {@link System#nanoTime}, and then interrupts it. */
  void awaitClosed(long deadlineNanos) {
    try {
      TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNanos - System.nanoTime());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
  }

  private void run() {
    OpenReporter reporter = open();
    if (reporter == null) {
      return;
    }
    long intervalNanos = TimeUnit.NANOSECONDS.convert(reporter.interval());
    long dueNanos = System.nanoTime() + intervalNanos;
    while (await(dueNanos, true)) {
      for (Change change : take()) {
        call("has refused a metric", () -> reporter.notifyOf(change.metric(), change.added()));
      }
      if (System.nanoTime() - dueNanos >= 0) {
        call("cannot report", reporter::report);
        dueNanos = System.nanoTime() + intervalNanos;
      }
    }
    call("cannot be closed", reporter::close);
  }

  private @Nullable OpenReporter open() {
    List<Optional<OpenReporter>> opened = new ArrayList<>();
    long pauseNanos = TimeUnit.MILLISECONDS.toNanos(250);
    int starts = 0;
    do {
      call("cannot start", () -> opened.add(opener.call()));
      synchronized (this) {
        unavailable = opened.isEmpty() || opened.get(0).isEmpty();
      }
      if (!opened.isEmpty()) {
        if (opened.get(0).isEmpty()) {
          warnings.accept(settings.missing());
        }
        return opened.get(0).orElse(null);
      }
      pauseNanos = Math.min(2 * pauseNanos, LONGEST_PAUSE.toNanos());
    } while (++starts < MOST_STARTS && await(System.nanoTime() + pauseNanos, false));
    return null;
  }

  /** Waits for a deadline, and perhaps for changes. Returns false if the thread should end. */
  private synchronized boolean await(long deadlineNanos, boolean orChanges) {
    while (!orChanges || waiting.isEmpty()) {
      long left = deadlineNanos - System.nanoTime();
      if (closing || left <= 0) {
        return !closing;
      }
      try {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      } catch (InterruptedException e) {
        // The reporter outlives the attempt whose threads are interrupted. Only closing ends it.
      }
    }
    return true;
  }

  private synchronized List<Change> take() {
    List<Change> all = List.copyOf(waiting);
    waiting.clear();
    unavailable = false;
    return all;
  }

  private void call(String failure, RunnableWithException action) {
    calling(OptionalLong.of(System.nanoTime()));
    try {
      action.run();
    } catch (Throwable e) { // Whatever a reporter throws, the job and the reporter go on.
      String cause = e.getCause() == null ? e.toString() : e + ": " + e.getCause();
      String advice =
          cause.contains("configured port")
              ? "; each job needs a port of its own, so give a range such as 9249-9299"
              : "";
      warn(failure, () -> cause + advice);
    } finally {
      calling(OptionalLong.empty());
    }
  }

  private synchronized void calling(OptionalLong sinceNanos) {
    callSinceNanos = sinceNanos;
  }

  private synchronized void warn(String what, Supplier<String> why) {
    Long last = warnedNanos.get(what);
    if (last == null || System.nanoTime() - last > WARN_EVERY.toNanos()) {
      warnedNanos.put(what, System.nanoTime());
      warnings.accept(
          "the metric reporter '%s' %s, and the job goes on: %s"
              .formatted(settings.name(), what, why.get()));
    }
  }
}
