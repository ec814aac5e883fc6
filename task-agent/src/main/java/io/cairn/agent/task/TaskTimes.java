package io.cairn.agent.task;

import io.cairn.api.Poll;
import java.util.function.LongSupplier;

/**
 * Measures the tasks of an operator chain: how many records each has read, which one is running
 * now, and how the chain's time is divided among them. To keep the cost low, only one record in 64
 * is timed. A task is identified by its position in the chain, which is also called its stage.
 *
 * <p>Only the chain's thread may update the measurements. Other threads may read them, and may see
 * slightly stale values.
 */
public final class TaskTimes {
  private static final int ONE_OF = 64;

  /**
   * After a poll has found the source idle, this many further polls are timed. Other polls are not
   * timed, so a source that works at full speed and is never idle avoids the cost of reading the
   * clock.
   */
  private static final int TIMED_POLLS = 1_024;

  private final LongSupplier nanoClock;
  private final long[] nanos;
  private final long[] read;
  private int records;
  private int inside;
  private long since;
  private boolean timing;
  private int timedPolls;
  private long idlePollNanos;

  /** Creates the measurements for a chain with the given number of tasks. */
  public TaskTimes(int stages, LongSupplier nanoClock) {
    this.nanos = new long[stages];
    this.read = new long[stages];
    this.nanoClock = nanoClock;
  }

  /**
   * Polls the chain's source. If the poll emits nothing and reports that the source is idle, its
   * whole duration counts as waiting for input.
   */
  Poll poll(SourceCode<?> source) throws Exception {
    boolean timed = timedPolls > 0;
    long emitted = timed ? source.emitted() : 0;
    long begun = timed ? nanoClock.getAsLong() : 0;
    begin(0);
    Poll poll = source.poll();
    if (poll.state() == Poll.State.IDLE) {
      timedPolls = TIMED_POLLS;
      if (timed && source.emitted() == emitted) {
        idlePollNanos += nanoClock.getAsLong() - begun;
        timing = false; // Waiting does not count towards the source's share of the time.
      }
    } else if (timed) {
      timedPolls--;
    }
    end();
    return poll;
  }

  /** Returns the total time for which the source has waited for input inside its polls. */
  public long idlePollNanos() {
    return idlePollNanos;
  }

  /**
   * Notes that the task at this position starts to process a record, or that the source is polled.
   */
  public void begin(int stage) {
    inside = stage;
    read[stage]++;
    if (nanos.length > 1 && ++records == ONE_OF) {
      records = 0;
      timing = true;
      since = nanoClock.getAsLong();
    }
  }

  /** Counts records that the task at this position has read without being called for each. */
  public void count(int stage, long more) {
    read[stage] += more;
  }

  void end() {
    if (timing) {
      pass(0);
      timing = false;
    }
    inside = 0;
  }

  /**
   * Notes that control passes to the task at this position, by a call or a return. Returns the
   * position of the task that was running before.
   */
  int pass(int stage) {
    int before = inside;
    if (timing) {
      long now = nanoClock.getAsLong();
      nanos[before] += now - since;
      since = now;
    }
    inside = stage;
    if (stage > before) {
      read[stage]++;
    }
    return before;
  }

  /** Returns how many records the task has read. For a source, returns how often it was polled. */
  public long read(int stage) {
    return read[stage];
  }

  /** Returns the position of the task that is running, or 0 between two records. */
  public int inside() {
    return inside;
  }

  /** Returns the task's share of the chain's processing time, from 0 to 1. */
  public double share(int stage) {
    long all = 0;
    for (long each : nanos) {
      all += each;
    }
    return all == 0 ? 1.0 / nanos.length : (double) nanos[stage] / all;
  }
}
