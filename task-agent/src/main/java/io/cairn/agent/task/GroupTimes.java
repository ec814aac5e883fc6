package io.cairn.agent.task;

import io.cairn.api.KeyGroupRange;
import io.cairn.encoding.format.NewerFormat;
import io.cairn.storage.state.OperatorStateStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * How far the time of the stream has come in a task with keys. Each checkpoint holds it, so that
 * what was late stays late after a restore, and nothing else is.
 *
 * <p>After a change of parallelism a task may own key groups of several older ones, of which one
 * was further: its groups go on from there, while timers wait for the least. So the list in the
 * task state, which every task gets, has an element for each run of groups with one time: version 1
 * (1 byte), first and last group (2 each), milliseconds (8).
 */
final class GroupTimes {
  private static final byte VERSION = 1;
  private static final int BYTES = 1 + 2 * Short.BYTES + Long.BYTES;

  private final KeyGroupRange range;

  /** What the older owner of each group had reached. */
  private final long[] before;

  private long time = WatermarkValues.UNKNOWN;

  private GroupTimes(KeyGroupRange range) {
    this.range = range;
    this.before = new long[range.last() - range.first() + 1];
    Arrays.fill(before, WatermarkValues.UNKNOWN);
  }

  /** Of a task that owns these groups: what its state says of them. */
  static GroupTimes restore(OperatorStateStore state, KeyGroupRange range) throws IOException {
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
    NewerFormat.refuse("the time of a task", VERSION, version);
    if (version != VERSION || in.limit() != BYTES) {
      throw new IOException("not the time of a task: " + in.limit() + " bytes");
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
   * Sets back the restored watermarks that are beyond a limit, before any other has arrived. Each
   * window that began before now may have been emitted and has to stay closed, so they stay a
   * window's length ahead of the clock.
   */
  void rewind(long limit, long wallMillis, Duration windowLength) {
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

  /** Time has come so far; it never goes back. */
  void reached(long millis) {
    time = Math.max(time, millis);
  }

  /** By which timers fire. */
  long time() {
    return time;
  }

  /** What is older is late, in this key group. */
  long of(int keyGroup) {
    return Math.max(time, before[keyGroup - range.first()]);
  }

  /** Makes it part of the task state, before a snapshot. */
  void keep(OperatorStateStore state) {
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
