package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.Coded;
import io.cairn.coordinator.checkpoint.value.Field;

/** What became of one event. */
public sealed interface Outcome {
  /** It took effect, or had done so before (a repeated request). */
  @Field(3)
  record Accepted(long id) implements Outcome {
    /** Accepted without an allocated id. */
    public static final Accepted WITHOUT_ID = new Accepted(0);
  }

  /** Late, duplicate or foreign: no effect, and nothing to complain about. */
  @Field(4)
  record Ignored(@Override String reason) implements Outcome {}

  /** Surely not done, and whoever asked should know. */
  @Field(5)
  record Rejected(@Field(1) Code code, @Override @Field(2) String reason) implements Outcome {}

  /** Why it had no effect; empty when it had. */
  default String reason() {
    return "";
  }

  /** Whether it took effect. */
  default boolean isAccepted() {
    return this instanceof Accepted;
  }

  /** Why something was rejected, for programs. */
  enum Code implements Coded {
    /** A value is out of range. */
    INVALID,
    /** The job, agent or checkpoint is not known. */
    NOT_FOUND,
    /** The state does not allow it now; it may later. */
    CONFLICT,
    /** The proposer's expectation is out of date: read the state again. */
    STALE,
    /** A newer incarnation exists: exit. */
    FENCED,
    /** A bound is reached. */
    LIMIT,
    /** The cluster has no id yet. */
    NOT_BOOTSTRAPPED
  }
}
