package io.cairn.coordinator.state.timeline;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.member.Exclusion;
import io.cairn.coordinator.state.member.MemberDirectory;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.rules.Change;
import io.cairn.coordinator.state.setting.SettingsChange;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Is told what an event has changed. The timeline and the file {@code history.jsonl} both describe
 * these transitions, so no rule has to remember to report what it does.
 */
public interface Transitions {
  /** An agent has another status or incarnation. It is new if there is no old state. */
  void agent(@Nullable AgentState old, AgentState now);

  void agentRemoved(AgentState agent);

  void exclusion(AgentState agent, Exclusion exclusion, boolean begun);

  /** The coordinators, the leader or the format level have changed. */
  void members(MemberDirectory old, MemberDirectory now);

  void settings(SettingsChange change);

  /** A checkpoint is new, or has another status. */
  void checkpoint(JobState job, CheckpointState checkpoint);

  /** A job is new, or may have changed. This call follows those about its checkpoints. */
  void job(@Nullable JobState old, JobState now);

  /** Compares the states before and after an event, and makes the calls above. */
  @SuppressWarnings(
      "ReferenceEquality") // A part of the state that has not changed is the same object.
  default void compare(Change change) {
    ClusterState before = change.before();
    ClusterState after = change.after();
    if (before.agents() != after.agents()) {
      compareAgents(change);
    }
    if (before.members() != after.members()) {
      members(before.members(), after.members());
    }
    if (after.settings().last() > before.settings().last()) {
      after
          .settings()
          .changes()
          .entries()
          .tailMap(before.settings().last(), false)
          .values()
          .forEach(this::settings);
    }
    JobState of = change.event() instanceof OfJob event ? after.job(event.job()) : null;
    if (of != null) {
      compareJob(before.job(of.id()), of);
    } else if (before.jobs() != after.jobs()) {
      after.jobs().values().forEach(job -> compareJob(before.job(job.id()), job));
    }
  }

  private void compareAgents(Change change) {
    for (AgentState agent : candidates(change)) {
      AgentState old = change.before().agent(agent.id());
      List<Exclusion> before = old == null ? List.of() : old.activeExclusions();
      List<Exclusion> after = agent.activeExclusions();
      before.stream()
          .filter(one -> !after.contains(one))
          .forEach(one -> exclusion(agent, one, false));
      after.stream()
          .filter(one -> !before.contains(one))
          .forEach(one -> exclusion(agent, one, true));
      if (old == null
          || old.shownStatus() != agent.shownStatus()
          || !old.incarnation().equals(agent.incarnation())) {
        agent(old, agent);
      }
    }
    if (change.before().agents().size() > change.after().agents().size()) {
      for (AgentState old : change.before().agents().values()) {
        if (change.after().agent(old.id()) == null) {
          agentRemoved(old);
        }
      }
    }
  }

  /** A thousand agents may register or be lost at once, so those events compare only their own. */
  private static Iterable<AgentState> candidates(Change change) {
    AgentState one = null;
    if (change.event() instanceof AgentEvent.RegisterAgent registered) {
      one = change.after().agent(registered.agent());
    } else if (change.event() instanceof AgentEvent.AgentLost lost) {
      one = change.after().agent(lost.agent());
    }
    return one == null ? change.after().agents().values() : List.of(one);
  }

  private void compareJob(@Nullable JobState before, JobState after) {
    if (before == null) {
      after.checkpoints().values().forEach(checkpoint -> checkpoint(after, checkpoint));
    } else if (before.checkpoints().all().sum(true) != after.checkpoints().all().sum(true)) {
      compareLive(before, after);
      after.checkpoints().since(before.lastCheckpoint()).forEach(fresh -> checkpoint(after, fresh));
    }
    job(before, after);
  }

  /**
   * Hundreds of frequent checkpoints may wait for their deletion, so none that stays is looked up.
   */
  private void compareLive(JobState before, JobState after) {
    Iterator<CheckpointState> staying = after.checkpoints().live().values().iterator();
    CheckpointState next = staying.hasNext() ? staying.next() : null;
    for (CheckpointState old : before.checkpoints().live().values()) {
      while (next != null && next.id().compareTo(old.id()) < 0) {
        next = staying.hasNext() ? staying.next() : null;
      }
      CheckpointState now =
          next != null && next.id().equals(old.id()) ? next : after.checkpoint(old.id());
      if (now != null && now.status() != old.status()) {
        checkpoint(after, now);
      }
    }
  }
}
