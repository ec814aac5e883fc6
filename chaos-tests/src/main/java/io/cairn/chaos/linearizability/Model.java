package io.cairn.chaos.linearizability;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of an object: how it behaves when operations run one at a time.
 *
 * @param <S> the type of the object's states, which are compared with {@code equals}
 */
public interface Model<S, I, O> {
  S initial();

  /**
   * Returns the state after an operation, or empty if the object cannot give this output in this
   * state.
   *
   * @param output the answer, or null if it is unknown; with null, the result is never empty
   */
  Optional<S> step(S state, I input, @Nullable O output);
}
