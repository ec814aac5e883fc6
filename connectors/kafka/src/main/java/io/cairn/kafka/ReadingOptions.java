package io.cairn.kafka;

import io.cairn.api.BadRecordPolicy;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Holds additional options of a {@link TopicInput}. {@code TopicInput} is a Java record, so adding
 * components to it would change its public constructor, which compiled jobs may call. Instead, the
 * options are stored in the existing component {@code form}: an object of this class takes the
 * place of the original supplier, and wraps it. This class is immutable.
 *
 * @param badRecords the policy for bad messages. If it is present, {@link TopicInput#broken} is
 *     ignored.
 * @param brokenIsChosen whether the job has set {@link TopicInput#broken} itself. This
 *     distinguishes an explicit {@code FAIL} from the default.
 * @param ignoresTombstones whether messages without a value are skipped, regardless of the policy
 * @param failsOnDataLoss whether the task fails if Kafka has lost the messages that the job's
 *     offsets refer to
 */
record ReadingOptions<T>(
    Supplier<? extends TopicInput.Reading<T>> form,
    Optional<BadRecordPolicy> badRecords,
    boolean brokenIsChosen,
    boolean ignoresTombstones,
    boolean failsOnDataLoss)
    implements Supplier<TopicInput.Reading<T>> {

  /** Returns the options that this form carries, or the defaults if it carries none. */
  // A ReadingOptions that supplies Reading<T> is a ReadingOptions<T>.
  @SuppressWarnings("unchecked")
  static <T> ReadingOptions<T> of(Supplier<? extends TopicInput.Reading<T>> form) {
    Object given = form;
    return given instanceof ReadingOptions<?>
        ? (ReadingOptions<T>) given
        : new ReadingOptions<>(form, Optional.empty(), false, false, true);
  }

  <R> ReadingOptions<R> reading(Supplier<? extends TopicInput.Reading<R>> other) {
    return new ReadingOptions<>(
        other, badRecords, brokenIsChosen, ignoresTombstones, failsOnDataLoss);
  }

  ReadingOptions<T> onBadRecord(BadRecordPolicy policy) {
    return new ReadingOptions<>(
        form, Optional.of(policy), brokenIsChosen, ignoresTombstones, failsOnDataLoss);
  }

  /** Returns options in which {@link TopicInput#broken} decides about bad messages. */
  ReadingOptions<T> onBrokenMessage() {
    return new ReadingOptions<>(form, Optional.empty(), true, ignoresTombstones, failsOnDataLoss);
  }

  ReadingOptions<T> ignoreTombstones() {
    return new ReadingOptions<>(form, badRecords, brokenIsChosen, true, failsOnDataLoss);
  }

  ReadingOptions<T> failOnDataLoss(boolean fails) {
    return new ReadingOptions<>(form, badRecords, brokenIsChosen, ignoresTombstones, fails);
  }

  @Override
  public TopicInput.Reading<T> get() {
    return form.get();
  }
}
