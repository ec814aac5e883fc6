package io.cairn.cli.demo;

import java.util.Optional;
import java.util.Random;

/**
 * The moment at which the demo kills a process. The moment lies in the middle of a checkpoint: the
 * leader has confirmed the acks of some tasks, but has not yet applied the acks of all tasks. An
 * ack is a task's report that its snapshot is stored.
 *
 * @param afterCompleted the number of checkpoints that must have completed first
 * @param acks the number of acks that must be confirmed, which is at least 1
 */
record Moment(long afterCompleted, int acks) {
  /**
   * For this many checkpoints, the kill waits for the chosen number of confirmed acks. After that,
   * one confirmed ack is enough.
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
   * Returns the checkpoint in progress if the moment has come, and otherwise an empty result.
   *
   * <p>The chosen number of acks may never be observed, because tasks that upload into the same
   * file have their acks confirmed together. Therefore one confirmed ack is enough after {@link
   * #PATIENCE} checkpoints.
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
