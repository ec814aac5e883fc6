package io.cairn.cli.cluster;

import io.cairn.process.launch.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Waits for processes that start, for as long as any of them works or waits for a processor: on a
 * busy machine that may take minutes, and is no failure. Says from time to time what it waits for.
 * Used by one thread.
 */
final class StartWatch {
  private static final long POLL_MILLIS = 50;
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** People begin to wonder. */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** Without work for so long, nothing will come any more. */
  private static final long STANDSTILL_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** An idle JVM takes less in that time; one that starts, and gets little, waits for more. */
  private static final long WORK_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Supplier<Collection<ChildProcess>> children;
  private final Consumer<String> progress;

  /** What a process had done, and when that was looked at. */
  private record Work(long nanos, long atNanos) {}

  StartWatch(Supplier<Collection<ChildProcess>> children, Consumer<String> progress) {
    this.children = children;
    this.progress = progress;
  }

  /**
   * Returns when nothing is missing any more.
   *
   * @param missing names of processes that are waited for; fails when one has ended
   * @param what they are to do, after "waiting for c1, c2 to"
   * @throws ChildFailedException when one ends, or all stand still
   */
  void await(Supplier<List<String>> missing, String what) throws InterruptedException {
    long begun = System.nanoTime();
    long looked = begun;
    long said = begun;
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
                + " did not get to "
                + what
                + " in "
                + seconds(now - begun)
                + ", and nothing moves any more:"
                + described(rest),
            List.of());
      }
      if (now - said >= SILENCE_NANOS) {
        said = now;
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

  /** The time of the last look at which it had done enough since the one before. */
  private static Work next(ChildProcess child, Map<Long, Work> before, long now) {
    long nanos = workNanos(child.pid());
    Work last = before.get(child.pid());
    return last == null || nanos - last.nanos() >= WORK_NANOS ? new Work(nanos, now) : last;
  }

  /** How long its threads have run, and waited for a processor; else how long they have run. */
  private static long workNanos(long pid) {
    try (Stream<Path> threads = Files.list(Path.of("/proc", String.valueOf(pid), "task"))) {
      return threads.mapToLong(StartWatch::workNanos).sum();
    } catch (IOException | UncheckedIOException noLinux) {
      return ProcessHandle.of(pid)
          .flatMap(process -> process.info().totalCpuDuration())
          .orElse(Duration.ZERO)
          .toNanos();
    }
  }

  private static long workNanos(Path thread) {
    try {
      String[] fields = Files.readString(thread.resolve("schedstat")).split(" ", -1);
      return Long.parseLong(fields[0]) + Long.parseLong(fields[1]);
    } catch (IOException | RuntimeException ended) {
      return 0;
    }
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
