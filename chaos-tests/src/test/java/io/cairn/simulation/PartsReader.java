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

/** Reads the parts of an input by turns, each at its own speed. */
final class PartsReader<T> implements SplitSource<T> {
  private final Random random;
  private final List<List<T>> all;
  private final List<Part> parts = new ArrayList<>();

  private static final class Part {
    private final int number;
    private final InputSplit time;
    private int next;

    Part(int number, int next, InputSplit time) {
      this.number = number;
      this.next = next;
      this.time = time;
    }
  }

  PartsReader(Random random, List<List<T>> all) {
    this.random = random;
    this.all = all;
  }

  @Override
  public void open(TaskContext context) {
    List<byte[]> restored = context.restoredSplits().orElse(null);
    for (int part = 0; restored == null && part < all.size(); part++) {
      if (part % context.parallelism() == context.instance()) {
        parts.add(new Part(part, 0, context.inputSplit("part-" + part)));
      }
    }
    for (byte[] split : restored == null ? List.<byte[]>of() : restored) {
      ByteBuffer in = ByteBuffer.wrap(split);
      int part = in.getInt();
      parts.add(new Part(part, in.getInt(), context.inputSplit("part-" + part)));
    }
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    if (parts.isEmpty()) {
      return Poll.end();
    }
    Part part = parts.get(random.nextInt(parts.size()));
    List<T> records = all.get(part.number);
    if (part.next == records.size()) {
      part.time.end();
      parts.remove(part);
      return Poll.more();
    }
    part.time.begin();
    out.emit(records.get(part.next++));
    return Poll.more();
  }

  @Override
  public List<byte[]> splits() {
    return parts.stream()
        .map(part -> ByteBuffer.allocate(8).putInt(part.number).putInt(part.next).array())
        .toList();
  }
}
