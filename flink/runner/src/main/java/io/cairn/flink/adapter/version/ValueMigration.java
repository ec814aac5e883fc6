package io.cairn.flink.adapter.version;

import java.io.IOException;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.core.memory.DataInputView;
import org.apache.flink.core.memory.DataOutputView;
import org.apache.flink.runtime.state.ttl.TtlAwareSerializer;
import org.apache.flink.runtime.state.ttl.TtlTimeProvider;

/** Rewrites values for a new serializer. A value may gain or lose the timestamp of a TTL. */
public final class ValueMigration {
  private final TtlAwareSerializer<Object, ?> from;
  private final TtlAwareSerializer<Object, ?> to;

  /** Creates a migration between two serializers that Flink has found to have the same type. */
  @SuppressWarnings("unchecked")
  public ValueMigration(TypeSerializer<?> from, TypeSerializer<?> to) {
    this.from = (TtlAwareSerializer<Object, ?>) TtlAwareSerializer.wrapTtlAwareSerializer(from);
    this.to = (TtlAwareSerializer<Object, ?>) TtlAwareSerializer.wrapTtlAwareSerializer(to);
  }

  /** Reads one old value, and writes it in the new form. */
  public void migrate(DataInputView in, DataOutputView out, TtlTimeProvider clock)
      throws IOException {
    to.migrateValueFromPriorSerializer(from, () -> from.deserialize(in), out, clock);
  }
}
