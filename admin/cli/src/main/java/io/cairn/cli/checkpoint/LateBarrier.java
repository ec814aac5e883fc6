package io.cairn.cli.checkpoint;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.terminal.Words;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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

  private static final String DELAY = "barrierDelayMillis";

  private LateBarrier() {}

  /** Returns whether {@link #describe} needs the job's edges for this checkpoint. */
  static boolean needsEdges(JsonNode checkpoint) {
    return longestAlignment(checkpoint).isPresent();
  }

  /**
   * Returns a sentence that names the late barrier, or an empty result if no barrier was late.
   *
   * @param edges the edges of the job's graph, or a missing node if they are not known
   */
  static Optional<String> describe(JsonNode checkpoint, JsonNode edges) {
    return awaitedNow(checkpoint)
        .or(() -> longest(checkpoint, DELAY).map(task -> measured(task, checkpoint)))
        .or(() -> longestAlignment(checkpoint).map(task -> inferred(task, checkpoint, edges)));
  }

  /**
   * Describes a task that is delaying the checkpoint right now. That is a task for whose barrier
   * another task waits, and that is not itself waiting for a barrier.
   */
  private static Optional<String> awaitedNow(JsonNode checkpoint) {
    Set<String> aligning = new HashSet<>();
    for (JsonNode task : checkpoint.path("tasks")) {
      if (task.path("aligning").isObject()) {
        aligning.add(name(task));
      }
    }
    for (JsonNode task : checkpoint.path("tasks")) {
      String awaited = task.path("aligning").path("awaited").asText("");
      if (!awaited.isEmpty() && !aligning.contains(awaited)) {
        return Optional.of("the barrier from " + awaited + "; " + name(task) + " waits for it");
      }
    }
    return Optional.empty();
  }

  private static String measured(JsonNode late, JsonNode checkpoint) {
    String waited =
        longestAlignment(checkpoint)
            .filter(task -> !name(task).equals(name(late)))
            .map(task -> "; " + name(task) + " waited for it")
            .orElse("");
    return name(late)
        + " delayed the barrier by "
        + Words.millis(late.path(DELAY).asLong())
        + waited;
  }

  private static Optional<JsonNode> longestAlignment(JsonNode checkpoint) {
    return longest(checkpoint, "alignMillis");
  }

  private static Optional<JsonNode> longest(JsonNode checkpoint, String field) {
    Optional<JsonNode> longest = Optional.empty();
    long longestMillis = NOTABLE_MILLIS - 1;
    for (JsonNode task : checkpoint.path("tasks")) {
      if (task.path(field).asLong() > longestMillis) {
        longestMillis = task.path(field).asLong();
        longest = Optional.of(task);
      }
    }
    return longest;
  }

  private static String inferred(JsonNode waiting, JsonNode checkpoint, JsonNode edges) {
    long millis = waiting.path("alignMillis").asLong();
    Map<String, Long> alignments = new HashMap<>();
    for (JsonNode task : checkpoint.path("tasks")) {
      alignments.merge(
          task.path("operator").asText(), task.path("alignMillis").asLong(), Math::max);
    }
    List<String> suspects = lastInputs(waiting.path("operator").asText(), edges);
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
            ? "the barrier from an input of " + waiting.path("operator").asText()
            : "most likely the barrier from " + String.join(" or ", suspects);
    return late + "; " + name(waiting) + " waited " + Words.millis(millis) + " for it";
  }

  /**
   * Returns those inputs of an operator whose barrier can be the last to arrive. If input A is also
   * upstream of input B, then A is left out, because B sends its barrier only after it has received
   * A's.
   */
  private static List<String> lastInputs(String operator, JsonNode edges) {
    Set<String> inputs = inputs(operator, edges);
    Set<String> furtherUpstream = new HashSet<>();
    inputs.forEach(input -> addUpstream(input, edges, furtherUpstream));
    return inputs.stream().filter(input -> !furtherUpstream.contains(input)).toList();
  }

  private static void addUpstream(String operator, JsonNode edges, Set<String> upstream) {
    for (String input : inputs(operator, edges)) {
      if (upstream.add(input)) {
        addUpstream(input, edges, upstream);
      }
    }
  }

  private static Set<String> inputs(String operator, JsonNode edges) {
    Set<String> inputs = new LinkedHashSet<>();
    for (JsonNode edge : edges) {
      if (edge.path("to").asText().equals(operator)) {
        inputs.add(edge.path("from").asText());
      }
    }
    return inputs;
  }

  private static String name(JsonNode task) {
    return task.path("operator").asText() + "/" + task.path("instance").asInt();
  }
}
