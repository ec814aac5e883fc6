package io.cairn.flink.adapter.state;

import java.util.Arrays;
import java.util.regex.Pattern;
import org.apache.flink.api.common.state.AggregatingStateDescriptor;
import org.apache.flink.api.common.state.ReducingStateDescriptor;
import org.apache.flink.api.common.state.State;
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
   * Returns the state that has a descriptor's rows. For reducing and aggregating state, that is the
   * value state of the accumulators.
   *
   * @param ofOperator null for the behaviour of Flink's RocksDB backend
   */
  static <K, N, V> RowState<K, N, V> stored(
      StateDescriptor<?, V> descriptor,
      RowState.Parts<K, N, V> parts,
      CachedState.@Nullable Caching ofOperator) {
    if (ofOperator == null) {
      return switch (descriptor.getType()) {
        case LIST -> new RowListState(parts);
        case MAP -> new RowMapState(parts);
        default -> new RowValueState<>(parts, descriptor.getDefaultValue());
      };
    }
    // A user's function need not store what it changes, although its operator does.
    CachedState.Caching caching =
        FUNCTION_VIEW.matcher(descriptor.getName()).matches()
            ? new CachedState.Caching(ofOperator.cache(), false)
            : ofOperator;
    return switch (descriptor.getType()) {
      case LIST -> new CachedListState(parts, caching);
      case MAP ->
          caching.announcesChanges() && hasRows(parts.serializer().snapshotConfiguration())
              ? new PackedMapState(parts, caching)
              : new CachedMapState(parts, caching);
      default -> new CachedValueState<>(parts, caching, descriptor.getDefaultValue());
    };
  }

  /** Returns the state that the operator gets for a {@linkplain #stored stored} one. */
  static <K, N, V> State of(
      StateDescriptor<?, V> descriptor, RowState.Parts<K, N, V> parts, RowState<K, N, V> stored) {
    if (descriptor instanceof ReducingStateDescriptor reducing) {
      return new AccumulatingState.Reducing<>(parts, stored, reducing.getReduceFunction());
    }
    return descriptor instanceof AggregatingStateDescriptor aggregating
        ? new AccumulatingState.Aggregating<>(parts, stored, aggregating.getAggregateFunction())
        : stored;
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
