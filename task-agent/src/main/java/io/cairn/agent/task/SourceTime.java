package io.cairn.agent.task;

import io.cairn.api.BadRecordException;
import io.cairn.api.EventTime;
import io.cairn.api.InputPart;
import io.cairn.encoding.format.NewerFormat;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.state.TaskState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Where the time of a stream begins: a source's task promises the least that the {@link PartTime
 * parts} of its input promise. Of the task's thread.
 *
 * <p>The promises are a list in the task state, which every task gets, as parts may go to others:
 * of each part version 1 (1 byte), milliseconds (8), and its id as length (2) and modified UTF-8. A
 * part of which the list knows nothing begins where the last of those in it is.
 */
public final class SourceTime<T> {
  private static final byte VERSION = 1;

  /** Leaves room to add the size of a window, and for the special values of {@link StreamTime}. */
  private static final long LARGEST_TIMESTAMP = 1L << 62;

  /** What is emitted before the source has named a part. */
  private static final String WHOLE = "";

  private final EventTime<T> rule;
  private final Map<String, Long> restored = new HashMap<>();
  private final Map<String, PartTime> parts = new TreeMap<>();
  private PartTime current;
  private long promised = StreamTime.UNKNOWN;
  private String slowest = WHOLE;

  /** Has a source give its stream a time, if the job says so. To be called before it opens. */
  @SuppressWarnings("unchecked") // what the job says of a source is said of its own stream
  public static <T> void begin(StoreContext context, SourceCode<T> code, TaskOutput<T> output)
      throws IOException {
    Optional<EventTime<?>> rule = context.eventTime();
    if (rule.isEmpty()) {
      return;
    }
    if (context.formatLevel() < FormatLevel.TIMED_ROWS) {
      throw new IllegalStateException(
          "the time of a stream needs format level %d: run this release on each process"
              .formatted(FormatLevel.TIMED_ROWS));
    }
    SourceTime<T> time = new SourceTime<>((EventTime<T>) rule.get(), context.store().taskState());
    context.tells(time);
    code.tells(time);
    output.tells(time);
  }

  /** Goes on from what the state holds. */
  SourceTime(EventTime<T> rule, TaskState state) throws IOException {
    this.rule = rule;
    List<byte[]> kept = state.getList(TaskStateNames.PARTS);
    for (byte[] octets : kept == null ? List.<byte[]>of() : kept) {
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(octets));
      byte version = in.readByte();
      NewerFormat.refuse("the time of a source", VERSION, version);
      if (version != VERSION) {
        throw new IOException("the time of a source has version " + version);
      }
      long millis = in.readLong();
      restored.merge(in.readUTF(), millis, Math::min);
    }
    this.current = add(WHOLE);
  }

  private PartTime add(String id) {
    long least = restored.values().stream().min(Long::compare).orElse(StreamTime.UNKNOWN);
    PartTime part = new PartTime(rule.latenessMillis(), restored.getOrDefault(id, least));
    parts.put(id, part);
    return part;
  }

  /** A part as the source's code has it. */
  InputPart part(String id) {
    PartTime whole = parts.get(WHOLE);
    if (whole != null && !whole.hasRecords() && !id.equals(WHOLE)) {
      parts.remove(WHOLE);
    }
    PartTime part = parts.containsKey(id) ? parts.get(id) : add(id);
    current = part;
    return new InputPart() {
      @Override
      public void begin() {
        current = part;
      }

      @Override
      public void idle() {
        part.idle();
      }

      @Override
      public void reached(long millis) {
        part.reached(millis);
      }

      @Override
      public void end() {
        parts.remove(id, part);
      }

      @Override
      public void pause(boolean holds) {
        part.pause(holds);
      }
    };
  }

  /**
   * When a record happened, in milliseconds since 1970.
   *
   * @throws BadRecordException if it has no usable timestamp
   */
  long timestampOf(T record) {
    long millis;
    try {
      millis = rule.millisOf().applyAsLong(record);
    } catch (BadRecordException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new BadRecordException(
          "the record has no usable timestamp: the function of timed threw "
              + e.getClass().getSimpleName(),
          e);
    }
    if (millis > LARGEST_TIMESTAMP || millis < -LARGEST_TIMESTAMP) {
      throw new BadRecordException("the record's timestamp is more than 2^62 ms away from 1970");
    }
    return millis;
  }

  /** A record with this timestamp is emitted. */
  void record(long millis) {
    current.record(millis);
  }

  /**
   * What is promised after a poll.
   *
   * @param now by the clock of the machine
   * @param idle whether the source has nothing to read right now, in no part
   */
  long polled(long now, boolean idle) {
    if (!parts.isEmpty()) {
      long[] all = new long[parts.size()];
      int count = 0;
      long least = StreamTime.END;
      for (Map.Entry<String, PartTime> part : parts.entrySet()) {
        long time = part.getValue().polled(now, idle);
        all[count++] = time;
        if (time < least && time != StreamTime.SILENT) {
          least = time;
          slowest = part.getKey();
        }
      }
      promised = StreamTime.least(all);
    }
    return promised;
  }

  /** The part that has promised the least. Any thread, a moment old. */
  String slowest() {
    return slowest;
  }

  /** Makes it part of the task state, before a snapshot. */
  void keep(TaskState state) throws IOException {
    List<byte[]> kept = new ArrayList<>();
    for (Map.Entry<String, PartTime> part : parts.entrySet()) {
      // Also of one that has promised nothing: else it would begin where the others are.
      ByteArrayOutputStream octets = new ByteArrayOutputStream();
      DataOutputStream out = new DataOutputStream(octets);
      out.writeByte(VERSION);
      out.writeLong(part.getValue().promised());
      out.writeUTF(part.getKey());
      kept.add(octets.toByteArray());
    }
    state.putList(TaskStateNames.PARTS, TaskState.Redistribution.UNION, kept);
  }
}
