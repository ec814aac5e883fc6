package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.api.files.TransactionalFileSink;
import io.cairn.localcluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files of a {@link PacedNumbers} job: its schedule and its committed output.
 *
 * @param directory holds the file {@code schedule} and the directory {@code numbers}
 */
record NumbersOutput(Path directory) {
  /** Lets so many numbers arrive in each second from now on. */
  void arrive(int perSecond) throws IOException {
    Path schedule = directory.resolve("schedule");
    String before = Files.exists(schedule) ? Files.readString(schedule) : "";
    Path next = directory.resolve("schedule.new");
    Files.writeString(next, before + System.currentTimeMillis() + " " + perSecond + "\n");
    Files.move(next, schedule, StandardCopyOption.ATOMIC_MOVE);
  }

  private List<Path> files() throws IOException {
    Path committed = directory.resolve("numbers").resolve(TransactionalFileSink.COMMITTED);
    if (!Files.isDirectory(committed)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(committed)) {
      return files.toList();
    }
  }

  /** Returns the times of all commits in order. A commit renames a file, which sets its ctime. */
  private List<Instant> commits() throws IOException {
    List<Instant> times = new ArrayList<>();
    for (Path file : files()) {
      times.add(((FileTime) Files.getAttribute(file, "unix:ctime")).toInstant());
    }
    Collections.sort(times);
    return times;
  }

  /** Waits until the job has committed a few more times. */
  void awaitMore(Duration bound) {
    Instant now = Instant.now();
    Await.until(
        bound, () -> commits().stream().filter(now::isBefore).count() >= 3, () -> "new output");
  }

  /** Returns the longest time between two commits of which the later one came after this moment. */
  Duration longestPauseSince(Instant since) throws IOException {
    List<Instant> times = commits();
    Duration longest = Duration.ZERO;
    for (int i = 1; i < times.size(); i++) {
      Duration pause = Duration.between(times.get(i - 1), times.get(i));
      longest = times.get(i).isAfter(since) && pause.compareTo(longest) > 0 ? pause : longest;
    }
    return longest;
  }

  /** Checks the output of the job, which has stopped. Returns the number of its lines. */
  int assertExact() throws IOException {
    BitSet seen = new BitSet();
    for (Path file : files()) {
      for (String line : Files.readAllLines(file)) {
        int number = Integer.parseInt(line.substring(0, line.indexOf(' ')));
        assertEquals(number + " " + (number / PacedNumbers.KEYS + 1), line);
        assertFalse(seen.get(number), () -> number + " was written twice");
        seen.set(number);
      }
    }
    assertFalse(seen.isEmpty(), "there is no output");
    assertEquals(seen.length(), seen.nextClearBit(0), "the first number that is missing");
    return seen.length();
  }
}
