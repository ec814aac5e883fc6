package io.cairn.coordinator.state.rules.members;

import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.member.LeaderChange;
import io.cairn.coordinator.state.member.MemberChange;
import io.cairn.coordinator.state.member.MemberDirectory;
import io.cairn.coordinator.state.member.MemberState;
import io.cairn.coordinator.state.member.RemovedMember;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.rules.HistoryRules;
import io.cairn.coordinator.state.rules.Verdict;

/**
 * The rules that record the coordinators, the changes of leader, and the format level. The format
 * level is the version of the stored formats that the whole cluster has agreed to use. Raft decides
 * on membership and leadership, and these rules only record its decisions.
 */
public final class MemberRules {
  private MemberRules() {}

  public static Verdict describe(ClusterState state, MemberEvent.MemberDescribed event) {
    MemberState member = event.member();
    if (member.id().isEmpty()
        || member.raft().isEmpty()
        || member.session().isEmpty()
        || member.admin().isEmpty()) {
      return Verdict.invalid(state, "a member has an id and three addresses: " + member);
    }
    MemberDirectory members = state.members();
    MemberState known = members.present().get(member.id());
    if (member.equals(known)) {
      return Verdict.accepted(state);
    }
    if (known != null && !known.raft().equals(member.raft())) {
      return Verdict.conflict(
          state,
          "member "
              + member.id()
              + " has the raft address "
              + known.raft()
              + ", which does not change; remove it first, or give the new one another id");
    }
    MemberState there = members.at(member.raft());
    if (there != null && !there.id().equals(member.id())) {
      return Verdict.conflict(
          state, "member " + there.id() + " has the raft address " + member.raft());
    }
    if (known == null && members.present().size() >= MemberDirectory.MAX_MEMBERS) {
      return Verdict.rejected(
          state,
          Outcome.Code.LIMIT,
          "the cluster has " + MemberDirectory.MAX_MEMBERS + " coordinators");
    }
    MemberChange.Kind what = known == null ? MemberChange.Kind.ADDED : MemberChange.Kind.CORRECTED;
    return Verdict.accepted(
        state.withMembers(noted(state, members.plus(member), what, member, event.who())));
  }

  /** Records a new leader. Its start time is the state's wall clock, which never runs backwards. */
  public static Verdict lead(ClusterState state, MemberEvent.LeaderStarted event) {
    LeaderChange last = state.members().lastLeader();
    if (last != null && event.term() <= last.term()) {
      return Verdict.ignored(state, "term " + last.term() + " was told already");
    }
    long number = last == null ? 1 : last.number() + 1;
    LeaderChange now =
        new LeaderChange(
            number,
            event.term(),
            event.leader(),
            state.wallMillis(),
            event.cause(),
            event.gapMillis(),
            event.lackedAgents());
    return Verdict.accepted(state.withMembers(state.members().plus(now)));
  }

  public static Verdict raise(ClusterState state, MemberEvent.FormatRaised event) {
    return event.level() <= state.members().format()
        ? Verdict.ignored(state, "the format level is " + state.members().format() + " already")
        : Verdict.accepted(
            HistoryRules.renew(state.withMembers(state.members().withFormat(event.level()))));
  }

  public static Verdict remove(ClusterState state, MemberEvent.MemberRemoved event) {
    MemberDirectory members = state.members();
    MemberState known = members.present().get(event.id());
    if (known == null || !known.raft().equals(event.raft())) {
      return Verdict.ignored(state, "no member " + event.id() + " at " + event.raft());
    }
    MemberDirectory left = members.minus(event.id());
    MemberDirectory remembered =
        event.neverVoted()
            ? left
            : left.plus(new RemovedMember(members.nextNumber(), event.id(), event.raft()));
    MemberChange.Kind what =
        event.neverVoted() ? MemberChange.Kind.NOT_ADDED : MemberChange.Kind.REMOVED;
    return Verdict.accepted(state.withMembers(noted(state, remembered, what, known, event.who())));
  }

  /**
   * Records a change of membership. Nothing is recorded for members from the configuration files,
   * because no user added them.
   */
  private static MemberDirectory noted(
      ClusterState state,
      MemberDirectory members,
      MemberChange.Kind what,
      MemberState member,
      String who) {
    return who.isEmpty()
        ? members
        : members.plus(
            new MemberChange(
                members.nextChange(), what, member.id(), member.raft(), who, state.wallMillis()));
  }
}
