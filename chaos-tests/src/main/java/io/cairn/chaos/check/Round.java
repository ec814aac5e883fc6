package io.cairn.chaos.check;

import io.cairn.chaos.nemesis.BlastRadius;
import java.util.List;

/**
 * Describes one round of a chaos run. A round injects a fault, heals it, and waits for the cluster
 * to recover. Times are milliseconds since the start of the run.
 *
 * @param nemesis the name of the fault
 * @param moment a description of when the fault was injected. For example, {@code a2 at before-ack}
 *     means that the agent a2 was about to acknowledge a checkpoint.
 * @param evidence what the fault hit and how that was observed, or empty if the fault did not take
 *     effect
 * @param injected when the fault was injected
 * @param healed when the fault was healed
 * @param recovered when every job had completed another checkpoint, or -1 if that never happened
 * @param checkpoints the checkpoints that were in progress when the fault was injected
 * @param attempts each job's attempt number before and after the round; the number grows whenever
 *     the job restarts
 */
public record Round(
    int number,
    String nemesis,
    BlastRadius blastRadius,
    String moment,
    String evidence,
    long injected,
    long healed,
    long recovered,
    List<PendingCheckpoint> checkpoints,
    List<Attempts> attempts) {

  /**
   * A checkpoint that was in progress when the fault was injected.
   *
   * @param acks how many of the {@code tasks} had acknowledged by then
   * @param outcome COMPLETED, or ABORTED followed by the reason
   */
  public record PendingCheckpoint(
      String job, long jobId, long checkpoint, int acks, int tasks, String outcome) {
    public boolean completed() {
      return outcome.equals("COMPLETED");
    }

    /** Returns whether some tasks had acknowledged, but not all. */
    public boolean midway() {
      return acks > 0 && acks < tasks;
    }
  }

  /**
   * A job's attempt number when the fault was injected and when the round ended.
   *
   * @param aborted how many of the job's checkpoints were aborted in between
   */
  public record Attempts(String job, long before, long after, long aborted) {}

  public Round {
    checkpoints = List.copyOf(checkpoints);
    attempts = List.copyOf(attempts);
  }

  public boolean hit() {
    return !evidence.isEmpty();
  }
}
