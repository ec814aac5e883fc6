package io.cairn.coordinator.state.event;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.state.member.MemberState;
import io.cairn.coordinator.state.model.ClusterLimits;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import java.util.List;

/** An event about the coordinators themselves: their members, their leader, formats and limits. */
public sealed interface MemberEvent extends Event {
  /** The first event of a cluster. It sets the cluster's id. */
  @Field(1)
  record Bootstrap(@Field(1) String clusterId) implements MemberEvent {
    public Bootstrap {
      Text.name("cluster id", clusterId);
    }
  }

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
  record LeaderStarted(
      @Field(1) long term,
      @Field(2) String leader,
      @Field(value = 3, level = RuleLevel.TIMELINE) String cause,
      @Field(value = 4, level = RuleLevel.TIMELINE) long gapMillis,
      @Field(value = 5, level = SinceLevel.OUTCOMES) boolean lackedAgents)
      implements MemberEvent {
    public LeaderStarted {
      Text.name("member id", leader);
      cause = Text.reason(cause);
    }

    /** Creates the event without what ended the former term, and without the time since then. */
    public LeaderStarted(long term, String leader) {
      this(term, leader, "", 0, false);
    }
  }

  /**
   * Says which events of earlier entries count as refused, because their rules throw. The
   * replication layer leaves those events out, and this event itself changes no state.
   *
   * <p>It is written only if an operator has asked for it, and then at any format level, because a
   * cluster that cannot apply its log cannot raise its level. An older release halts at it.
   *
   * @param key the name of the first affected entry in the coordinators' configuration
   */
  @Field(value = 46, level = 13)
  record EventsRefused(@Field(1) String key, @Field(2) List<EventPosition> events)
      implements MemberEvent {
    public EventsRefused {
      Text.name("key", key);
      events = List.copyOf(events);
    }
  }

  /** The index of an entry in the Raft log, and the position of an event in that entry, from 0. */
  record EventPosition(@Field(1) long index, @Field(2) int position) {}

  /** The cluster gets other limits. Only tests propose this event; see {@link ClusterLimits}. */
  @Field(value = 39, level = RuleLevel.LIMITS)
  record LimitsChanged(@Field(1) ClusterLimits limits) implements MemberEvent {}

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
