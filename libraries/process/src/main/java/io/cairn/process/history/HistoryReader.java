package io.cairn.process.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the whole history of a process, which is the log of its events. The process may still be
 * running.
 */
public final class HistoryReader {
  private HistoryReader() {}

  /**
   * Returns all events in the order in which they were written. If the file has been rotated, the
   * events of the previous file are included. Missing files and incomplete lines are skipped.
   */
  public static List<HistoryEvent> read(Path file) throws IOException {
    List<HistoryEvent> events = new ArrayList<>();
    for (Path part : List.of(HistoryWriter.old(file), file)) {
      if (Files.exists(part)) {
        String text = new String(Files.readAllBytes(part), StandardCharsets.UTF_8);
        text.lines().forEach(line -> HistoryEvent.parse(line).ifPresent(events::add));
      }
    }
    return List.copyOf(events);
  }
}
