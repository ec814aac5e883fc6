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
 * Implements reducing and aggregating state with the behaviour of Flink's heap backend.
 *
 * @param <I> the type of the added values
 * @param <A> the type of the accumulator
 * @param <R> the type of the result
 */
abstract class CachedAccumulatingState<K, N, I, A, R> extends CachedValues<K, N, A>
    implements InternalMergingState<K, N, I, A, R> {

  private CachedAccumulatingState(Parts<K, N, A> parts, Caching caching) {
    super(parts, caching);
  }

  abstract A merge(A first, A second) throws Exception;

  @Override
  public final @Nullable A getInternal() throws IOException {
    return object();
  }

  @Override
  public final void updateInternal(A accumulator) {
    setObject(accumulator);
  }

  /** Merges in the order of Flink's heap backend: the target first, and then the sources. */
  @Override
  public final void mergeNamespaces(N target, @Nullable Collection<N> sources) throws Exception {
    N current = namespace();
    A merged = null;
    for (N source : sources == null ? List.<N>of() : sources) {
      setCurrentNamespace(source);
      A accumulator = object();
      clear();
      if (accumulator != null) {
        merged = merged == null ? accumulator : merge(merged, accumulator);
      }
    }
    if (merged != null) {
      setCurrentNamespace(target);
      A before = object();
      setObject(before == null ? merged : merge(before, merged));
    }
    setCurrentNamespace(current);
  }

  /** Reducing state. */
  static final class Reducing<K, N, V> extends CachedAccumulatingState<K, N, V, V, V>
      implements InternalReducingState<K, N, V> {
    private final ReduceFunction<V> function;

    Reducing(Parts<K, N, V> parts, Caching caching, ReduceFunction<V> function) {
      super(parts, caching);
      this.function = function;
    }

    @Override
    public @Nullable V get() throws IOException {
      return object();
    }

    @Override
    public void add(@Nullable V value) throws Exception {
      V before = value == null ? null : object();
      setObject(before == null ? value : function.reduce(before, value));
    }

    @Override
    V merge(V first, V second) throws Exception {
      return function.reduce(first, second);
    }
  }

  /** Aggregating state. */
  static final class Aggregating<K, N, I, A, R> extends CachedAccumulatingState<K, N, I, A, R>
      implements InternalAggregatingState<K, N, I, A, R> {
    private final AggregateFunction<I, A, R> function;

    Aggregating(Parts<K, N, A> parts, Caching caching, AggregateFunction<I, A, R> function) {
      super(parts, caching);
      this.function = function;
    }

    @Override
    public @Nullable R get() throws IOException {
      A accumulator = object();
      return accumulator == null ? null : function.getResult(accumulator);
    }

    @Override
    public void add(@Nullable I value) throws IOException {
      if (value == null) {
        clear();
        return;
      }
      A before = object();
      setObject(function.add(value, before == null ? function.createAccumulator() : before));
    }

    @Override
    A merge(A first, A second) {
      return function.merge(first, second);
    }
  }
}
