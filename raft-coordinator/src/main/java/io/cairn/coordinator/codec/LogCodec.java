package io.cairn.coordinator.codec;

import io.cairn.coordinator.checkpoint.event.Batch;
import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.encoding.format.NewerFormat;
import io.cairn.protocol.FormatLevel;
import java.util.List;

/** Batches of events as entries of the Raft log: each is a protobuf message. */
public final class LogCodec {
  /** The version that is written. Every version ever written can be read for ever. */
  public static final int VERSION = 1;

  private LogCodec() {}

  /** The batch as bytes. */
  public static byte[] encode(Batch batch) {
    List<Envelope> events = batch.events().stream().map(Envelope::new).toList();
    return RecordCodec.encode(
        new Entry(VERSION, batch.elapsedMillis(), batch.wallMillis(), events));
  }

  private record Entry(
      @Field(1) int version,
      @Field(2) long elapsed,
      @Field(3) long wall,
      @Field(4) List<Envelope> events) {}

  /** A message in which the field of its kind holds the event. */
  private record Envelope(@Field Event event) {}

  /**
   * The batch in the bytes.
   *
   * @throws CorruptEntry when they are not one of a known version
   */
  public static Batch decode(byte[] bytes) {
    try {
      int version = RecordCodec.version(bytes);
      if (version != VERSION) {
        throw new CorruptEntry(
            "it "
                + NewerFormat.of(VERSION, version).orElse("is of the unknown version " + version));
      }
      Entry entry = RecordCodec.decode(Entry.class, bytes);
      return new Batch(
          entry.elapsed(),
          entry.wall(),
          entry.events().stream().map(each -> known(each.event())).toList());
    } catch (IllegalArgumentException e) {
      throw new CorruptEntry("not a log batch: " + e.getMessage(), e);
    }
  }

  private static Event known(Event event) {
    if (event instanceof Event.FormatRaised raised && raised.level() > FormatLevel.NEWEST) {
      throw new IllegalArgumentException(
          "the cluster's format level is %s from here on, and this release knows %s: run the"
                  .formatted(raised.level(), FormatLevel.NEWEST)
              + " release of the other coordinators");
    }
    return event;
  }
}
