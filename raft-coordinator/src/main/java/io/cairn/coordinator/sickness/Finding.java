package io.cairn.coordinator.sickness;

import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.Symptom;
import java.util.Set;

/**
 * One symptom of one member.
 *
 * @param job the only job that is affected, or {@link Exclusion#ALL_JOBS}
 * @param evidence what has been seen, for people
 * @param better the peers that have shown that they lack this trouble
 */
public record Finding(
    String member, long job, Symptom symptom, Grade grade, String evidence, Set<String> better) {
  /** What a finding justifies. */
  public enum Grade {
    /** Too few peers are known to be free of the trouble. It justifies only an alarm. */
    SHARED,
    /** Tasks that start anyway should go elsewhere. Nothing is restarted or handed over. */
    DOUBTFUL,
    /** The member should lose its tasks or its leadership, if a better peer can take them. */
    SICK
  }

  public boolean isSick() {
    return grade == Grade.SICK;
  }

  /** Returns whether this is a lasting fault that the member has measured, and a peer lacks. */
  public boolean isFault() {
    return symptom == Symptom.RESOURCES
        || (symptom.isProbed() && grade != Grade.DOUBTFUL && !better.isEmpty());
  }
}
