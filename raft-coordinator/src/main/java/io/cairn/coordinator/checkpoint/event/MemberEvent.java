package io.cairn.coordinator.checkpoint.event;

import io.cairn.coordinator.checkpoint.member.MemberState;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.Text;

/** An event about the coordinators themselves: their members, their leader and their formats. */
public sealed interface MemberEvent extends Event {
  /**
   * Records a coordinator's addresses before it is added to Raft's configuration. {@code who} is
   * empty for a member from the configuration files.
   */
  @Field(17)
  record MemberDescribed(@Field({1, 2, 3, 4}) MemberState member, @Field(5) String who)
      implements MemberEvent {
    public MemberDescribed {
      Text.name("who", who);
    }
  }

  /**
   * A coordinator has left Raft's configuration. If {@code neverVoted} is true, it could not be
   * added in the first place. The Raft address identifies the coordinator, because a newer
   * coordinator may reuse the same id.
   */
  @Field(18)
  record MemberRemoved(
      @Field(1) String id,
      @Field(2) String raft,
      @Field(3) boolean neverVoted,
      @Field(4) String who)
      implements MemberEvent {
    public MemberRemoved {
      Text.name("member id", id);
      Text.name("raft address", raft);
      Text.name("who", who);
    }
  }

  /**
   * A coordinator has become the leader. This needs its own event, because Raft stores only the
   * term of an entry and not its leader, and a snapshot replaces the entries.
   */
  @Field(30)
  record LeaderStarted(@Field(1) long term, @Field(2) String leader) implements MemberEvent {
    public LeaderStarted {
      Text.name("member id", leader);
    }
  }

  /** The cluster switches to a newer version (level) of its formats, which all processes know. */
  @Field(value = 31, level = 2)
  record FormatRaised(@Field(1) int level) implements MemberEvent {
    public FormatRaised {
      if (level < 1) {
        throw new IllegalArgumentException("a format level is at least 1, not " + level);
      }
    }
  }
}
