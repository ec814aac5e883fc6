package io.cairn.cli.checkpoint;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.CheckpointInfo.Task;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.cli.terminal.Words;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Finds the task or operator whose late barrier delays a checkpoint. A task whose barrier alignment
 * takes long is not the cause of the delay. It is only waiting for a barrier from upstream.
 *
 * <p>While a task is aligning, the leader reports which upstream task it waits for. Afterwards it
 * reports how long each task delayed the barrier. Releases before 0.4.0 report only the duration of
 * the alignment, from which this class infers the late operator. It has no side effects.
 */
final class LateBarrier {
  /** Alignments that take at least this long are explained to the user. Shorter ones are normal. */
  private static final long NOTABLE_MILLIS = 100;

  private LateBarrier() {}

  /** Returns whether {@link #describe} needs the job's edges for this checkpoint. */
  static boolean needsEdges(CheckpointInfo checkpoint) {
    return longestAlignment(checkpoint).isPresent();
  }

  /**
   * Returns a sentence that names the late barrier, or an empty result if no barrier was late.
   *
   * @param edges the edges of the job's graph, or an empty list if they are not known
   */
  static Optional<String> describe(CheckpointInfo checkpoint, List<GraphInfo.Edge> edges) {
    return awaitedNow(checkpoint)
        .or(
            () ->
                longest(checkpoint, Task::barrierDelayMillis)
                    .map(task -> measured(task, checkpoint)))
        .or(() -> longestAlignment(checkpoint).map(task -> inferred(task, checkpoint, edges)));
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

  private static String inferred(
      Task waiting, CheckpointInfo checkpoint, List<GraphInfo.Edge> edges) {
    long millis = waiting.alignMillis();
    Map<String, Long> alignments = new HashMap<>();
    for (Task task : checkpoint.tasks()) {
      alignments.merge(task.operator(), task.alignMillis(), Math::max);
    }
    List<String> suspects = lastInputs(waiting.operator(), edges);
    // An input operator may itself have waited for a barrier. If it waited at least half as long as
    // the waiting task, it only passed the delay on. Continue the search with that operator's
    // inputs.
    for (int step = 0; step < edges.size(); step++) {
      Optional<List<String>> upstream =
          suspects.stream()
              .filter(input -> alignments.getOrDefault(input, 0L) >= millis / 2)
              .map(input -> lastInputs(input, edges))
              .filter(inputs -> !inputs.isEmpty())
              .findFirst();
      if (upstream.isEmpty()) {
        break;
      }
      suspects = upstream.get();
    }
    String late =
        suspects.isEmpty()
            ? "the barrier from an input of " + waiting.operator()
            : "most likely the barrier from " + String.join(" or ", suspects);
    return late + "; " + waiting.name() + " waited " + Words.millis(millis) + " for it";
  }

  /**
   * Returns those inputs of an operator whose barrier can be the last to arrive. If input A is also
   * upstream of input B, then A is left out, because B sends its barrier only after it has received
   * A's.
   */
  private static List<String> lastInputs(String operator, List<GraphInfo.Edge> edges) {
    Set<String> inputs = inputs(operator, edges);
    Set<String> furtherUpstream = new HashSet<>();
    inputs.forEach(input -> addUpstream(input, edges, furtherUpstream));
    return inputs.stream().filter(input -> !furtherUpstream.contains(input)).toList();
  }

  private static void addUpstream(
      String operator, List<GraphInfo.Edge> edges, Set<String> upstream) {
    for (String input : inputs(operator, edges)) {
      if (upstream.add(input)) {
        addUpstream(input, edges, upstream);
      }
    }
  }

  private static Set<String> inputs(String operator, List<GraphInfo.Edge> edges) {
    Set<String> inputs = new LinkedHashSet<>();
    for (GraphInfo.Edge edge : edges) {
      if (edge.to().equals(operator)) {
        inputs.add(edge.from());
      }
    }
    return inputs;
  }
}
