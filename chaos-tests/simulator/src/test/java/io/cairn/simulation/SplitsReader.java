package io.cairn.simulation;

import io.cairn.api.InputSplit;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Reads the splits of an input by turns, each at its own speed. */
final class SplitsReader<T> implements SplitSource<T> {
  private final Random random;
  private final List<List<T>> all;
  private final List<Split> splits = new ArrayList<>();

  private static final class Split {
    private final int number;
    private final InputSplit time;
    private int next;

    Split(int number, int next, InputSplit time) {
      this.number = number;
      this.next = next;
      this.time = time;
    }
  }

  SplitsReader(Random random, List<List<T>> all) {
    this.random = random;
    this.all = all;
  }

  @Override
  public void open(TaskContext context) {
    List<byte[]> restored = context.restoredSplits().orElse(null);
    for (int split = 0; restored == null && split < all.size(); split++) {
      if (split % context.parallelism() == context.instance()) {
        splits.add(new Split(split, 0, context.inputSplit("split-" + split)));
      }
    }
    for (byte[] saved : restored == null ? List.<byte[]>of() : restored) {
      ByteBuffer in = ByteBuffer.wrap(saved);
      int split = in.getInt();
      splits.add(new Split(split, in.getInt(), context.inputSplit("split-" + split)));
    }
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    if (splits.isEmpty()) {
      return Poll.end();
    }
    Split split = splits.get(random.nextInt(splits.size()));
    List<T> records = all.get(split.number);
    if (split.next == records.size()) {
      split.time.end();
      splits.remove(split);
      return Poll.more();
    }
    split.time.begin();
    out.emit(records.get(split.next++));
    return Poll.more();
  }

  @Override
  public List<byte[]> splits() {
    return splits.stream()
        .map(split -> ByteBuffer.allocate(8).putInt(split.number).putInt(split.next).array())
        .toList();
  }
}
