package io.cairn.coordinator.leader;

import io.cairn.admin.answer.LogLine;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.logging.PrintedShare;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the newest lines that agents have logged about each job, for users to read. The lines exist
 * only in the leader's memory. After a change of leader, each agent sends the new leader the lines
 * that it still has. This class is thread-safe.
 */
public final class JobLog {
  private static final int LINES_OF_JOB = 500;

  /**
   * The size limit for the logs of all jobs together. It is enforced by dropping lines. The jobs
   * whose logs were used least recently lose their lines first.
   */
  private static final int MAX_CHARACTERS = 16 << 20;

  /**
   * The number of characters that is added to the size of each line, to account for its memory
   * overhead.
   */
  private static final int LINE_COSTS = 100;

  private final Map<JobId, Deque<LogLine>> jobs = new LinkedHashMap<>(16, 0.75f, true);
  private long characters;

  private static int costs(LogLine line) {
    return LINE_COSTS + line.logger().length() + line.text().length();
  }

  /** Adds a line that an agent has reported. */
  public synchronized void add(JobId job, LogLine line) {
    Deque<LogLine> lines = jobs.computeIfAbsent(job, any -> new ArrayDeque<>());
    lines.add(line);
    characters += costs(line);
    if (lines.size() > LINES_OF_JOB) {
      characters -= costs(PrintedShare.evict(lines, LogLine::logger));
    }
    Iterator<Deque<LogLine>> silent = jobs.values().iterator();
    while (characters > MAX_CHARACTERS && silent.hasNext()) {
      Deque<LogLine> oldest = silent.next();
      while (characters > MAX_CHARACTERS && !oldest.isEmpty()) {
        characters -= costs(oldest.remove());
      }
      if (oldest.isEmpty()) {
        silent.remove();
      }
    }
  }

  /** Returns the newest lines of a job, sorted by time with the oldest first. */
  public synchronized List<LogLine> newest(JobId job, int limit) {
    List<LogLine> all =
        jobs.getOrDefault(job, new ArrayDeque<>()).stream()
            .sorted(Comparator.comparingLong(LogLine::atMillis))
            .toList();
    return all.subList(Math.max(0, all.size() - limit), all.size());
  }

  synchronized void clear() {
    jobs.clear();
    characters = 0;
  }
}
