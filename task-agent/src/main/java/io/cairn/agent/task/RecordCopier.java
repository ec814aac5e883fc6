package io.cairn.agent.task;

import io.cairn.api.Serializer;
import io.cairn.api.Timestamped;
import io.cairn.encoding.bytes.ByteReader;
import java.io.IOException;

/**
 * Gives a neighbour a record of its own: who emits one may change and emit it again. What cannot
 * change goes on as it is.
 */
public final class RecordCopier<T> {
  private final Serializer<T> serializer;
  private final RecordEncoder<T> encoder;
  private final boolean unchanged;
  private Class<?> known = Void.class;

  /**
   * Copies by the serializer of the edge.
   *
   * @param unchanged whether the job promises that nobody changes a record
   */
  public RecordCopier(Serializer<T> serializer, boolean unchanged) {
    this.serializer = serializer;
    this.encoder = new RecordEncoder<>(serializer);
    this.unchanged = unchanged;
  }

  T copy(T record) throws IOException {
    if (unchanged || record == null || record.getClass().equals(known)) {
      return record;
    }
    if (record instanceof Timestamped<?> wrapped
        && wrapped.record() != null
        && Immutability.of(wrapped.record().getClass())) {
      return record;
    }
    if (Immutability.of(record.getClass())) {
      known = record.getClass();
      return record;
    }
    encoder.encode(record);
    return serializer.read(new ByteReader(encoder.bytes(), 0, encoder.length()));
  }
}
