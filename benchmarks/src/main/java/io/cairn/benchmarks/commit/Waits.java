package io.cairn.benchmarks.commit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The sampled updates that have been committed so far. Times are milliseconds since the epoch. */
record Waits(List<Sample> samples) {

  /** An update, and the task that has committed it. */
  record Sample(String task, long dueMillis, long committedMillis) {}

  /** Reads the file of each task. A last line without its end is still being written. */
  static Waits read(Path directory) throws IOException {
    List<Sample> samples = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        String text = Files.readString(file);
        for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
          String[] times = line.split(" ", 2);
          samples.add(
              new Sample(file.toString(), Long.parseLong(times[0]), Long.parseLong(times[1])));
        }
      }
    }
    return new Waits(samples);
  }

  /** Returns whether so many tasks have committed an update that was due after this time. */
  boolean havePassed(int tasks, long millis) {
    return samples.stream()
            .filter(one -> one.dueMillis() > millis)
            .map(Sample::task)
            .distinct()
            .count()
        >= tasks;
  }

  /** Returns a percentile of the waits of the updates that were due in this period. */
  double percentile(int percent, long fromMillis, long toMillis) {
    long[] waits =
        samples.stream()
            .filter(one -> one.dueMillis() >= fromMillis && one.dueMillis() < toMillis)
            .mapToLong(one -> one.committedMillis() - one.dueMillis())
            .sorted()
            .toArray();
    return waits[Math.max(0, (int) Math.ceil(percent / 100.0 * waits.length) - 1)];
  }

  /** Returns the percentage of the updates of this period that have waited for at most so long. */
  double percentWithin(long millis, long fromMillis, long toMillis) {
    return samples.stream()
        .filter(one -> one.dueMillis() >= fromMillis && one.dueMillis() < toMillis)
        .mapToInt(one -> one.committedMillis() - one.dueMillis() <= millis ? 100 : 0)
        .average()
        .orElse(0);
  }

  /** Returns how many commits a task has had in this period, on average. */
  double commits(int tasks, long fromMillis, long toMillis) {
    return samples.stream()
            .filter(one -> one.committedMillis() >= fromMillis && one.committedMillis() < toMillis)
            .map(one -> new Sample(one.task(), 0, one.committedMillis()))
            .distinct()
            .count()
        / (double) tasks;
  }
}
