package io.cairn.chaos.linearizability;

import org.jspecify.annotations.Nullable;

/**
 * One call and its answer, as the client observed them. This record is immutable.
 *
 * @param input the request
 * @param output the answer, or null if the client does not know whether the call took effect
 * @param invoked when the request was sent; all operations of a history must use the same clock
 * @param returned when the answer arrived, or {@link #NEVER} if the operation may still take effect
 *     at any time
 */
public record Operation<I, O>(I input, @Nullable O output, long invoked, long returned) {
  public static final long NEVER = Long.MAX_VALUE;

  public Operation {
    if (returned < invoked || (output == null) != (returned == NEVER)) {
      throw new IllegalArgumentException(
          "an operation cannot last from %d to %d and have the answer %s"
              .formatted(invoked, returned, output));
    }
  }

  public static <I, O> Operation<I, O> answered(I input, O output, long invoked, long returned) {
    return new Operation<>(input, output, invoked, returned);
  }

  public static <I, O> Operation<I, O> unknown(I input, long invoked) {
    return new Operation<>(input, null, invoked, NEVER);
  }
}
