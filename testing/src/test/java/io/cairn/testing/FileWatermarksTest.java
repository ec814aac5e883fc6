package io.cairn.testing;

import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.string;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Aggregates;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Windows;
import io.cairn.api.files.FileSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a directory are each in order, and none of their records is late. */
class FileWatermarksTest {
  private static final long WINDOW_MILLIS = 500;

  @TempDir Path directory;
  private final List<String> emitted = new ArrayList<>();
  private final Map<Long, Integer> expected = new TreeMap<>();

  /** The latest timestamp that a step after the watermarks has seen when each window closed. */
  private final List<Long> readAtClose = new ArrayList<>();

  private long read;

  /** Writes comments that the job filters out, and then one record for each millisecond. */
  private void write(String name, int comments, long from, long to) throws IOException {
    StringBuilder text = new StringBuilder("#\n".repeat(comments));
    LongStream.range(from, to).forEach(at -> text.append(at).append('\n'));
    LongStream.range(from, to).forEach(at -> expected.merge(at / WINDOW_MILLIS, 1, Integer::sum));
    Files.writeString(directory.resolve(name), text);
  }

  private JobDefinition counting(int readers) {
    return JobDefinition.of(
        (job, arguments) ->
            job.source("files", readers, FileSource.lines(directory.toUri()), string())
                .filter(line -> !line.equals("#"))
                .map(Long::parseLong, longs())
                .withWatermarksMillis(at -> at, Duration.ZERO)
                .map(at -> read = at, longs())
                .keyBy(at -> "", string())
                .window(Windows.tumbling(Duration.ofMillis(WINDOW_MILLIS)))
                .aggregate(
                    "counts",
                    1,
                    Aggregates.count(),
                    (key, window, count) -> {
                      readAtClose.add(read);
                      return window.start().toEpochMilli() / WINDOW_MILLIS + "=" + count;
                    },
                    string())
                .sink("out", 1, () -> new ListSink<>(emitted)),
        JobArguments.none());
  }

  private void assertAllAreCounted(String message) {
    assertEquals(expected.entrySet().stream().map(Object::toString).toList(), emitted, message);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void filesMayCoverTheSameTimeThroughRescales(long seed) throws Exception {
    Random random = new Random(seed);
    for (int file = 0; file < 8; file++) {
      long from = random.nextInt(5_000);
      write("shop-" + file, random.nextInt(100), from, from + random.nextInt(5_000));
    }
    try (SteppedJob job = SteppedJob.start(counting(1 + random.nextInt(3)))) {
      for (int round = 0; round < 3; round++) {
        for (int step = random.nextInt(10); step > 0; step--) {
          job.work(random);
        }
        job.checkpoint(random);
        if (!job.isExhausted()) {
          job.restart(counting(1 + random.nextInt(3)));
        }
      }
      job.settle();
      job.end();
    }
    assertAllAreCounted("seed " + seed);
  }

  @Test
  void dailyFilesCloseTheirWindowsAsTheyAreRead() throws Exception {
    for (int day = 0; day < 30; day++) {
      write("day-%02d".formatted(day), 40, day * 1_000L, (day + 1) * 1_000L);
    }
    try (SteppedJob job = SteppedJob.start(counting(1))) {
      job.settle();
      job.end();
    }
    assertAllAreCounted("");
    assertTrue(readAtClose.get(0) < 15_000, "the first window closed at " + readAtClose.get(0));
  }
}
