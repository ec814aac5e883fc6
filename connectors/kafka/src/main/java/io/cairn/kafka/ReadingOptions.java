package io.cairn.kafka;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Internal;
import java.util.Optional;

/**
 * What a {@link TopicInput} does about messages that are bad or missing.
 *
 * @param badRecords the policy for bad messages, or nothing for the default
 * @param ignoresTombstones whether messages without a value are skipped, regardless of the policy
 * @param failsOnDataLoss whether the task fails if Kafka has lost the messages that the job's
 *     offsets refer to
 */
@Internal
public record ReadingOptions(
    Optional<BadRecordPolicy> badRecords, boolean ignoresTombstones, boolean failsOnDataLoss) {
  static final ReadingOptions USUAL = new ReadingOptions(Optional.empty(), false, true);

  ReadingOptions onBadRecord(BadRecordPolicy policy) {
    return new ReadingOptions(Optional.of(policy), ignoresTombstones, failsOnDataLoss);
  }

  ReadingOptions ignoreTombstones() {
    return new ReadingOptions(badRecords, true, failsOnDataLoss);
  }

  ReadingOptions failOnDataLoss(boolean fails) {
    return new ReadingOptions(badRecords, ignoresTombstones, fails);
  }
}
