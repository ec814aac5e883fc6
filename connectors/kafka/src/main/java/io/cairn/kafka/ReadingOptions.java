package io.cairn.kafka;

import io.cairn.api.BadRecordPolicy;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * How a source makes records, and what it does where it cannot. It takes the place of the {@code
 * form} of a {@link TopicInput}, because further components would change that record's public
 * constructor, which compiled jobs may call. Immutable.
 *
 * @param badRecords the policy for bad messages; if there is one, it replaces {@link
 *     TopicInput#broken}
 * @param ignoresTombstones whether messages without a value are left out whatever the policy is
 * @param failsOnDataLoss whether the task fails if Kafka has lost what the job's offsets refer to
 */
record ReadingOptions<T>(
    Supplier<? extends TopicInput.Reading<T>> form,
    Optional<BadRecordPolicy> badRecords,
    boolean ignoresTombstones,
    boolean failsOnDataLoss)
    implements Supplier<TopicInput.Reading<T>> {

  /** The options that this form carries, or the defaults. */
  @SuppressWarnings("unchecked") // options supply readings of their own record type
  static <T> ReadingOptions<T> of(Supplier<? extends TopicInput.Reading<T>> form) {
    Object given = form;
    return given instanceof ReadingOptions<?>
        ? (ReadingOptions<T>) given
        : new ReadingOptions<>(form, Optional.empty(), false, true);
  }

  <R> ReadingOptions<R> reading(Supplier<? extends TopicInput.Reading<R>> other) {
    return new ReadingOptions<>(other, badRecords, ignoresTombstones, failsOnDataLoss);
  }

  ReadingOptions<T> onBadRecord(Optional<BadRecordPolicy> policy) {
    return new ReadingOptions<>(form, policy, ignoresTombstones, failsOnDataLoss);
  }

  ReadingOptions<T> ignoreTombstones() {
    return new ReadingOptions<>(form, badRecords, true, failsOnDataLoss);
  }

  ReadingOptions<T> failOnDataLoss(boolean fails) {
    return new ReadingOptions<>(form, badRecords, ignoresTombstones, fails);
  }

  @Override
  public TopicInput.Reading<T> get() {
    return form.get();
  }
}
