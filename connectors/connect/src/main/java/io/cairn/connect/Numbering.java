package io.cairn.connect;

import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import java.util.List;

/**
 * Gives each record of an instance a place. At the same parallelism an instance goes on with its
 * partition, at another one all get new ones: what is left of an old one may go to any of them, and
 * a connector may take an offset that is behind the last one for one that it has.
 *
 * <p>In Kafka an offset is never used twice, and connectors drop what they believe they have. A job
 * that starts without state, or from an older savepoint, cannot know which offsets were used. So
 * the offsets of each attempt begin at the clock, in microseconds since 1970: no connector takes a
 * million records a second from one instance. Of the task's thread.
 */
final class Numbering {
  private Next next = new Next(0, 0, 1);

  /** Where the next record stands; a checkpoint has it as it is at its barrier. */
  static final class Next {
    private final int partition;
    private final int parallelism;
    private long offset;

    Next(int partition, long offset, int parallelism) {
      this.partition = partition;
      this.offset = offset;
      this.parallelism = parallelism;
    }
  }

  /** Partition (4), next offset (8), and the parallelism (4). */
  static final Serializer<Next> SERIALIZER =
      Serializers.of(
          "connect-next/1",
          (one, out) -> {
            out.writeInt(one.partition);
            out.writeLong(one.offset);
            out.writeInt(one.parallelism);
          },
          in -> new Next(in.readInt(), in.readLong(), in.readInt()));

  /**
   * Goes on from what the checkpoint has.
   *
   * @return the place of this attempt's first record
   */
  Place open(OperatorState<Next> kept, int instance, int parallelism, long millis) {
    List<Next> before = kept.get();
    if (before.size() == 1 && before.get(0).parallelism == parallelism) {
      next = before.get(0);
    } else {
      int first = before.stream().mapToInt(one -> one.partition + 1).max().orElse(0);
      next = new Next(first + instance, 0, parallelism);
    }
    next = new Next(next.partition, Math.max(next.offset, millis * 1_000), parallelism);
    kept.set(List.of(next));
    return new Place(next.partition, next.offset, millis);
  }

  Place next(long millis) {
    return new Place(next.partition, next.offset++, millis);
  }
}
