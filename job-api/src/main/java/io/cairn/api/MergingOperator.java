package io.cairn.api;

import java.util.Optional;

/** An operator that may call {@link Aggregate#merge}. The test kit checks that method. */
@Internal
public interface MergingOperator {

  /** Returns the aggregate, or nothing if each window has only one accumulator. */
  Optional<Aggregate<?, ?, ?>> mergedAggregate();
}
