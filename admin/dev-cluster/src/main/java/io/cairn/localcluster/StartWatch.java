package io.cairn.localcluster;

import io.cairn.process.launch.ChildProcess;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Waits for processes to start, and regularly prints what it is waiting for. There is no fixed
 * timeout, because a start can take minutes on a busy machine. The wait fails only if a process
 * ends, or if all processes have become idle. A process that is waiting for a processor does not
 * count as idle. Only one thread may use an instance.
 */
final class StartWatch {
  private static final long POLL_MILLIS = 50;
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The interval between progress messages, so that the user does not suspect a hang. */
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** If no process has done any work for this long, the start has failed. */
  private static final long STANDSTILL_NANOS = TimeUnit.SECONDS.toNanos(60);

  /**
   * A process counts as having done work whenever it has spent this much more time running or
   * waiting for a processor. An idle JVM accumulates less than this within {@link
   * #STANDSTILL_NANOS}.
   */
  private static final long WORK_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Supplier<Collection<ChildProcess>> children;
  private final Consumer<String> progress;

  /** A process's total processor time, and the moment at which it was measured. */
  private record Work(long nanos, long atNanos) {}

  StartWatch(Supplier<Collection<ChildProcess>> children, Consumer<String> progress) {
    this.children = children;
    this.progress = progress;
  }

  /**
   * Waits until the list of missing processes is empty.
   *
   * @param missing returns the names of the processes that are still awaited
   * @param what a verb for progress messages, such as "register" in "waiting for a1, a2 to
   *     register"
   * @throws ChildFailedException if an awaited process ends, or no process makes progress
   */
  void await(Supplier<List<String>> missing, String what) throws InterruptedException {
    long begun = System.nanoTime();
    long looked = begun;
    long lastPrinted = begun;
    Map<Long, Work> before = Map.of();
    long moved = begun;
    for (List<String> rest = missing.get(); !rest.isEmpty(); rest = missing.get()) {
      requireAlive(rest);
      long now = System.nanoTime();
      if (now - looked >= LOOK_NANOS) {
        looked = now;
        Map<Long, Work> known = before;
        before =
            children.get().stream()
                .collect(Collectors.toMap(ChildProcess::pid, c -> next(c, known, now)));
        boolean works = before.values().stream().anyMatch(work -> work.atNanos() == now);
        moved = works ? now : moved;
      }
      if (now - moved > STANDSTILL_NANOS) {
        throw new ChildFailedException(
            String.join(", ", rest)
                + " failed to "
                + what
                + " in "
                + seconds(now - begun)
                + ", and no process makes progress any more:"
                + described(rest),
            List.of());
      }
      if (now - lastPrinted >= PROGRESS_NANOS) {
        lastPrinted = now;
        progress.accept(
            "waiting for "
                + String.join(", ", rest)
                + " to "
                + what
                + ", "
                + seconds(now - begun)
                + " now");
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private void requireAlive(List<String> names) {
    for (ChildProcess child : children.get()) {
      if (names.contains(child.name()) && !child.alive()) {
        throw new ChildFailedException(child.endedTooEarly(), List.of());
      }
    }
  }

  /**
   * Returns a new measurement if the process has done enough work since its previous measurement.
   * Otherwise returns the previous measurement.
   */
  private static Work next(ChildProcess child, Map<Long, Work> before, long now) {
    long nanos = workNanos(child.pid());
    Work last = before.get(child.pid());
    return last == null || nanos - last.nanos() >= WORK_NANOS ? new Work(nanos, now) : last;
  }

  /**
   * Returns how long a process's threads have run or waited for a processor. On systems other than
   * Linux, only the running time is available.
   */
  private static long workNanos(long pid) {
    Collection<ThreadTimes> threads = ThreadTimes.ofProcess(pid).values();
    if (threads.isEmpty()) {
      return ProcessHandle.of(pid)
          .flatMap(process -> process.info().totalCpuDuration())
          .orElse(Duration.ZERO)
          .toNanos();
    }
    return threads.stream().mapToLong(times -> times.runningNanos() + times.waitingNanos()).sum();
  }

  private String described(List<String> names) {
    return children.get().stream()
        .filter(child -> names.contains(child.name()))
        .map(ChildProcess::described)
        .collect(Collectors.joining());
  }

  private static String seconds(long nanos) {
    return TimeUnit.NANOSECONDS.toSeconds(nanos) + " s";
  }
}
