package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.value.JobId;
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

  private final Map<JobId, Deque<Line>> jobs = new LinkedHashMap<>(16, 0.75f, true);
  private long characters;

  /**
   * One log line.
   *
   * @param task the task's name, such as {@code count/3}; empty if the line belongs to no task
   * @param text the message, which may span several lines, as a stack trace does
   * @param leftOut how many of this agent's lines were dropped just before this one, because there
   *     were too many
   */
  public record Line(
      long atMillis, String agent, String task, String level, String text, long leftOut) {
    int costs() {
      return LINE_COSTS + text.length();
    }
  }

  /** Adds a line that an agent has reported. */
  public synchronized void add(JobId job, Line line) {
    Deque<Line> lines = jobs.computeIfAbsent(job, any -> new ArrayDeque<>());
    lines.add(line);
    characters += line.costs();
    if (lines.size() > LINES_OF_JOB) {
      characters -= lines.remove().costs();
    }
    Iterator<Deque<Line>> silent = jobs.values().iterator();
    while (characters > MAX_CHARACTERS && silent.hasNext()) {
      Deque<Line> oldest = silent.next();
      while (characters > MAX_CHARACTERS && !oldest.isEmpty()) {
        characters -= oldest.remove().costs();
      }
      if (oldest.isEmpty()) {
        silent.remove();
      }
    }
  }

  /** Returns the newest lines of a job, sorted by time with the oldest first. */
  public synchronized List<Line> newest(JobId job, int limit) {
    List<Line> all =
        jobs.getOrDefault(job, new ArrayDeque<>()).stream()
            .sorted(Comparator.comparingLong(Line::atMillis))
            .toList();
    return all.subList(Math.max(0, all.size() - limit), all.size());
  }

  synchronized void clear() {
    jobs.clear();
    characters = 0;
  }
}
