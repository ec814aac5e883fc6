package io.cairn.chaos.linearizability;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The model of a register that holds one number and supports reads and writes.
 *
 * @param initial the register's value before the first write
 */
public record RegisterModel(Long initial) implements Model<Long, RegisterModel.Call, Long> {

  /** An operation on the register: a {@link Write} or a {@link Read}. */
  public sealed interface Call {}

  /** Sets the register. The answer is the value that was written. */
  public record Write(long value) implements Call {}

  /** Reads the register. The answer is its current value. */
  public record Read() implements Call {}

  @Override
  public Optional<Long> step(Long state, Call input, @Nullable Long output) {
    if (input instanceof Write write) {
      return Optional.of(write.value());
    }
    return output == null || output.equals(state) ? Optional.of(state) : Optional.empty();
  }
}
