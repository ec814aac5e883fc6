package io.cairn.connect;

import io.cairn.api.OperatorState;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import java.util.List;

/**
 * Assigns a partition and an offset to each record of one sink instance. Kafka Connect sink
 * connectors expect both, although the records do not come from Kafka.
 *
 * <p>Each instance has its own partition, and keeps it after a restore if the parallelism is
 * unchanged. Otherwise all instances get new partitions. The old partitions cannot be reused,
 * because rescaling may give their undelivered records to any instance. Those records could then
 * arrive after newer ones, and a connector may drop a record whose offset is lower than one that it
 * has already seen.
 *
 * <p>Kafka never reuses an offset, so connectors treat a record with a known offset as a duplicate
 * and drop it. A job that starts without state, or from an older savepoint, cannot know which
 * offsets were used before. So whenever the task starts, the offset jumps to the current time in
 * microseconds since 1970. The offsets never overtake the clock, because no connector accepts a
 * million records per second from one instance.
 *
 * <p>Only the thread that runs the Cairn sink may use this class.
 */
final class Numbering {
  private Next next = new Next(0, 0, 1);

  /**
   * The partition and offset of the next record. This object is mutable, and a checkpoint stores
   * its values at the time when the checkpoint barrier arrives.
   */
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

  /** Writes the partition (4 bytes), the next offset (8 bytes) and the parallelism (4 bytes). */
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
   * Continues the numbering from the restored state.
   *
   * @return the partition, offset and timestamp for the first record after this start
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
