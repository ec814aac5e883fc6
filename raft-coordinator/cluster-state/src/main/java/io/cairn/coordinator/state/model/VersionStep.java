package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;

/**
 * What the user's client knows about a change of a job's code, and the coordinators cannot see.
 *
 * @param returnsTo the number of the {@link PreviousVersion} to which the change rolls back, or 0
 * @param irreversible whether the old code will not be able to use the new version's state
 * @param urgent whether a recent checkpoint may replace a cut that is slow
 */
public record VersionStep(
    @Field(1) long returnsTo,
    @Field(2) boolean irreversible,
    @Field(value = 3, level = RuleLevel.SAFE_CHANGES) boolean urgent) {
  /** A change that is no rollback, and that can be reversed as far as anybody knows. */
  public static final VersionStep FORWARD = new VersionStep(0, false);

  /** Checks the bounds. */
  public VersionStep {
    if (returnsTo < 0) {
      throw new IllegalArgumentException("returnsTo must not be negative, is " + returnsTo);
    }
  }

  /** Creates a step that waits for its cut. */
  public VersionStep(long returnsTo, boolean irreversible) {
    this(returnsTo, irreversible, false);
  }

  void addTo(Hash64 hash) {
    if (urgent) {
      hash.add("urgent");
    }
    if (!equals(FORWARD)) {
      hash.add("step").add(returnsTo).add(irreversible);
    }
  }
}
