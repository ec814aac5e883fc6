package io.cairn.simulation;

import io.cairn.api.InputSplit;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import io.cairn.simulation.WindowWalk.Click;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A topic to which punctual producers write while the job runs, and whose splits cannot always be
 * reached. Each record is written at most {@link #DELAY_MILLIS} after it happened, apart from a
 * constant offset. The exceptions are a day-old record at the start, and a few of the year 2099.
 */
final class LiveTopic {
  static final int SPLITS = 4;
  static final int DELAY_MILLIS = 500;

  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);
  private static final long YEAR_2099 = 4_070_908_800_000L;

  /** A reader gives up a proof of this age. */
  private static final long STALE_MILLIS = 4_000;

  private record Written(long atMillis, Click click) {}

  private final Random random;
  private final LongSupplier clock;
  private final long offsetMillis;
  private final List<List<Written>> splits = new ArrayList<>();
  private final long[] unreachableUntil = new long[SPLITS];
  private final List<Click> all = new ArrayList<>();
  private long closesAt = Long.MAX_VALUE;

  /**
   * All splits have bursts and idle periods until {@code calmFrom}; then only the first is written.
   */
  LiveTopic(Random random, LongSupplier clock, long start, long calmFrom, long end) {
    this.random = random;
    this.clock = clock;
    this.offsetMillis = random.nextBoolean() ? 0 : 30 * DAY_MILLIS; // live, or a paced replay
    for (int split = 0; split < SPLITS; split++) {
      splits.add(new ArrayList<>());
      boolean old = split == SPLITS - 1;
      if (old) {
        write(split, start, start - offsetMillis - DAY_MILLIS);
      }
      long at = old && random.nextBoolean() ? calmFrom : start + random.nextInt(20_000);
      while (at < calmFrom) {
        writePunctual(split, at);
        if (random.nextInt(50) == 0) {
          write(split, at, YEAR_2099);
        }
        at += random.nextInt(20) == 0 ? random.nextInt(30_000) : random.nextInt(1_000);
      }
    }
    for (long at = calmFrom; at < end; at += 500) {
      writePunctual(0, at);
    }
  }

  private void writePunctual(int split, long atMillis) {
    write(split, atMillis, eventTimeAt(atMillis) - random.nextInt(DELAY_MILLIS + 1));
  }

  private void write(int split, long atMillis, long timestamp) {
    Click click = new Click(all.size(), random.nextInt(3), timestamp);
    all.add(click);
    splits.get(split).add(new Written(atMillis, click));
  }

  /** The newest timestamp that a punctual record written at this time can have. */
  long eventTimeAt(long wallMillis) {
    return wallMillis - offsetMillis;
  }

  /** Everything that is ever written. */
  List<Click> all() {
    return all;
  }

  void cutOff(int split, long untilMillis) {
    unreachableUntil[split] = untilMillis;
  }

  /** Everything is written at once, and the readers end when they have read it. */
  void close() {
    closesAt = clock.getAsLong();
  }

  SplitSource<Click> reader() {
    return new Reader();
  }

  /** What a reader knows of a split: what the last answer of the server said. */
  private static final class Position {
    private final int split;
    private final InputSplit inputSplit;
    private int next;
    private int end;
    private long answeredAt;

    Position(int split, int next, TaskContext context) {
      this.split = split;
      this.next = next;
      this.end = next;
      this.inputSplit = context.inputSplit("split-" + split);
    }
  }

  /** Follows the contract of {@link InputSplit}, with proofs of different ages. */
  private final class Reader implements SplitSource<Click> {
    private final List<Position> own = new ArrayList<>();

    @Override
    public void open(TaskContext context) {
      for (byte[] kept : context.restoredSplits().orElse(List.of())) {
        ByteBuffer in = ByteBuffer.wrap(kept);
        own.add(new Position(in.getInt(), in.getInt(), context));
      }
      for (int split = 0; context.restoredSplits().isEmpty() && split < SPLITS; split++) {
        if (split % context.parallelism() == context.instance()) {
          own.add(new Position(split, 0, context));
        }
      }
    }

    @Override
    public Poll poll(Output<Click> out) throws Exception {
      long now = clock.getAsLong();
      boolean closed = now >= closesAt;
      boolean more = false;
      for (Position position : own) {
        if (closed || (now >= unreachableUntil[position.split] && random.nextBoolean())) {
          fetch(position, now, closed ? Long.MAX_VALUE : now);
        }
        if (position.next < position.end && random.nextBoolean()) {
          position.inputSplit.begin();
          out.emit(splits.get(position.split).get(position.next++).click());
        }
        long age = now - position.answeredAt;
        if (position.next == position.end && age < STALE_MILLIS) {
          position.inputSplit.idle(TimeUnit.MILLISECONDS.toNanos(age));
        } else {
          position.inputSplit.pause(true);
        }
        more |= position.next < position.end;
      }
      if (more) {
        return Poll.more();
      }
      return closed ? Poll.end() : Poll.idle(Duration.ofMillis(20));
    }

    private void fetch(Position position, long now, long writtenUntil) {
      List<Written> log = splits.get(position.split);
      while (position.end < log.size() && log.get(position.end).atMillis() <= writtenUntil) {
        position.end++;
      }
      position.answeredAt = now;
    }

    @Override
    public List<byte[]> splits() {
      return own.stream()
          .map(each -> ByteBuffer.allocate(8).putInt(each.split).putInt(each.next).array())
          .toList();
    }
  }
}
