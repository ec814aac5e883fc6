package io.cairn.api;

import io.cairn.encoding.typed.DeclaredType;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;

/**
 * A record that a join keeps in its state. It is stored as the timestamp (8 bytes), the flag (1
 * byte) and the record.
 *
 * @param at the timestamp of the record
 * @param matched whether the record has found a match, or has been emitted as having none
 */
record Kept<T>(long at, boolean matched, T value) {

  Kept<T> asMatched() {
    return new Kept<>(at, true, value);
  }

  static <T> Serializer<Kept<T>> serializer(Serializer<T> values) {
    return new DescribedSerializer<>() {
      @Override
      public DeclaredType declaredType() {
        return DescribedSerializer.container("kept", List.of(values));
      }

      @Override
      public void write(Kept<T> kept, DataOutput out) throws IOException {
        out.writeLong(kept.at());
        out.writeBoolean(kept.matched());
        values.write(kept.value(), out);
      }

      @Override
      public Kept<T> read(DataInput in) throws IOException {
        return new Kept<>(in.readLong(), in.readBoolean(), values.read(in));
      }

      @Override
      public String schema() {
        return "kept(" + values.schema() + ")";
      }
    };
  }
}
