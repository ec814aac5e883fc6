package io.cairn.flink.adapter.state;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.apache.flink.api.common.functions.AggregateFunction;
import org.apache.flink.api.common.functions.ReduceFunction;
import org.apache.flink.runtime.state.internal.InternalAggregatingState;
import org.apache.flink.runtime.state.internal.InternalMergingState;
import org.apache.flink.runtime.state.internal.InternalReducingState;
import org.jspecify.annotations.Nullable;

/**
 * Implements reducing and aggregating state. The accumulators are in a value state, which decides
 * whether they are objects or copies.
 *
 * @param <I> the type of the added values
 * @param <A> the type of the accumulator
 * @param <R> the type of the result
 */
abstract class AccumulatingState<K, N, I, A, R> extends RowState<K, N, A>
    implements InternalMergingState<K, N, I, A, R> {
  private final RowState<K, N, A> accumulators;

  /** Whether the state behaves like Flink's heap backend, in which adding null clears it. */
  final boolean hasObjects;

  private AccumulatingState(Parts<K, N, A> parts, RowState<K, N, A> accumulators) {
    super(parts);
    this.accumulators = accumulators;
    this.hasObjects = accumulators instanceof CachedState;
  }

  abstract A merge(A first, A second) throws Exception;

  @Override
  public final void setCurrentNamespace(N namespace) {
    accumulators.setCurrentNamespace(namespace);
  }

  @Override
  public final @Nullable A getInternal() throws IOException {
    return accumulators.read();
  }

  @Override
  public final void updateInternal(@Nullable A accumulator) throws IOException {
    accumulators.write(accumulator);
  }

  @Override
  public final void clear() {
    accumulators.clear();
  }

  @Override
  final RowState<K, N, A> owner() {
    return accumulators;
  }

  /** Merges the target first, as Flink's heap backend does, or last, as with RocksDB. */
  @Override
  public final void mergeNamespaces(N target, @Nullable Collection<N> sources) throws Exception {
    N current = accumulators.namespace();
    A merged = null;
    for (N source : sources == null ? List.<N>of() : sources) {
      if (source != null) {
        setCurrentNamespace(source);
        A accumulator = getInternal();
        clear();
        if (accumulator != null) {
          merged = merged == null ? accumulator : merge(merged, accumulator);
        }
      }
    }
    if (merged != null) {
      setCurrentNamespace(target);
      A before = getInternal();
      if (before != null) {
        merged = hasObjects ? merge(before, merged) : merge(merged, before);
      }
      updateInternal(merged);
    }
    if (hasObjects) {
      setCurrentNamespace(current);
    }
  }

  /** Reducing state. */
  static final class Reducing<K, N, V> extends AccumulatingState<K, N, V, V, V>
      implements InternalReducingState<K, N, V> {
    private final ReduceFunction<V> function;

    Reducing(Parts<K, N, V> parts, RowState<K, N, V> values, ReduceFunction<V> function) {
      super(parts, values);
      this.function = function;
    }

    @Override
    public @Nullable V get() throws IOException {
      return getInternal();
    }

    @Override
    public void add(@Nullable V value) throws Exception {
      V before = value == null && hasObjects ? null : getInternal();
      updateInternal(before == null ? value : function.reduce(before, value));
    }

    @Override
    V merge(V first, V second) throws Exception {
      return function.reduce(first, second);
    }
  }

  /** Aggregating state. */
  static final class Aggregating<K, N, I, A, R> extends AccumulatingState<K, N, I, A, R>
      implements InternalAggregatingState<K, N, I, A, R> {
    private final AggregateFunction<I, A, R> function;

    Aggregating(
        Parts<K, N, A> parts, RowState<K, N, A> values, AggregateFunction<I, A, R> function) {
      super(parts, values);
      this.function = function;
    }

    @Override
    public @Nullable R get() throws IOException {
      A accumulator = getInternal();
      return accumulator == null ? null : function.getResult(accumulator);
    }

    @Override
    public void add(@Nullable I value) throws IOException {
      if (value == null && hasObjects) {
        clear();
        return;
      }
      A before = getInternal();
      updateInternal(function.add(value, before == null ? function.createAccumulator() : before));
    }

    @Override
    A merge(A first, A second) {
      return function.merge(first, second);
    }
  }
}
