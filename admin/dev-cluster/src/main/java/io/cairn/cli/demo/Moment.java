package io.cairn.cli.demo;

import io.cairn.examples.flights.DemoSignals;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;

/**
 * The moment at which the demo kills a process. The moment lies in the middle of a checkpoint: the
 * leader has confirmed the acks of some tasks, while one task is held back before its snapshot. So
 * the checkpoint cannot complete before the kill, however late the demo's thread runs. An ack is a
 * task's report that its snapshot is stored.
 */
final class Moment {
  private final DemoSignals signals;
  private final long afterCompleted;
  private final int acks;
  private boolean asked;
  private long held;

  /**
   * Creates a moment.
   *
   * @param afterCompleted the number of checkpoints that must have completed first
   * @param acks the number of acks that must be confirmed, from 1 to one less than all
   */
  Moment(DemoSignals signals, long afterCompleted, int acks) {
    this.signals = signals;
    this.afterCompleted = afterCompleted;
    this.acks = acks;
  }

  /**
   * Chooses a random moment. It needs at most the acks of one agent, which has half of the tasks.
   * The agent of the held task keeps the acks of its other tasks until its next heartbeat.
   *
   * @param from the number of checkpoints that have completed so far
   * @param tasks the number of the job's tasks
   */
  static Moment choose(DemoSignals signals, Random random, long from, int tasks) {
    long afterCompleted = from + 1 + random.nextInt(2);
    return new Moment(signals, afterCompleted, 1 + random.nextInt(Math.max(1, tasks / 2)));
  }

  /**
   * Returns the checkpoint in progress if the moment has come, and otherwise an empty result. After
   * the kill, the caller must call {@link #release}.
   */
  Optional<CheckpointFacts> in(RunFacts facts) throws IOException {
    if (facts.completed() < afterCompleted) {
      return Optional.empty();
    }
    if (!asked) {
      signals.holdNextCheckpoint();
      asked = true;
    }
    OptionalLong id = signals.heldCheckpoint();
    held = id.orElse(0);
    CheckpointFacts checkpoint = facts.checkpoints().get(held);
    if (id.isEmpty() || checkpoint == null) {
      return Optional.empty();
    }
    if (checkpoint.decided()) { // It was aborted, so the next one is held instead.
      release();
      return Optional.empty();
    }
    return Optional.of(checkpoint)
        .filter(c -> c.state().equals("EXECUTING") && c.confirmed().size() >= acks);
  }

  /** Lets the held checkpoint go on. */
  void release() throws IOException {
    signals.release(held);
    asked = false;
  }

  /** Says what is missing until the moment comes. */
  String awaited(RunFacts facts) {
    return facts.completed() < afterCompleted
        ? "checkpoint number " + (facts.completed() + 1) + " of the job completes"
        : "a task holds a checkpoint up, and " + acks + " of the other tasks have confirmed acks";
  }
}
