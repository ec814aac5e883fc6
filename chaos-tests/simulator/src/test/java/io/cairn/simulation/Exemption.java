package io.cairn.simulation;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The places at which the simulator accepts what would otherwise be a violation, or leaves a check
 * out. Each is as narrow as its reason. {@link World#exempt} counts every use, and each run of
 * seeds prints the counts.
 */
enum Exemption {
  REPEATED_OUTPUT(
      "A user has returned to a cut, or has accepted an older state. Each sink may then go back"
          + " once, and must leave no gap."),
  UNDELIVERED_OUTPUT(
      "A user has dropped a sink, which has had its time to commit the cut. Only that output may be"
          + " lost."),
  ROLLBACK_WITHOUT_SLOTS(
      "A good upgrade is rolled back, because the pool cannot hold it beside the other jobs."),
  ROLLBACK_AFTER_LATE_SLOTS(
      "A good upgrade times out, because it got its slots only in the last quarter of its time."),
  ABORT_BY_FAULTY_VERSION("A new version that is faulty on purpose fails its own checkpoint."),
  INCOMPLETE_BACKUP(
      "The log is not restored, because a disk was being rebuilt, and the backups may have no"
          + " majority. The run goes on."),
  BACKUP_THAT_LOOKS_CURRENT(
      "The log is not restored, because no newer checkpoint in the store could reveal that it is"
          + " old. The run goes on."),
  EVENT_OF_OLD_LOG(
      "An event is applied between a restore and 'cluster continue'. Only its effects on the store"
          + " and the sinks are checked, and the state with which the jobs continue."),
  GAP_BY_WALL_CLOCKS(
      "A new leader has not seen the last term, and compares two wall clocks. Here they are wrong"
          + " on purpose."),
  ACK_OF_OLD_LOG("A restored log confirms an ack that the lost log did not have."),
  INFORMED_OPERATOR(
      "After a restore, the operator knows from the lost log which job to cancel. The runbook"
          + " demands that, because the store does not record it."),
  EARLIER_HISTORY(
      "A name was begun anew after the backup, and had no checkpoint yet. After the restore, it"
          + " continues its earlier history."),
  FINISHED_AGAIN(
      "A job finishes a second time after a restore. Its output was checked the first time."),
  LEAK_OF_RESCUED_JOB(
      "Without healing, another fault keeps a leaking job from running, so only the run with"
          + " healing meets the leak. Sound jobs must make progress, but may restart more often."),
  LUCKY_CHECKPOINT(
      "Without healing, a job completes a checkpoint although the store refuses half of its"
          + " requests at random. The run with healing need not have the same luck.");

  private final String reason;

  Exemption(String reason) {
    this.reason = reason;
  }

  /** Returns the name under which a run counts the uses. */
  String key() {
    return "exemption " + name();
  }

  /** Returns one line for each exemption, with the number of its uses and its reason. */
  static String report(Map<String, Integer> counts) {
    return Arrays.stream(values())
        .map(
            each ->
                "%9d  %s: %s"
                    .formatted(counts.getOrDefault(each.key(), 0), each.key(), each.reason))
        .collect(Collectors.joining("\n"));
  }
}
