package io.cairn.coordinator.sickness;

import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.Symptom;

/**
 * One symptom of one member.
 *
 * @param job the only job that is affected, or {@link Exclusion#ALL_JOBS}
 * @param evidence what has been seen, for people
 */
public record Finding(String member, long job, Symptom symptom, Grade grade, String evidence) {
  /** What a finding justifies. */
  public enum Grade {
    /** Too few peers are known to be free of the trouble. It justifies only an alarm. */
    SHARED,
    /** Tasks that start anyway should go elsewhere. Nothing is restarted or handed over. */
    DOUBTFUL,
    /** The member should lose its tasks or its leadership. */
    SICK
  }

  public boolean isSick() {
    return grade == Grade.SICK;
  }
}
