package io.cairn.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The operator behind {@link KeyedStream#mapWithState} and {@link KeyedStream#reduce}. */
final class StatefulMap<K, T, S, R> implements KeyedOperator<K, T, R> {
  /** The name of the state, which is part of the checkpoint's format. */
  private static final String STATE = "state";

  private final Serializer<S> serializer;
  private final StatefulFunction<? super T, S, ? extends R> function;
  private @Nullable ValueState<S> state;

  StatefulMap(Serializer<S> serializer, StatefulFunction<? super T, S, ? extends R> function) {
    this.serializer = serializer;
    this.function = function;
  }

  @Override
  public void open(KeyedContext context) {
    state = context.value(STATE, serializer);
  }

  @Override
  public void process(K key, T record, Output<R> out) throws Exception {
    R result = function.apply(record, Objects.requireNonNull(state, "open was not called"));
    out.emit(Step.resultOf("mapWithState", result));
  }
}
