package io.cairn.flink.adapter.version;

import java.io.IOException;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.core.memory.DataInputView;
import org.apache.flink.core.memory.DataOutputView;
import org.apache.flink.runtime.state.ttl.TtlTimeProvider;

/** Rewrites values for a new serializer. A state cannot gain or lose its TTL in Flink 1.20. */
public final class ValueMigration {
  private final TypeSerializer<Object> from;
  private final TypeSerializer<Object> to;

  /** Creates a migration between two serializers that Flink has found to have the same type. */
  @SuppressWarnings("unchecked")
  public ValueMigration(TypeSerializer<?> from, TypeSerializer<?> to) {
    this.from = (TypeSerializer<Object>) from;
    this.to = (TypeSerializer<Object>) to;
  }

  /** Reads one old value, and writes it in the new form. */
  public void migrate(DataInputView in, DataOutputView out, TtlTimeProvider clock)
      throws IOException {
    to.serialize(from.deserialize(in), out);
  }
}
