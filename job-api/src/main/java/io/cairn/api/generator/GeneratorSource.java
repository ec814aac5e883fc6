package io.cairn.api.generator;

import io.cairn.api.InputProgress;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Preflight;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * A source that makes one record from each of the numbers 0, 1, 2 and so on, using a given
 * function. It emits the records either at a fixed rate or as fast as the job takes them. {@link
 * Generator} is a more convenient way to add this source to a job.
 *
 * <p>With a parallelism of p, instance i emits the records for the numbers i, i + p, i + 2p and so
 * on, in this order. If the function depends only on the number, a restarted job emits the same
 * records again from the restored position. After a rescale the remaining numbers are
 * redistributed, and their order within an instance changes.
 *
 * @param <T> the record type
 */
public final class GeneratorSource<T> implements SplitSource<T>, Preflight {

  /** Limits the work of one poll, because a barrier waits for it. */
  private static final int RECORDS_PER_POLL = 256;

  private final LongFunction<? extends T> records;
  private final long count;
  private final double perSecond;
  private Rate rate;
  private final List<NumberSplit> splits = new ArrayList<>();
  private int turn;
  private int parallelism = 1;

  /**
   * Creates the source for one task.
   *
   * @param records a function without side effects that makes the record for a number
   * @param count how many records all instances emit together, or 0 for no end
   * @param perSecond how many records all instances emit together per second, or 0 for no limit
   */
  public GeneratorSource(LongFunction<? extends T> records, long count, double perSecond) {
    checkLimits(count, perSecond);
    this.records = records;
    this.count = count == 0 ? Long.MAX_VALUE : count;
    this.perSecond = perSecond;
    this.rate = new Rate(perSecond);
  }

  static void checkLimits(long count, double perSecond) {
    if (count < 0 || !(perSecond >= 0) || perSecond > Rate.MAX_PER_SECOND) {
      throw new IllegalArgumentException(
          "count "
              + count
              + " and "
              + perSecond
              + " records per second: both must be 0 or more, and the rate at most 1e9");
    }
  }

  /** A generator has no external system, so nothing can be wrong with it. */
  @Override
  public void preflight(TaskContext context) {}

  @Override
  public void open(TaskContext context) {
    parallelism = context.parallelism();
    Optional<List<byte[]>> restored = context.restoredSplits();
    if (restored.isPresent()) {
      restored.get().forEach(bytes -> splits.add(NumberSplit.decode(bytes)));
      NumberSplit.join(splits);
    } else {
      splits.add(new NumberSplit(context.instance(), parallelism));
    }
    splits.removeIf(split -> split.next() >= count);
    splits.forEach(split -> split.attach(context.inputSplit(split.name())));
    rate = new Rate(perSecond / parallelism);
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    int due = rate.due(System.nanoTime(), RECORDS_PER_POLL);
    for (int emitted = 0;
        emitted < due && !splits.isEmpty() && (emitted == 0 || out.takesMore());
        emitted++) {
      turn = turn < splits.size() ? turn : 0;
      NumberSplit split = splits.get(turn);
      split.input().begin();
      out.emit(records.apply(split.next()));
      if (split.advance() < count) {
        turn++;
      } else {
        split.input().end();
        splits.remove(turn);
      }
    }
    if (splits.isEmpty()) {
      return Poll.end();
    }
    return due > 0 ? Poll.more() : Poll.idleNanos(rate.waitNanos(System.nanoTime()));
  }

  /** Returns the progress in records, or nothing if the input has no end. */
  @Override
  public Optional<InputProgress> inputProgress() {
    if (count == Long.MAX_VALUE) {
      return Optional.empty();
    }
    long left = splits.stream().mapToLong(split -> split.left(count)).sum();
    return Optional.of(new InputProgress(Math.max(0, count / parallelism - left), left));
  }

  /**
   * Returns the remaining numbers as splits, each encoded in 16 bytes. If there is only one split,
   * it is divided into {@value NumberSplit#SPLITS} splits, so that a rescale can share them out.
   */
  @Override
  public List<byte[]> splits() {
    return NumberSplit.divided(splits).stream().map(NumberSplit::encode).toList();
  }
}
