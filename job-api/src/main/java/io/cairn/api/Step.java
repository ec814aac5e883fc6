package io.cairn.api;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A stateless step of a stream, such as a {@code map} or a {@code filter}.
 *
 * <p>A step is not an operator. It runs in the task that emits the record, before the record is
 * partitioned. So it has no id, needs no task slot and is not part of any checkpoint. A new version
 * of a job may add or remove steps freely.
 *
 * <p>The steps that follow one output of an operator form a tree. Each step refers to the step
 * before it, and each edge of the job graph refers to its last step. A step that several edges
 * share must run only once for each record. To recognize shared steps, the runtime compares steps
 * by identity.
 *
 * @param <T> the type of the records that the step reads
 * @param <R> the type of the records that the step emits
 */
@Internal
public final class Step<T, R> {
  private final Origin<T> input;
  private final Kind kind;
  private final Code<T, R> code;

  /** What the runtime must do around the code of a step. */
  public enum Kind {
    /** The step passes records on without changing them, so it needs no copy of them. */
    INSPECTS,

    /**
     * The step turns a record into new records. If the input record is mutable, the step gets a
     * copy.
     */
    TRANSFORMS,

    /** The source's watermark is derived from the records that this step emits. */
    ASSIGNS_WATERMARKS,

    /**
     * The step attaches the inherited timestamp to each record. Only if such a step follows must
     * the earlier steps keep track of the timestamp.
     */
    ATTACHES_TIMESTAMPS
  }

  /** The code of a step. All tasks in the same process share one instance. */
  public interface Code<T, R> {
    /**
     * Processes one record.
     *
     * @param timestamp the record's timestamp, if a later operator needs it
     */
    void apply(T record, RecordTimestamp timestamp, Output<R> out) throws Exception;
  }

  Step(Origin<T> input, Kind kind, Code<T, R> code) {
    this.input = input;
    this.kind = kind;
    this.code = code;
  }

  static <T, R> Code<T, R> mapping(Function<? super T, ? extends R> function) {
    return (record, timestamp, out) -> out.emit(resultOf("map", function.apply(record)));
  }

  static <T> Code<T, T> filtering(Predicate<? super T> keep) {
    return (record, timestamp, out) -> {
      if (keep.test(record)) {
        out.emit(record);
      }
    };
  }

  static <T> Code<T, T> validating(Predicate<? super T> isValid, String reason) {
    return (record, timestamp, out) -> {
      if (isValid.test(record)) {
        out.emit(record);
      } else {
        out.reject(record, reason);
      }
    };
  }

  /** Checks that a user function has not returned null, and returns its result. */
  static <R> R resultOf(String method, R result) {
    if (result == null) {
      throw new NullPointerException(
          "the function of " + method + " returned null; to drop records, use filter or flatMap");
    }
    return result;
  }

  /** Returns the step before this one, or nothing if this step reads the operator's output. */
  public Optional<Step<?, T>> previous() {
    return input.step();
  }

  /** Returns the serializer of the records that this step reads. */
  public Serializer<T> inputSerializer() {
    return input.serializer();
  }

  /**
   * Returns the function that extracts the timestamp from this step's input records, if there is
   * one.
   */
  public Optional<ToLongFunction<? super T>> inputTimestamp() {
    return input.at();
  }

  public Kind kind() {
    return kind;
  }

  public Code<T, R> code() {
    return code;
  }
}
