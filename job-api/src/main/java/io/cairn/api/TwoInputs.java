package io.cairn.api;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Adapts operators that read two streams to the runtime, which calls an operator with one type of
 * record. That type is {@link Sided}.
 */
final class TwoInputs {
  private TwoInputs() {}

  /** Processes a record of the second stream. */
  private interface Second<K, R, O> {
    void process(K key, R record, Output<O> out) throws Exception;
  }

  static <K, L, R, O> KeyedOperator<K, Sided<L, R>, O> of(KeyedPair<K, L, R, O> code) {
    return new Keyed<>(code, code::processOther);
  }

  /**
   * Adapts a keyed broadcast operator. The runtime passes null as the key of a broadcast record.
   */
  static <K, T, B, O> KeyedOperator<K, Sided<T, B>, O> of(KeyedBroadcastOperator<K, T, B, O> code) {
    return new Keyed<>(code, (none, record, out) -> code.processBroadcast(record, out));
  }

  static <T, B, O> Operator<Sided<T, B>, O> of(BroadcastOperator<T, B, O> code) {
    return new Operator<>() {
      @Override
      public void open(TaskContext context) throws Exception {
        code.open(context);
      }

      @Override
      public void process(Sided<T, B> record, Output<O> out) throws Exception {
        @Nullable T first = record.first();
        if (first != null) {
          code.process(first, out);
        } else {
          code.processBroadcast(Objects.requireNonNull(record.second()), out);
        }
      }

      @Override
      public void endOfInput(Output<O> out) throws Exception {
        code.endOfInput(out);
      }

      @Override
      public byte[] snapshot() throws Exception {
        return code.snapshot();
      }

      @Override
      public void close() throws Exception {
        code.close();
      }
    };
  }

  private record Keyed<K, L, R, O>(KeyedOperator<K, L, O> code, Second<K, R, O> second)
      implements KeyedOperator<K, Sided<L, R>, O> {

    @Override
    public void open(KeyedContext context) throws Exception {
      code.open(context);
    }

    @Override
    public void process(K key, Sided<L, R> record, Output<O> out) throws Exception {
      @Nullable L first = record.first();
      if (first != null) {
        code.process(key, first, out);
      } else {
        second.process(key, Objects.requireNonNull(record.second()), out);
      }
    }

    @Override
    public void onTimer(K key, long atMillis, Output<O> out) throws Exception {
      code.onTimer(key, atMillis, out);
    }

    @Override
    public void onTimer(K key, String timer, long atMillis, Output<O> out) throws Exception {
      code.onTimer(key, timer, atMillis, out);
    }

    @Override
    public void endOfInput(Keys<K> keys, Output<O> out) throws Exception {
      code.endOfInput(keys, out);
    }

    @Override
    public void close() throws Exception {
      code.close();
    }
  }

  /**
   * Returns the inputs of an operator whose code gets {@link Sided} records of two streams.
   *
   * @param aheadMillis how far the watermark of either stream may be ahead of the other's
   */
  static <L, R> List<JobGraphDraft.Input<?>> inputs(
      Stream<L> first, Stream<R> second, long aheadMillis) {
    return List.of(
        new JobGraphDraft.Input<>(
            first, new JobPlan.Entry<>(0, one -> new Sided<>(one, null), aheadMillis)),
        new JobGraphDraft.Input<>(
            second, new JobPlan.Entry<>(1, two -> new Sided<>(null, two), aheadMillis)));
  }
}
