package io.cairn.flink.adapter.control;

import io.cairn.api.bare.BareFailure;
import io.cairn.flink.adapter.secret.HiddenFailure;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.flink.runtime.throwable.ThrowableClassifier;
import org.apache.flink.runtime.throwable.ThrowableType;
import org.apache.flink.util.ExceptionUtils;
import org.apache.flink.util.InstantiationUtil;
import org.apache.flink.util.SerializedThrowable;
import org.apache.flink.util.SerializedValue;
import org.jspecify.annotations.Nullable;

/**
 * What a job tells the program that has submitted it: the answer to a request, the accumulators at
 * its end, or the exception with which it has failed. Both sides have the same classes.
 *
 * @param value the serialized value, unless there is a failure
 */
public record Outcome(@Nullable SerializedValue<?> value, @Nullable SerializedThrowable failure)
    implements Serializable {
  /**
   * The exceptions that Flink uses only to wrap a cause. Their own messages say nothing useful.
   * They are given by name, because one of them has moved to another package between versions of
   * Flink.
   */
  private static final Set<String> WRAPPERS =
      Set.of(
          "ExceptionInChainedOperatorException",
          "TimerException",
          "SuppressRestartsException",
          "AsynchronousException",
          "CheckpointException",
          "WrappingRuntimeException");

  static byte[] of(Serializable value) {
    try {
      return InstantiationUtil.serializeObject(new Outcome(new SerializedValue<>(value), null));
    } catch (IOException e) {
      return ofFailure(e);
    }
  }

  static byte[] ofFailure(Throwable failure) {
    try {
      // This form can be serialized even if the exception cannot.
      Throwable cause = ExceptionUtils.stripCompletionException(failure);
      return InstantiationUtil.serializeObject(new Outcome(null, new SerializedThrowable(cause)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether Flink would restart a job after this exception. */
  public static boolean allowsRestart(Throwable failure) {
    return ThrowableClassifier.findThrowableOfThrowableType(
            failure, ThrowableType.NonRecoverableError)
        .isEmpty();
  }

  /** Describes a task's failure. Cairn shows it without Flink's wrappers. */
  public static BareFailure explain(Throwable failure, boolean restartable) {
    Throwable shown = failure;
    while (isWrapper(shown) && shown.getCause() != null) {
      shown = shown.getCause();
    }
    return new BareFailure(failure, shown, restartable, ofFailure(failure));
  }

  /** Goes by the text, which begins with the class also in a copy that hides a secret. */
  private static boolean isWrapper(Throwable failure) {
    String type =
        String.valueOf(
            failure instanceof HiddenFailure ? failure.getMessage() : failure.getClass().getName());
    return WRAPPERS.stream().anyMatch(name -> type.matches("(?s)([\\w.]*\\.)?" + name + "\\b.*"));
  }

  /**
   * Returns the value in these bytes.
   *
   * @throws ExecutionException if they hold a failure, which is then the cause
   */
  public static Object read(byte[] bytes, ClassLoader loader)
      throws IOException, ClassNotFoundException, ExecutionException {
    Outcome outcome = InstantiationUtil.deserializeObject(bytes, loader);
    if (outcome.failure != null) {
      throw new ExecutionException(outcome.failure.deserializeError(loader));
    }
    return Objects.requireNonNull(outcome.value).deserializeValue(loader);
  }
}
