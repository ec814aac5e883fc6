package io.cairn.flink.adapter.state;

import org.apache.flink.api.common.state.AggregatingStateDescriptor;
import org.apache.flink.api.common.state.ReducingStateDescriptor;
import org.apache.flink.api.common.state.StateDescriptor;
import org.jspecify.annotations.Nullable;

/** Creates the state that a descriptor asks for. */
@SuppressWarnings({"unchecked", "rawtypes"}) // The descriptor's type tells the type of V.
final class States {

  private States() {}

  /**
   * Creates a state.
   *
   * @param cache null for the behaviour of Flink's RocksDB backend
   */
  static <K, N, V> RowState<K, N, V> of(
      StateDescriptor<?, V> descriptor,
      RowState.Parts<K, N, V> parts,
      @Nullable ObjectCache cache) {
    if (descriptor.getType() == StateDescriptor.Type.LIST) {
      return cache == null ? new RowListState(parts) : new CachedListState(parts, cache);
    }
    if (descriptor.getType() == StateDescriptor.Type.MAP) {
      return cache == null ? new RowMapState(parts) : new CachedMapState(parts, cache);
    }
    RowState<K, N, V> values =
        cache == null
            ? new RowValueState<>(parts, descriptor.getDefaultValue())
            : new CachedValueState<>(parts, cache, descriptor.getDefaultValue());
    if (descriptor instanceof ReducingStateDescriptor reducing) {
      return new AccumulatingState.Reducing<>(parts, values, reducing.getReduceFunction());
    }
    return descriptor instanceof AggregatingStateDescriptor aggregating
        ? new AccumulatingState.Aggregating<>(parts, values, aggregating.getAggregateFunction())
        : values;
  }
}
