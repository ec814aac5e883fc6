package io.cairn.cli.checkpoint;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.CheckpointInfo.Task;
import io.cairn.cli.terminal.Words;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Finds the task whose late barrier delays a checkpoint. A task whose barrier alignment takes long
 * is not the cause of the delay. It is only waiting for a barrier from upstream.
 *
 * <p>While a task is aligning, the leader reports which upstream task it waits for. Afterwards it
 * reports how long each task delayed the barrier. This class has no side effects.
 */
final class LateBarrier {
  /** Alignments that take at least this long are explained to the user. Shorter ones are normal. */
  private static final long NOTABLE_MILLIS = 100;

  private LateBarrier() {}

  /** Returns a sentence that names the late barrier, or an empty result if no barrier was late. */
  static Optional<String> describe(CheckpointInfo checkpoint) {
    return awaitedNow(checkpoint)
        .or(
            () ->
                longest(checkpoint, Task::barrierDelayMillis)
                    .map(task -> measured(task, checkpoint)));
  }

  /**
   * Describes a task that is delaying the checkpoint right now. That is a task for whose barrier
   * another task waits, and that is not itself waiting for a barrier.
   */
  private static Optional<String> awaitedNow(CheckpointInfo checkpoint) {
    Set<String> aligning = new HashSet<>();
    for (Task task : checkpoint.tasks()) {
      if (task.aligning() != null) {
        aligning.add(task.name());
      }
    }
    for (Task task : checkpoint.tasks()) {
      String awaited = task.aligning() == null ? "" : task.aligning().awaited();
      if (!awaited.isEmpty() && !aligning.contains(awaited)) {
        return Optional.of("the barrier from " + awaited + "; " + task.name() + " waits for it");
      }
    }
    return Optional.empty();
  }

  private static String measured(Task late, CheckpointInfo checkpoint) {
    String waited =
        longestAlignment(checkpoint)
            .filter(task -> !task.name().equals(late.name()))
            .map(task -> "; " + task.name() + " waited for it")
            .orElse("");
    return late.name()
        + " delayed the barrier by "
        + Words.millis(late.barrierDelayMillis())
        + waited;
  }

  private static Optional<Task> longestAlignment(CheckpointInfo checkpoint) {
    return longest(checkpoint, Task::alignMillis);
  }

  private static Optional<Task> longest(CheckpointInfo checkpoint, ToLongFunction<Task> millis) {
    Optional<Task> longest = Optional.empty();
    long longestMillis = NOTABLE_MILLIS - 1;
    for (Task task : checkpoint.tasks()) {
      if (millis.applyAsLong(task) > longestMillis) {
        longestMillis = millis.applyAsLong(task);
        longest = Optional.of(task);
      }
    }
    return longest;
  }
}
