package io.cairn.coordinator.state.member;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.Hashed;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Text;

/**
 * Records that a user changed the set of coordinators.
 *
 * @param number the sequence number of this change
 * @param what the kind of change
 * @param id the coordinator's id
 * @param raft the coordinator's Raft address
 * @param who the user's name
 * @param wallMillis the time of the change, for display
 */
@Field(19)
public record MemberChange(
    @Field(1) long number,
    @Field(2) Kind what,
    @Field(3) String id,
    @Field(4) String raft,
    @Field(5) String who,
    @Field(6) long wallMillis)
    implements Hashed {
  /** The kinds of change. */
  public enum Kind implements Coded {
    /**
     * The coordinator's addresses were recorded, so that it can be added to Raft's configuration.
     */
    ADDED,
    /** The coordinator's session address or admin address was changed. */
    CORRECTED,
    /** The coordinator was removed from Raft's configuration. */
    REMOVED,
    /** The coordinator did not answer, and was never added to Raft's configuration. */
    NOT_ADDED
  }

  /** Checks the bounds. */
  public MemberChange {
    Text.name("member id", id);
    Text.name("raft address", raft);
    Text.name("who", who);
    wallMillis = Math.max(0, wallMillis);
  }

  @Override
  public long stateHash() {
    return Hash64.of("member change")
        .add(number)
        .add(what.code())
        .add(id)
        .add(raft)
        .add(who)
        .add(wallMillis)
        .end();
  }
}
