package io.cairn.cli.demo;

import io.cairn.process.history.HistoryEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Collects facts about the leader, the job and the job's checkpoints during a run of the demo. The
 * facts come from the events that each process logs in its history file. Only the demo's thread may
 * use an instance.
 */
final class RunFacts {
  /**
   * The order of a job's states within one attempt, that is, between two restarts of the job. A
   * restarted coordinator replays its Raft log and reports earlier states again. This order is used
   * to recognize and ignore such reports.
   */
  private static final List<String> JOB_ORDER =
      List.of(
          "SUBMITTED",
          "DEPLOYING",
          "RUNNING",
          "STOPPING",
          "RESTARTING",
          "HELD",
          "FINISHED",
          "FAILED",
          "CANCELLED");

  private final NavigableMap<Long, CheckpointFacts> checkpoints = new TreeMap<>();
  private final List<HistoryEvent> events = new ArrayList<>();
  private String leader = "";
  private long term;
  private long leaderSince;
  private String jobState = "";
  private String jobReason = "";
  private long attempt;
  private long jobStateSince;

  /** Applies the next events, which must be in chronological order. */
  void take(List<HistoryEvent> next) {
    for (HistoryEvent event : next) {
      events.add(event);
      switch (event.kind()) {
        case "leader" -> takeLeader(event);
        case "job" -> takeJob(event);
        case "checkpoint", "acks", "ack-confirmed", "upload" ->
            checkpoints
                .computeIfAbsent(event.number("checkpoint"), CheckpointFacts::new)
                .take(event);
        default -> {
          // Other events are only stored in the list of all events, which the class Audit examines.
        }
      }
    }
  }

  private void takeLeader(HistoryEvent event) {
    if (event.number("term") > term) {
      leader = event.node();
      term = event.number("term");
      leaderSince = event.at();
    }
  }

  private void takeJob(HistoryEvent event) {
    long of = event.number("attempt");
    String next = event.text("state");
    boolean newer = of > attempt;
    if (newer || (of == attempt && JOB_ORDER.indexOf(next) > JOB_ORDER.indexOf(jobState))) {
      jobState = next;
      jobReason = event.text("reason");
      jobStateSince = event.at();
      attempt = of;
    }
  }

  /** Returns all events so far. */
  List<HistoryEvent> events() {
    return events;
  }

  /** Returns the id of the latest known leader, or an empty string before the first election. */
  String leader() {
    return leader;
  }

  long term() {
    return term;
  }

  /** Returns when the leader became ready, in milliseconds since 1970. */
  long leaderSince() {
    return leaderSince;
  }

  String jobState() {
    return jobState;
  }

  String jobReason() {
    return jobReason;
  }

  /** Returns when the job entered its current state, in milliseconds since 1970. */
  long jobStateSince() {
    return jobStateSince;
  }

  long attempt() {
    return attempt;
  }

  /** Describes the job and its newest checkpoint, for the message about a step that is missing. */
  String described() {
    String job =
        jobState.isEmpty()
            ? "no coordinator has reported the job"
            : "the job is " + jobState + " in attempt " + attempt + explained(jobReason);
    if (checkpoints.isEmpty()) {
      return job;
    }
    CheckpointFacts newest = checkpoints.lastEntry().getValue();
    return "%s, and checkpoint %d is %s with %d of %d acks%s"
        .formatted(
            job,
            newest.id(),
            newest.state(),
            newest.acks(),
            newest.tasks(),
            explained(newest.reason()));
  }

  private static String explained(String reason) {
    return reason.isEmpty() ? "" : " (" + reason + ")";
  }

  boolean jobEnded() {
    return List.of("FINISHED", "FAILED", "CANCELLED").contains(jobState);
  }

  /**
   * Returns the checkpoints by id. The state of a checkpoint is an empty string as long as only
   * agents, and no coordinator, have reported the checkpoint.
   */
  NavigableMap<Long, CheckpointFacts> checkpoints() {
    return checkpoints;
  }

  /** Returns the newest checkpoint that is neither completed nor aborted. */
  Optional<CheckpointFacts> running() {
    return checkpoints.descendingMap().values().stream()
        .filter(c -> !c.decided() && !c.state().isEmpty())
        .findFirst();
  }

  long completed() {
    return checkpoints.values().stream().filter(CheckpointFacts::completed).count();
  }

  long aborted() {
    return checkpoints.values().stream().filter(CheckpointFacts::aborted).count();
  }
}
