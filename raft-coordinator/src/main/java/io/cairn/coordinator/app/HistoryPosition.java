package io.cairn.coordinator.app;

import io.cairn.process.history.HistoryEvent;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * How far an earlier run of this coordinator had written its event history. The history is a file
 * with lines that describe each applied Raft log entry. The position is read from the end of that
 * file.
 *
 * @param index the index of the last log entry that has a line in the file, or 0 if there is none
 * @param lines how many lines about that entry were written completely
 */
record HistoryPosition(long index, int lines) {
  /**
   * The number of bytes that are read from the end of the file. All lines about one log entry fit
   * into this size together, so none of the last entry's lines are missed.
   */
  private static final int TAIL_BYTES = 1 << 20;

  static HistoryPosition of(Path file) throws IOException {
    if (!Files.exists(file)) {
      return new HistoryPosition(0, 0);
    }
    List<Long> indexes =
        tail(file)
            .lines()
            .flatMap(line -> HistoryEvent.parse(line).stream())
            .map(event -> event.number("index"))
            .filter(index -> index > 0)
            .toList();
    long last = indexes.stream().mapToLong(Long::longValue).max().orElse(0);
    return new HistoryPosition(last, (int) indexes.stream().filter(i -> i == last).count());
  }

  private static String tail(Path file) throws IOException {
    try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "r")) {
      long from = Math.max(0, access.length() - TAIL_BYTES);
      byte[] bytes = new byte[(int) (access.length() - from)];
      access.seek(from);
      access.readFully(bytes);
      return new String(bytes, StandardCharsets.UTF_8);
    }
  }
}
