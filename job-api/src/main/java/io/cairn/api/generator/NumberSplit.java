package io.cairn.api.generator;

import io.cairn.api.InputSplit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The numbers next, next + step, next + 2 step and so on. Of the task's thread. */
final class NumberSplit {

  /** Into so many parts a checkpoint divides what an instance has left. */
  static final int SPLITS = 8;

  private final long step;
  private long next;
  private InputSplit input = InputSplit.untimed();

  NumberSplit(long next, long step) {
    this.next = next;
    this.step = step;
  }

  long next() {
    return next;
  }

  /** For the time of its records. */
  InputSplit input() {
    return input;
  }

  void of(InputSplit part) {
    input = part;
  }

  /** The same while it goes on. */
  String name() {
    return next % step + " of " + step;
  }

  /** Goes to the next number, and gives it; the largest one at the end of all numbers. */
  long advance() {
    next = next > Long.MAX_VALUE - step ? Long.MAX_VALUE : next + step;
    return next;
  }

  /** How many of its numbers are below this one. */
  long left(long count) {
    return next >= count ? 0 : (count - 1 - next) / step + 1;
  }

  byte[] encode() {
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(next).putLong(step).array();
  }

  static NumberSplit decode(byte[] bytes) {
    if (bytes.length == 2 * Long.BYTES) {
      ByteBuffer in = ByteBuffer.wrap(bytes);
      NumberSplit part = new NumberSplit(in.getLong(), in.getLong());
      if (part.next >= 0 && part.step > 0) {
        return part;
      }
    }
    throw new IllegalArgumentException(
        "not a part of a generator's numbers: " + bytes.length + " bytes");
  }

  /** One part as several, which together have the same numbers; several parts stay as they are. */
  static List<NumberSplit> divided(List<NumberSplit> parts) {
    if (parts.size() != 1 || parts.get(0).step > Long.MAX_VALUE / SPLITS) {
      return parts;
    }
    NumberSplit whole = parts.get(0);
    List<NumberSplit> divided = new ArrayList<>();
    NumberSplit first = new NumberSplit(whole.next, whole.step);
    for (int i = 0; i < SPLITS; i++) {
      divided.add(new NumberSplit(first.next, whole.step * SPLITS));
      first.advance();
    }
    return divided;
  }

  /** The reverse, when all parts of one are there again: then the numbers come in order. */
  static void join(List<NumberSplit> parts) {
    parts.sort(Comparator.comparingLong(NumberSplit::next));
    if (parts.size() != SPLITS || parts.get(0).step % SPLITS != 0) {
      return;
    }
    NumberSplit first = parts.get(0);
    long step = first.step / SPLITS;
    for (int i = 0; i < SPLITS; i++) {
      NumberSplit part = parts.get(i);
      if (part.step != first.step || part.next != first.next + i * step) {
        return;
      }
    }
    parts.clear();
    parts.add(new NumberSplit(first.next, step));
  }
}
