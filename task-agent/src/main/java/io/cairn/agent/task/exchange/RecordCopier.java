package io.cairn.agent.task.exchange;

import io.cairn.api.Serializer;
import io.cairn.api.Timestamped;
import io.cairn.encoding.bytes.ByteReader;
import java.io.IOException;

/**
 * Copies records that pass between the operators of a chain. The copy is needed because the
 * emitting operator may modify a record and emit it again. Immutable records are not copied.
 */
public final class RecordCopier<T> {
  private final Serializer<T> serializer;
  private final RecordEncoder<T> encoder;
  private final boolean unchanged;
  private Class<?> known = Void.class;

  /**
   * Creates a copier that serializes and deserializes each record with the edge's serializer.
   *
   * @param unchanged whether the job has declared that it never modifies records, so that none
   *     needs a copy
   */
  public RecordCopier(Serializer<T> serializer, boolean unchanged) {
    this.serializer = serializer;
    this.encoder = new RecordEncoder<>(serializer);
    this.unchanged = unchanged;
  }

  public T copy(T record) throws IOException {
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
