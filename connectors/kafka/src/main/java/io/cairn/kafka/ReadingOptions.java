package io.cairn.kafka;

import io.cairn.api.BadRecordPolicy;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Holds the options of a {@link TopicInput} that are not among its record components. Adding
 * components would change that record's public constructor, which compiled jobs may call. So these
 * options wrap the input's {@code form}, and are stored in that component instead. This class is
 * immutable.
 *
 * @param badRecords the policy for bad messages, which replaces {@link TopicInput#broken} if
 *     present
 * @param brokenIsChosen whether the job has set {@link TopicInput#broken} itself. This
 *     distinguishes an explicit {@code FAIL} from the default.
 * @param ignoresTombstones whether messages without a value are skipped whatever the policy is
 * @param failsOnDataLoss whether the task fails if Kafka has lost what the job's offsets refer to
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
