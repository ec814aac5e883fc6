package io.cairn.agent.task.time;

import io.cairn.api.KeyGroupRange;
import io.cairn.encoding.format.NewerFormat;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Tracks the watermark of a keyed task for each of its key groups. Every checkpoint stores these
 * watermarks, so that a restore does not change which records are late.
 *
 * <p>After a rescale, a task may own key groups from several earlier tasks that had different
 * watermarks. Each key group then continues from the watermark of its earlier owner. The lowest of
 * these watermarks decides when timers fire.
 *
 * <p>The watermarks are stored as a list in the operator state, and every task restores the lists
 * of all tasks. The list has one element for each range of key groups with the same watermark. An
 * element consists of the version (1 byte, value 1), the first and the last key group (2 bytes
 * each), and the watermark in milliseconds (8 bytes).
 */
public final class GroupTimes {
  private static final byte VERSION = 1;
  private static final int BYTES = 1 + 2 * Short.BYTES + Long.BYTES;

  private final KeyGroupRange range;

  /** For each key group, the watermark that its earlier owner had in the restored checkpoint. */
  private final long[] before;

  private long time = WatermarkValues.UNKNOWN;

  private GroupTimes(KeyGroupRange range) {
    this.range = range;
    this.before = new long[range.last() - range.first() + 1];
    Arrays.fill(before, WatermarkValues.UNKNOWN);
  }

  /** Reads the watermarks of the given key groups from a task's restored operator state. */
  public static GroupTimes restore(OperatorStateStore state, KeyGroupRange range)
      throws IOException {
    GroupTimes times = new GroupTimes(range);
    List<byte[]> kept = state.getList(OperatorStateNames.TIME);
    for (byte[] bytes : kept == null ? List.<byte[]>of() : kept) {
      times.add(ByteBuffer.wrap(bytes));
    }
    times.time = Arrays.stream(times.before).min().orElse(WatermarkValues.UNKNOWN);
    return times;
  }

  private void add(ByteBuffer in) throws IOException {
    byte version = in.remaining() == 0 ? 0 : in.get();
    NewerFormat.refuse("the watermark of a task", VERSION, version);
    if (version != VERSION || in.limit() != BYTES) {
      throw new IOException(
          "the stored watermark of a task is malformed (" + in.limit() + " bytes)");
    }
    int first = in.getShort();
    int last = in.getShort();
    long millis = in.getLong();
    for (int group = Math.max(first, range.first());
        group <= Math.min(last, range.last());
        group++) {
      before[group - range.first()] = Math.max(before[group - range.first()], millis);
    }
  }

  /**
   * Rewinds the restored watermarks that are later than {@code limit}. This must happen before any
   * new watermark arrives.
   *
   * <p>A rewound watermark is set to the wall-clock time plus one window length, and no earlier.
   * The reason is that any window that began before now may already have been emitted, and must
   * stay closed.
   */
  public void rewind(long limit, long wallMillis, Duration windowLength) {
    for (int group = 0; group < before.length; group++) {
      long restored = before[group];
      if (restored > limit
          && restored != WatermarkValues.END
          && windowLength.compareTo(Duration.ofMillis(restored - wallMillis)) < 0) {
        before[group] = wallMillis + windowLength.toMillis();
      }
    }
    time = Arrays.stream(before).min().orElse(WatermarkValues.UNKNOWN);
  }

  /** Advances the task's watermark. A lower value is ignored. */
  public void reached(long millis) {
    time = Math.max(time, millis);
  }

  /** Returns the task's watermark, which decides when event-time timers fire. */
  public long time() {
    return time;
  }

  /**
   * Returns the watermark of a key group. A record of that key group is late if it is older than
   * this watermark.
   */
  public long of(int keyGroup) {
    return Math.max(time, before[keyGroup - range.first()]);
  }

  /** Writes the watermarks into the operator state, before a snapshot. */
  public void keep(OperatorStateStore state) {
    List<byte[]> runs = new ArrayList<>();
    int first = range.first();
    for (int group = first; group <= range.last(); group++) {
      if (group == range.last() || of(group) != of(group + 1)) {
        runs.add(
            ByteBuffer.allocate(BYTES)
                .put(VERSION)
                .putShort((short) first)
                .putShort((short) group)
                .putLong(of(group))
                .array());
        first = group + 1;
      }
    }
    state.putList(OperatorStateNames.TIME, OperatorStateStore.Redistribution.UNION, runs);
  }
}
