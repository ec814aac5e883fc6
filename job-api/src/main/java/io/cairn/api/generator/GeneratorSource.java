package io.cairn.api.generator;

import io.cairn.api.InputProgress;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Emits a record for each number from 0 on, at a rate or as fast as its receivers take them.
 *
 * <p>Instance i of p emits the records of the numbers i, i + p, i + 2p and so on, in this order.
 * With a function that depends on the number only, a job that restarts emits the same records again
 * from the restored position. At another parallelism the numbers that are left are shared out anew,
 * and their order within an instance changes.
 *
 * @param <T> the record type
 */
public final class GeneratorSource<T> implements SplitSource<T> {

  /** Emitted in one poll at most; a barrier waits for it. */
  private static final int RECORDS_PER_POLL = 256;

  private final LongFunction<? extends T> records;
  private final long count;
  private final double perSecond;
  private Rate rate;
  private final List<NumberSplit> parts = new ArrayList<>();
  private int turn;
  private int parallelism = 1;

  /**
   * @param records makes the record of a number; a pure function
   * @param count how many numbers there are, over all instances; 0: no end
   * @param perSecond how many records all instances emit together; 0: as many as are taken
   */
  public GeneratorSource(LongFunction<? extends T> records, long count, double perSecond) {
    if (count < 0 || !(perSecond >= 0) || perSecond > Rate.MAX_PER_SECOND) {
      throw new IllegalArgumentException(
          "count " + count + " and " + perSecond + " records per second: give numbers from 0");
    }
    this.records = records;
    this.count = count == 0 ? Long.MAX_VALUE : count;
    this.perSecond = perSecond;
    this.rate = new Rate(perSecond);
  }

  @Override
  public void open(TaskContext context) {
    parallelism = context.parallelism();
    Optional<List<byte[]>> restored = context.restoredSplits();
    if (restored.isPresent()) {
      restored.get().forEach(bytes -> parts.add(NumberSplit.decode(bytes)));
      NumberSplit.join(parts);
    } else {
      parts.add(new NumberSplit(context.instance(), parallelism));
    }
    parts.removeIf(part -> part.next() >= count);
    parts.forEach(part -> part.of(context.inputSplit(part.name())));
    rate = new Rate(perSecond / parallelism);
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    int due = rate.due(System.nanoTime(), RECORDS_PER_POLL);
    for (int emitted = 0;
        emitted < due && !parts.isEmpty() && (emitted == 0 || out.takesMore());
        emitted++) {
      turn = turn < parts.size() ? turn : 0;
      NumberSplit part = parts.get(turn);
      part.input().begin();
      out.emit(records.apply(part.next()));
      if (part.advance() < count) {
        turn++;
      } else {
        part.input().end();
        parts.remove(turn);
      }
    }
    if (parts.isEmpty()) {
      return Poll.end();
    }
    return due > 0 ? Poll.more() : Poll.idleNanos(rate.waitNanos(System.nanoTime()));
  }

  /** In records. */
  @Override
  public Optional<InputProgress> inputProgress() {
    if (count == Long.MAX_VALUE) {
      return Optional.empty();
    }
    long left = parts.stream().mapToLong(part -> part.left(count)).sum();
    return Optional.of(new InputProgress(Math.max(0, count / parallelism - left), left));
  }

  /** The numbers that are left, in up to {@value NumberSplit#PARTS} parts of 16 bytes. */
  @Override
  public List<byte[]> splits() {
    return NumberSplit.divided(parts).stream().map(NumberSplit::encode).toList();
  }
}
