package io.cairn.api;

import io.cairn.api.bare.BareOperator;
import io.cairn.api.bare.BareTraits;
import java.util.function.Supplier;

/** The user code of an operator: a supplier from which each task makes its own instance. */
@Internal
public sealed interface OperatorCode {

  /** Calls the case for this kind of operator. */
  <X> X match(Cases<X> cases);

  /** One function for each kind of operator. */
  interface Cases<X> {
    <T> X source(OfSource<T> source);

    <T, R> X operator(OfOperator<T, R> operator);

    <K, T, R> X keyed(OfKeyed<K, T, R> keyed);

    <T> X sink(OfSink<T> sink);

    X bare(OfBare bare);
  }

  /** The code of a source. */
  record OfSource<T>(Supplier<? extends Source<T>> code) implements OperatorCode {
    @Override
    public <X> X match(Cases<X> cases) {
      return cases.source(this);
    }
  }

  /** The code of an operator without keyed state. */
  record OfOperator<T, R>(Supplier<? extends Operator<T, R>> code) implements OperatorCode {
    @Override
    public <X> X match(Cases<X> cases) {
      return cases.operator(this);
    }
  }

  /** The code of an operator with keyed state, and its key. */
  record OfKeyed<K, T, R>(Supplier<? extends KeyedOperator<K, T, R>> code, KeyBy<T, K> keyBy)
      implements OperatorCode {
    @Override
    public <X> X match(Cases<X> cases) {
      return cases.keyed(this);
    }
  }

  /** The code of a sink. */
  record OfSink<T>(Supplier<? extends Sink<T>> code) implements OperatorCode {
    @Override
    public <X> X match(Cases<X> cases) {
      return cases.sink(this);
    }
  }

  /**
   * The code of a bare operator.
   *
   * @param maxParallelism the highest parallelism at which the code may run
   */
  record OfBare(Supplier<? extends BareOperator> code, int maxParallelism, BareTraits traits)
      implements OperatorCode {
    /** Creates the code of an operator without traits. */
    public OfBare(Supplier<? extends BareOperator> code, int maxParallelism) {
      this(code, maxParallelism, BareTraits.NONE);
    }

    @Override
    public <X> X match(Cases<X> cases) {
      return cases.bare(this);
    }
  }
}
