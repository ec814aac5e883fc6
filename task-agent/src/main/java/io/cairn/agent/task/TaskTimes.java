package io.cairn.agent.task;

import io.cairn.api.Poll;
import java.util.function.LongSupplier;

/**
 * How many records the operators of a chain have read, which of them works now, and how they share
 * the chain's time: one record of many is timed on its way. Of the chain's thread; others may read
 * what is a moment old.
 */
public final class TaskTimes {
  private static final int ONE_OF = 64;

  /**
   * So many polls are timed after one that found the source idle. A source that works at full speed
   * is never idle, so it does not pay for reading the clock.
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

  /** For so many operators. */
  public TaskTimes(int stages, LongSupplier nanoClock) {
    this.nanos = new long[stages];
    this.read = new long[stages];
    this.nanoClock = nanoClock;
  }

  /**
   * Polls the source that the chain begins with. A poll that emits nothing and says that the source
   * is idle has waited for input, however long it took.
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
        timing = false; // waiting is no share of the work
      }
    } else if (timed) {
      timedPolls--;
    }
    end();
    return poll;
  }

  /** How long the source has waited for input within its polls. */
  public long idlePollNanos() {
    return idlePollNanos;
  }

  /** A record comes to this operator, or the first one is polled. */
  void begin(int stage) {
    inside = stage;
    read[stage]++;
    if (nanos.length > 1 && ++records == ONE_OF) {
      records = 0;
      timing = true;
      since = nanoClock.getAsLong();
    }
  }

  void end() {
    if (timing) {
      pass(0);
      timing = false;
    }
    inside = 0;
  }

  /** The operator inside hands over to this one, or back; which one it was. */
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

  /** How many records this operator has read; for a source, how often it was polled. */
  public long read(int stage) {
    return read[stage];
  }

  /** Which operator works, or was the last to. */
  public int inside() {
    return inside;
  }

  /** Which part of the chain's time is that of this operator, 0 to 1. */
  public double share(int stage) {
    long all = 0;
    for (long each : nanos) {
      all += each;
    }
    return all == 0 ? 1.0 / nanos.length : (double) nanos[stage] / all;
  }
}
