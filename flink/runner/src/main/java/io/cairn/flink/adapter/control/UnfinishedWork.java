package io.cairn.flink.adapter.control;

import io.cairn.api.JobDefinitionException;
import io.cairn.flink.adapter.plan.Plan;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The kinds of work that Flink's operators keep in their state, and that is lost with that state.
 * They are told by the states' names, which Flink cannot change without breaking its savepoints.
 */
enum UnfinishedWork {
  CALLS("open calls", ".*_async_wait_operator_state_"),
  WINDOWS("records that wait in windows", "window-(contents|aggs)"),
  JOINS("records that wait in a join", "(left|right)-records|(LEFT|RIGHT)_BUFFER"),
  PATTERNS("records that wait for a pattern", "eventQueuesStateName|sharedBuffer-events"),
  OUTPUT(
      "output that may not be committed yet",
      "(streaming_committer|writer)_raw_states|bucket-states|iceberg-files-committer-state"),
  TIMERS("timers", "_timer_state/.*");

  /** Describes any other state, in which records may wait too. The operator follows. */
  static final String OTHER_STATE = "state that is not empty in ";

  private final String words;
  private final Pattern states;

  UnfinishedWork(String words, String states) {
    this.words = words;
    this.states = Pattern.compile(states);
  }

  /** Returns the work that states with these names hold. */
  static Set<UnfinishedWork> in(List<String> names) {
    Set<UnfinishedWork> found = EnumSet.allOf(UnfinishedWork.class);
    found.removeIf(kind -> names.stream().noneMatch(kind.states.asMatchPredicate()));
    if (found.size() > 1) {
      found.remove(TIMERS); // They only serve the other work.
    }
    return found;
  }

  /** Returns whether one of these states is not a queue of timers. */
  static boolean hasMoreThanTimers(List<String> names) {
    return !names.stream().allMatch(TIMERS.states.asMatchPredicate());
  }

  /** Describes the work of an operator for a message. */
  static String describe(Set<UnfinishedWork> work, String operator) {
    return work.stream().map(kind -> kind.words).collect(Collectors.joining(" and "))
        + " in "
        + operator;
  }

  /** Returns the refusal of a rollback. The option comes early, because long messages are cut. */
  static JobDefinitionException refusal(String work) {
    return new JobDefinitionException(
        ("unfinished work would be lost; use --to-cut, or accept that with --drop-state"
                + " %s/cairn.unfinished: %s")
            .formatted(Plan.CONTROL_ID, work));
  }
}
