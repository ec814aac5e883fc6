package io.cairn.cli.demo;

import java.util.Optional;
import java.util.Random;

/**
 * The moment for a kill, which lies in the middle of a checkpoint. At that moment some acks are
 * confirmed, and at least one ack has not been applied yet.
 *
 * @param afterCompleted the number of checkpoints that must have completed first
 * @param acks the number of acks that must be confirmed, which is at least 1
 */
record Moment(long afterCompleted, int acks) {
  /**
   * If the chosen number of acks was not observed during this many checkpoints, the kill waits for
   * only one confirmed ack.
   */
  private static final int PATIENCE = 2;

  /**
   * Chooses a random moment.
   *
   * @param from the number of checkpoints that have completed so far
   * @param tasks the number of the job's tasks
   */
  static Moment choose(Random random, long from, int tasks) {
    return new Moment(from + 1 + random.nextInt(2), 1 + random.nextInt(Math.max(1, tasks - 1)));
  }

  /**
   * Returns the checkpoint in progress if the moment has come, and otherwise an empty result. If
   * several tasks of an agent upload into one file, their acks are confirmed together, so the
   * chosen number of acks may never be observed. In that case, any number is eventually accepted.
   */
  Optional<CheckpointFacts> in(RunFacts facts) {
    long completed = facts.completed();
    if (completed < afterCompleted || !facts.jobState().equals("RUNNING")) {
      return Optional.empty();
    }
    int wanted = completed < afterCompleted + PATIENCE ? acks : 1;
    return facts
        .running()
        .filter(c -> c.state().equals("EXECUTING"))
        .filter(c -> c.confirmed().size() >= wanted && c.acks() < c.tasks());
  }
}
