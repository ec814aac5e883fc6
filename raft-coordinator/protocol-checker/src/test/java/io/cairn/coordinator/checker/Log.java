package io.cairn.coordinator.checker;

import static io.cairn.coordinator.invariants.Violation.unless;

import io.cairn.coordinator.invariants.ProtocolInvariants;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.Recovery;
import io.cairn.coordinator.protocol.StepResult;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A state of the shipped protocol. Many worlds have the same one, so equal states share an
 * instance, and each command is applied to it and checked only once. All instances of one run
 * belong to one thread.
 */
final class Log {
  private final Scope scope;
  private final JobCheckpoints state;
  private final Map<JobCheckpoints, Log> known;
  private final Set<String> accepted;
  private final Map<Command, Log> next = new HashMap<>();
  private @Nullable List<Fact> shown;

  private Log(
      Scope scope, JobCheckpoints state, Map<JobCheckpoints, Log> known, Set<String> accepted) {
    this.scope = scope;
    this.state = state;
    this.known = known;
    this.accepted = accepted;
  }

  static Log empty(Scope scope) {
    Log empty = new Log(scope, JobCheckpoints.EMPTY, new HashMap<>(), new TreeSet<>());
    empty.known.put(empty.state, empty);
    return empty;
  }

  JobCheckpoints state() {
    return state;
  }

  Scope scope() {
    return scope;
  }

  /** Returns what a leader may do to the store once it has seen this state. */
  List<Fact> shown() {
    if (shown == null) {
      shown = Leaders.shownBy(scope, state);
    }
    return shown;
  }

  /** Returns how many states of the protocol the run has reached. */
  int statesReached() {
    return known.size();
  }

  /** Returns the names of the commands that have changed a state during the run. */
  Set<String> commandsReached() {
    return accepted;
  }

  /** Returns the log after a command, which is this one if nothing has changed. */
  Log after(Command command) {
    Log after = next.get(command);
    if (after == null) {
      StepResult step = command.step(state, 0);
      check(command, step);
      after = known.computeIfAbsent(step.next(), now -> new Log(scope, now, known, accepted));
      next.put(command, after);
      if (!after.equals(this)) {
        accepted.add(command.getClass().getSimpleName());
      }
    }
    return after;
  }

  private void check(Command command, StepResult step) {
    if (command instanceof Recovery.Adopt || command instanceof Recovery.Disown) {
      ProtocolInvariants.check(step.next());
      return;
    }
    ProtocolInvariants.check(state, step.next());
    unless(
        step.refusal() == null || step.next().equals(state),
        "a refused command has changed the state");
    Outcomes.check(state, command, step);
    Set<String> told = told(step);
    Set<String> happened = happened(step.next());
    unless(told.equals(happened), "the step tells of %s, but %s happened", told, happened);
  }

  private static Set<String> told(StepResult step) {
    Set<String> told = new HashSet<>();
    for (StepResult.Effect effect : step.effects()) {
      if (effect instanceof StepResult.Released released) {
        released.condemned().forEach(path -> told.add(path + " condemned"));
      } else {
        told.add(effect.checkpoint().id() + " " + effect.checkpoint().status());
      }
    }
    return told;
  }

  private Set<String> happened(JobCheckpoints after) {
    Set<String> happened = new HashSet<>();
    for (CheckpointState now : after.live().values()) {
      CheckpointState was = state.get(now.id());
      if ((was == null || was.status() != now.status()) && !now.status().isUnfinished()) {
        happened.add(now.id() + " " + now.status());
      }
    }
    for (SegmentPath path : after.files().condemned().all()) {
      if (!state.files().condemned().contains(path)) {
        happened.add(path + " condemned");
      }
    }
    return happened;
  }
}
