package io.cairn.coordinator.state.member;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.Hashed;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;

/**
 * Records that a coordinator became the leader.
 *
 * @param number the sequence number of this change of leader, counted from 1
 * @param term the Raft term, which only increases
 * @param leader the coordinator's configured id
 * @param startedWallMillis the wall-clock time of the start, for display
 * @param cause what ended the former term, or an empty string if that is unknown
 * @param gapMillis how long there was no leader before this one
 * @param lackedAgents whether the former leader handed over because it reached too few agents
 */
@Field(30)
public record LeaderChange(
    @Field(1) long number,
    @Field(2) long term,
    @Field(3) String leader,
    @Field(4) long startedWallMillis,
    @Field(value = 5, level = RuleLevel.TIMELINE) String cause,
    @Field(value = 6, level = RuleLevel.TIMELINE) long gapMillis,
    @Field(value = 7, level = SinceLevel.OUTCOMES) boolean lackedAgents)
    implements Hashed {
  /** Checks the bounds. */
  public LeaderChange {
    Text.name("member id", leader);
  }

  @Override
  public long stateHash() {
    Hash64 hash = Hash64.of("leader term").add(number).add(term);
    return hash.add(leader).add(startedWallMillis).end();
  }
}
