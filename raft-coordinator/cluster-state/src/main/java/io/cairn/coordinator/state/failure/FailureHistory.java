package io.cairn.coordinator.state.failure;

import io.cairn.coordinator.state.value.Field;
import java.util.ArrayList;
import java.util.List;

/**
 * The recent failures of a job. No rule reads them, and texts decide how they are grouped, so they
 * are not part of the replicated state's hash.
 *
 * @param groups the groups of equal failures, beginning with the one that happened last
 */
public record FailureHistory(@Field(1) List<Failure> groups) {
  /**
   * A group takes at most 7 KiB. A job's history thus has at most 56 KiB, and 1,000 jobs that have
   * each failed in eight different ways need 56 MiB.
   */
  public static final int MAX_GROUPS = 8;

  /** The history of a job that has not failed. */
  public static final FailureHistory NONE = new FailureHistory(List.of());

  /** Drops the groups beyond the limit. */
  public FailureHistory {
    groups = List.copyOf(groups.subList(0, Math.min(groups.size(), MAX_GROUPS)));
  }

  /** Returns a copy that includes one more failure. */
  public FailureHistory plus(Failure failure) {
    List<Failure> next = new ArrayList<>(List.of(failure));
    for (Failure group : groups) {
      if (group.isLike(failure)) {
        next.set(0, failure.after(group));
      } else {
        next.add(group);
      }
    }
    return new FailureHistory(next);
  }

  /** Returns a copy in which a failure that has just happened has this cause. */
  public FailureHistory explained(long wallMillis, JobCause cause) {
    if (groups.isEmpty()
        || groups.get(0).cause() != null
        || groups.get(0).last().wallMillis() != wallMillis) {
      return this;
    }
    List<Failure> next = new ArrayList<>(groups);
    next.set(0, groups.get(0).withCause(cause));
    return new FailureHistory(next);
  }
}
