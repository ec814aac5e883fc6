package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Text;

/**
 * A user's choice of what one operator does with bad records. A bad record is one that the operator
 * fails to process. The user's choice replaces the one in the job's code when the job is next
 * deployed. Coordinators only store the choice and pass it to the agents.
 *
 * @param limit how many bad records in a row the operator tolerates
 * @param who the user who made the choice
 */
public record BadRecordOverride(
    @Field(1) String operator,
    @Field(2) Action action,
    @Field(3) long limit,
    @Field(4) String who) {

  /** The limit that applies if the user specifies none. The job API has the same default. */
  public static final long DEFAULT_LIMIT = 100;

  /** What happens to a bad record. */
  public enum Action implements Coded {
    /** The job's code decides. This value removes an earlier override, and is not stored. */
    DEFAULT,
    /** The task fails. */
    FAIL,
    /** The record is left out and counted. */
    SKIP,
    /** The record is written as a dead letter. */
    DEAD_LETTER
  }

  public BadRecordOverride {
    Text.name("operator", operator);
    Text.name("who", who);
    if (limit < 1) {
      throw new IllegalArgumentException("limit must be at least 1, is " + limit);
    }
  }

  void addTo(Hash64 hash) {
    hash.add("bad-records").add(operator).add(action.code()).add(limit).add(who);
  }
}
