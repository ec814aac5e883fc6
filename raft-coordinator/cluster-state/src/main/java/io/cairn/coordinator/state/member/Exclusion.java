package io.cairn.coordinator.state.member;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;

/**
 * The decision that an agent gets no tasks while other agents have room. It outlives restarts of
 * the agent. An exclusion that has ended stays in the state, so that a relapse is recognized.
 *
 * @param job the only job that avoids the agent, or {@link #ALL_JOBS}
 * @param evidence what the leader has seen, for people; it is not hashed
 * @param relapses how many exclusions have directly preceded this one
 * @param sinceElapsedMillis when the exclusion got its status, by the clock in the replicated state
 * @param sinceWallMillis the same moment by the wall clock
 */
public record Exclusion(
    @Field(1) long job,
    @Field(2) Symptom symptom,
    @Field(3) String evidence,
    @Field(4) int relapses,
    @Field(5) Status status,
    @Field(6) long sinceElapsedMillis,
    @Field(7) long sinceWallMillis) {
  /** The scope of an exclusion whose evidence no job can have caused. */
  public static final long ALL_JOBS = 0;

  /** How long an agent's probes must pass before its first exclusion ends. */
  public static final long PROBATION_MILLIS = 30_000;

  /** How long the first exclusion for one job lasts. No probe can show that its cause is gone. */
  public static final long JOB_PROBATION_MILLIS = 300_000;

  /** Each relapse doubles those times, up to 32 minutes and about five hours. */
  public static final int MAX_RELAPSES = 6;

  /** Whether an exclusion is in force, or else how it has ended. */
  public enum Status implements Coded {
    ACTIVE,
    /** The leader has ended it. */
    SERVED,
    /** A user has ended it. */
    LIFTED
  }

  public boolean isActive() {
    return status == Status.ACTIVE;
  }

  /** Returns whether it keeps this job away from the agent. */
  public boolean bars(JobId id) {
    return isActive() && (job == ALL_JOBS || job == id.value());
  }

  /** Returns for how long the agent must be healthy before the exclusion ends. */
  public long probationMillis() {
    return (job == ALL_JOBS ? PROBATION_MILLIS : JOB_PROBATION_MILLIS) << relapses;
  }

  public void addTo(Hash64 hash) {
    hash.add("exclusion").add(job).add(symptom.code()).add(relapses).add(status.code());
    hash.add(sinceElapsedMillis).add(sinceWallMillis);
  }
}
