package io.cairn.api;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * A record that a join keeps for others: when it happened (8 bytes), whether it has met one (1),
 * and the record.
 */
record Kept<T>(long at, boolean met, T value) {

  Kept<T> meeting() {
    return new Kept<>(at, true, value);
  }

  static <T> Serializer<Kept<T>> serializer(Serializer<T> values) {
    return new Serializer<>() {
      @Override
      public void write(Kept<T> kept, DataOutput out) throws IOException {
        out.writeLong(kept.at());
        out.writeBoolean(kept.met());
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
