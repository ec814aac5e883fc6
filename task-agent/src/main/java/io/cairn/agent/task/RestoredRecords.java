package io.cairn.agent.task;

import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.agent.task.exchange.KeyAddress;
import io.cairn.api.JobPlan;
import io.cairn.api.OperatorCode;
import io.cairn.api.OperatorKind;
import io.cairn.process.text.ShortLine;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides what a task does with the in-flight records that it has restored, possibly from another
 * version of the job. The check before an upgrade and the task itself both use it.
 *
 * @param shared whether a rescale has given the same records to all tasks of the operator.
 *     Otherwise no other task has them, so a record that this task leaves out is lost.
 */
public record RestoredRecords(TaskIdentity task, boolean shared) {
  /** A longer schema would push the way out beyond the end of the failure's one line. */
  private static final int MAX_TYPE_CHARS = 40;

  /**
   * Returns the edge whose receiver gets a batch. If an operator was added or removed before this
   * one, the sender differs, but the records are still meant for the same input.
   */
  public Optional<JobPlan.Edge<?>> edgeOf(InFlightRecords.Origin origin) {
    List<JobPlan.Edge<?>> inputs =
        task.plan().edges().stream().filter(edge -> edge.to() == task.operator()).toList();
    List<JobPlan.Edge<?>> ofSender =
        inputs.stream()
            .filter(edge -> task.plan().nodes().get(edge.from()).id().equals(origin.operator()))
            .toList();
    return (ofSender.isEmpty() ? inputs : ofSender)
        .stream()
            .filter(
                edge ->
                    edge.entry().input() == origin.input()
                        && !edge.isBroadcast()
                        && edge.serializer().schema().equals(origin.schema()))
            .findFirst();
  }

  /** Returns a filter for the records of a batch that this task processes. */
  public <T> Predicate<T> filter(JobPlan.Edge<T> edge, InFlightRecords.Origin origin) {
    int parallelism = task.node().parallelism();
    // A sink has no keyed state, and an older version may have sent it records with any key.
    boolean byKey = shared ? task.node().kind() != OperatorKind.SINK : hasKeyedState();
    if (edge.keyBy().isEmpty() || !byKey) {
      boolean all = !shared || origin.instance() % parallelism == task.instance();
      return record -> all;
    }
    KeyAddress<T, ?> keys = new KeyAddress<>(edge.keyBy().get(), task.plan().keyGroups());
    return record -> keys.isOwner(record, parallelism, task.instance());
  }

  /** Returns the records that no task would process, or not in the order of their keys. */
  public Optional<LostWork> loss(List<InFlightRecords> batches) throws IOException {
    for (InFlightRecords batch : batches) {
      InFlightRecords.Origin origin = batch.origin();
      String records =
          "in-flight records of type '%s' from %s"
              .formatted(ShortLine.cut(origin.schema(), MAX_TYPE_CHARS), origin.operator());
      Optional<JobPlan.Edge<?>> edge = edgeOf(batch.origin());
      if (edge.isEmpty()) {
        return Optional.of(
            new LostWork(
                records + ", which this version does not take",
                "change the type later, when the job is healthy"));
      }
      if (!shared && hasKeyedState() && !ownsAll(edge.get(), batch)) {
        return Optional.of(
            new LostWork(
                records + ", whose keys now belong to other tasks",
                "change the key later, or together with the parallelism"));
      }
      // Such records were stored by release 0.6.0 or earlier, or by a version without that sink.
      if (shared
          && task.node().parallelism() > 1
          && task.plan().needsAlignedInput(task.operator())) {
        return Optional.of(
            new LostWork(
                "the order of the in-flight records from " + origin.operator(),
                "continue at the former parallelism and rescale afterwards"));
      }
    }
    return Optional.empty();
  }

  private boolean hasKeyedState() {
    return task.node().code() instanceof OperatorCode.OfKeyed<?, ?, ?>;
  }

  private <T> boolean ownsAll(JobPlan.Edge<T> edge, InFlightRecords batch) throws IOException {
    return batch.read(edge.serializer()).stream().allMatch(filter(edge, batch.origin()));
  }
}
