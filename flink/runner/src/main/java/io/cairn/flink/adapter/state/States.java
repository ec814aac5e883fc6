package io.cairn.flink.adapter.state;

import java.util.Arrays;
import java.util.regex.Pattern;
import org.apache.flink.api.common.state.AggregatingStateDescriptor;
import org.apache.flink.api.common.state.ReducingStateDescriptor;
import org.apache.flink.api.common.state.StateDescriptor;
import org.apache.flink.api.common.typeutils.CompositeTypeSerializerSnapshot;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshot;
import org.jspecify.annotations.Nullable;

/** Creates the state that a descriptor asks for. */
@SuppressWarnings({"unchecked", "rawtypes"}) // The descriptor's type tells the type of V.
final class States {

  /**
   * Matches the states behind the {@code MapView} and {@code ListView} of SQL's aggregate
   * functions, such as {@code agg0$pages}. Savepoints depend on these names, so Flink keeps them.
   */
  private static final Pattern FUNCTION_VIEW = Pattern.compile("agg\\d+\\$.*");

  private States() {}

  /**
   * Creates a state.
   *
   * @param ofOperator null for the behaviour of Flink's RocksDB backend
   */
  static <K, N, V> RowState<K, N, V> of(
      StateDescriptor<?, V> descriptor,
      RowState.Parts<K, N, V> parts,
      CachedState.@Nullable Caching ofOperator) {
    // A user's function need not store what it changes, although its operator does.
    CachedState.Caching caching =
        ofOperator != null && FUNCTION_VIEW.matcher(descriptor.getName()).matches()
            ? new CachedState.Caching(ofOperator.cache(), false)
            : ofOperator;
    if (descriptor.getType() == StateDescriptor.Type.LIST) {
      return caching == null ? new RowListState(parts) : new CachedListState(parts, caching);
    }
    if (descriptor.getType() == StateDescriptor.Type.MAP) {
      return caching == null
              || (caching.announcesChanges() && hasRows(parts.serializer().snapshotConfiguration()))
          ? new RowMapState(parts)
          : new CachedMapState(parts, caching);
    }
    RowState<K, N, V> values =
        caching == null
            ? new RowValueState<>(parts, descriptor.getDefaultValue())
            : new CachedValueState<>(parts, caching, descriptor.getDefaultValue());
    if (descriptor instanceof ReducingStateDescriptor reducing) {
      return new AccumulatingState.Reducing<>(parts, values, reducing.getReduceFunction());
    }
    return descriptor instanceof AggregatingStateDescriptor aggregating
        ? new AccumulatingState.Aggregating<>(parts, values, aggregating.getAggregateFunction())
        : values;
  }

  /**
   * Returns whether a type contains rows of SQL. Serializing such a row only copies its bytes,
   * which costs a join less than collecting the garbage of the six objects that each one consists
   * of.
   */
  private static boolean hasRows(TypeSerializerSnapshot<?> type) {
    return type.getClass().getName().contains("RowDataSerializer")
        || (type instanceof CompositeTypeSerializerSnapshot<?, ?> composite
            && Arrays.stream(composite.getNestedSerializerSnapshots()).anyMatch(States::hasRows));
  }
}
