package io.cairn.coordinator.codec;

import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.value.Field;
import io.cairn.encoding.format.NewerFormat;
import io.cairn.protocol.FormatLevel;
import java.util.List;

/**
 * Encodes batches of events as entries of the Raft log, and decodes them. Each entry is a protobuf
 * message.
 */
public final class LogCodec {
  /** The version that is written. All earlier versions must stay readable. */
  public static final int VERSION = 1;

  private LogCodec() {}

  /** Encodes a batch. */
  public static byte[] encode(Batch batch) {
    List<LogEvent> events = batch.events().stream().map(LogEvent::new).toList();
    return RecordCodec.encode(
        new LogEntry(VERSION, batch.elapsedMillis(), batch.wallMillis(), events));
  }

  /** One entry of the Raft log. */
  record LogEntry(
      @Field(1) int version,
      @Field(2) long elapsedMillis,
      @Field(3) long wallMillis,
      @Field(4) List<LogEvent> events) {}

  /** The wrapper of one event. The number of its only field tells the kind of event. */
  record LogEvent(@Field Event event) {}

  /**
   * Decodes a batch.
   *
   * @throws CorruptEntry if the bytes are not a batch of a known version
   */
  public static Batch decode(byte[] bytes) {
    try {
      int version = RecordCodec.version(bytes);
      if (version != VERSION) {
        throw new CorruptEntry(
            "it "
                + NewerFormat.of(VERSION, version).orElse("is of the unknown version " + version));
      }
      LogEntry entry = RecordCodec.decode(LogEntry.class, bytes);
      return new Batch(
          entry.elapsedMillis(),
          entry.wallMillis(),
          entry.events().stream().map(each -> known(each.event())).toList());
    } catch (IllegalArgumentException e) {
      throw new CorruptEntry("not a log batch: " + e.getMessage(), e);
    }
  }

  private static Event known(Event event) {
    if (event instanceof MemberEvent.FormatRaised raised && raised.level() > FormatLevel.NEWEST) {
      throw new IllegalArgumentException(
          "the cluster's format level is %s from here on, and this release knows %s: run the"
                  .formatted(raised.level(), FormatLevel.NEWEST)
              + " release of the other coordinators");
    }
    return event;
  }
}
