package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.value.Field;

/** The result of applying one event of the Raft log to the replicated state. */
public sealed interface Outcome {
  /**
   * The event took effect. If the event repeats an earlier request, it took effect when that
   * request was first applied.
   */
  @Field(3)
  record Accepted(long id) implements Outcome {
    /** The outcome of an event that allocates no id. */
    public static final Accepted WITHOUT_ID = new Accepted(0);
  }

  /**
   * The event was late, a duplicate or about something unknown. It had no effect, and that is not
   * an error.
   */
  @Field(4)
  record Ignored(@Override String reason) implements Outcome {}

  /** The event had no effect, and its sender should be told why. */
  @Field(5)
  record Rejected(@Field(1) Code code, @Override @Field(2) String reason) implements Outcome {}

  /** Returns why the event had no effect, or an empty string if it was accepted. */
  default String reason() {
    return "";
  }

  /** Returns whether the event took effect. */
  default boolean isAccepted() {
    return this instanceof Accepted;
  }

  /** Why an event was rejected, for programs. */
  enum Code implements Coded {
    /** A value is out of range. */
    INVALID,
    /** The job, agent or checkpoint is not known. */
    NOT_FOUND,
    /** The current state does not allow the event, but a later state may. */
    CONFLICT,
    /** The proposer acted on an outdated state, and should read the state again. */
    STALE,
    /**
     * A newer process with the same agent id has registered, so the process that sent the event
     * must exit.
     */
    FENCED,
    /** A limit has been reached. */
    LIMIT,
    /** The cluster has no id yet. */
    NOT_BOOTSTRAPPED
  }
}
