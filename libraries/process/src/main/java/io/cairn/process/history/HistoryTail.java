package io.cairn.process.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Follows a history file, in which a process logs its events, while the file is being written. Each
 * call of {@link #poll} returns the events added since the previous call. This class is not
 * thread-safe.
 */
public final class HistoryTail {
  private final LineTail lines;

  /** Follows a file from its beginning. The file does not have to exist yet. */
  public HistoryTail(Path file) {
    lines = new LineTail(file);
  }

  /**
   * Returns the new complete events in order. If the file is rotated between two calls, the unread
   * events of the old file are missed.
   */
  public List<HistoryEvent> poll() throws IOException {
    return lines.poll().stream().map(HistoryEvent::parse).flatMap(Optional::stream).toList();
  }
}
