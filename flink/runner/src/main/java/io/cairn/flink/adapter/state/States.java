package io.cairn.flink.adapter.state;

import java.util.Arrays;
import java.util.regex.Pattern;
import org.apache.flink.api.common.state.AggregatingStateDescriptor;
import org.apache.flink.api.common.state.ReducingStateDescriptor;
import org.apache.flink.api.common.state.State;
import org.apache.flink.api.common.state.StateDescriptor;
import org.apache.flink.api.common.typeutils.CompositeTypeSerializerSnapshot;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshot;

/** Creates the state that a descriptor asks for. */
@SuppressWarnings({"unchecked", "rawtypes"}) // The descriptor's type tells the type of V.
final class States {

  /**
   * Matches the states behind the {@code MapView} and {@code ListView} of SQL's aggregate
   * functions, such as {@code agg0$pages}. Savepoints depend on these names, so Flink keeps them.
   */
  private static final Pattern FUNCTION_VIEW = Pattern.compile("agg\\d+\\$.*");

  private States() {}

  /** Returns a state that behaves like one of Flink's RocksDB backend. */
  static <K, N, V> State ofCopies(StateDescriptor<?, V> descriptor, RowState.Parts<K, N, V> parts) {
    return switch (descriptor.getType()) {
      case VALUE -> new RowValueState<>(parts, descriptor.getDefaultValue());
      case LIST -> new RowListState(parts);
      case MAP -> new RowMapState(parts);
      case REDUCING ->
          new RowAccumulatingState.Reducing<>(
              parts, ((ReducingStateDescriptor<V>) descriptor).getReduceFunction());
      case AGGREGATING ->
          new RowAccumulatingState.Aggregating<>(
              parts, ((AggregatingStateDescriptor<?, V, ?>) descriptor).getAggregateFunction());
      default -> throw new IllegalStateException("no format has the kind " + descriptor.getType());
    };
  }

  /** Returns a state that behaves like one of Flink's heap backend. */
  static <K, N, V> State ofObjects(
      StateDescriptor<?, V> descriptor,
      RowState.Parts<K, N, V> parts,
      CachedState.Caching ofOperator) {
    // The function may be a user's, which need not store what it changes although its operator
    // does.
    CachedState.Caching caching =
        FUNCTION_VIEW.matcher(descriptor.getName()).matches()
            ? new CachedState.Caching(ofOperator.cache(), false)
            : ofOperator;
    if (caching.announcesChanges()
        && descriptor.getType() == StateDescriptor.Type.MAP
        && hasRows(parts.serializer().snapshotConfiguration())) {
      return new PackedMapState(parts, caching);
    }
    return switch (descriptor.getType()) {
      case VALUE -> new CachedValueState<>(parts, caching, descriptor.getDefaultValue());
      case LIST -> new CachedListState(parts, caching);
      case MAP -> new CachedMapState(parts, caching);
      case REDUCING ->
          new CachedAccumulatingState.Reducing<>(
              parts, caching, ((ReducingStateDescriptor<V>) descriptor).getReduceFunction());
      case AGGREGATING ->
          new CachedAccumulatingState.Aggregating<>(
              parts,
              caching,
              ((AggregatingStateDescriptor<?, V, ?>) descriptor).getAggregateFunction());
      default -> throw new IllegalStateException("no format has the kind " + descriptor.getType());
    };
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
