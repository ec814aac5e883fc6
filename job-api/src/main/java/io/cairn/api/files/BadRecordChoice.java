package io.cairn.api.files;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.BadRecords;
import io.cairn.api.SideOutput;
import java.util.Optional;

/**
 * The job's settings for the bad records of one file source. This class is immutable.
 *
 * @param policy the argument of {@link FileReading#onBadRecord}, which takes precedence
 * @param brokenLines the argument of {@link FileReading#onBrokenRecord}
 * @param side the argument of {@link FileReading#brokenRecordsTo}
 */
@SuppressWarnings("deprecation") // supports the former ways to handle bad records
record BadRecordChoice(
    Optional<BadRecordPolicy> policy,
    Optional<BrokenLines> brokenLines,
    Optional<SideOutput<BrokenLine>> side) {

  static final BadRecordChoice NONE =
      new BadRecordChoice(Optional.empty(), Optional.empty(), Optional.empty());

  BadRecordChoice withPolicy(BadRecordPolicy chosen) {
    return new BadRecordChoice(Optional.of(chosen), brokenLines, side);
  }

  BadRecordChoice withBrokenLines(BrokenLines chosen) {
    return new BadRecordChoice(Optional.empty(), Optional.of(chosen), side);
  }

  BadRecordChoice withSideOutput(SideOutput<BrokenLine> output) {
    return new BadRecordChoice(policy, Optional.of(BrokenLines.SKIP), Optional.of(output));
  }

  /** Returns the policy that follows from the choice, or the default if nothing was chosen. */
  BadRecordPolicy resolve(boolean hasDeadLetterSink) {
    return policy
        .or(() -> brokenLines.map(this::policyOf))
        .orElse(BadRecords.defaultPolicy(hasDeadLetterSink));
  }

  private BadRecordPolicy policyOf(BrokenLines chosen) {
    BadRecordPolicy lenient =
        side.isPresent() ? BadRecordPolicy.deadLetter() : BadRecordPolicy.skip();
    return chosen == BrokenLines.FAIL ? BadRecordPolicy.fail() : lenient.upTo(Long.MAX_VALUE);
  }
}
