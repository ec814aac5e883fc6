package io.cairn.coordinator.progress;

import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.progress.TaskHealth.Delivery;
import io.cairn.coordinator.progress.TaskHealth.InputTrouble;
import io.cairn.coordinator.progress.TaskHealth.Tally;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What arrives at a job's stores and what does not, by operator. Measures only: {@link
 * TroubleRules} judges them. Pure.
 *
 * @param sinks those that deliver beside their tasks' threads, in graph order, as the next lists
 * @param unreachableInputs the sources that cannot read
 * @param lateRecords of the operators that have dropped late records
 * @param futureRecords of the sources that have read timestamps far ahead of the clock
 * @param badRecords of the operators that have skipped bad records or written dead letters
 */
public record JobHealth(
    List<Sink> sinks,
    List<UnreachableInput> unreachableInputs,
    List<Count> lateRecords,
    List<Count> futureRecords,
    List<Count> badRecords) {

  /**
   * All tasks of a sink together. The times are those of the task that is worst off.
   *
   * @param store names it for people; empty if the sink does not say
   * @param waitingMillis the age of the oldest output that waits; 0 if none does
   * @param pausedMillis for how long output has waited while the store took none of it
   * @param waitingBytes null if the sink does not say, as the next two
   * @param deliveredRecords since the tasks began
   * @param lastError of a call that is being tried again; empty if there is none
   */
  public record Sink(
      String operator,
      String store,
      long waitingMillis,
      long pausedMillis,
      @Nullable Long waitingBytes,
      @Nullable Long deliveredRecords,
      @Nullable Double deliveredPerSecond,
      String lastError) {}

  /** A source that cannot read, in the words of the task that has said so for longest. */
  public record UnreachableInput(String operator, String why, long forMillis) {}

  /**
   * Records of one kind at all tasks of an operator.
   *
   * @param total since the tasks began
   * @param perSecond over the last ten seconds or so
   * @param agoMillis since the last one
   */
  public record Count(String operator, long total, double perSecond, long agoMillis) {}

  /** Of what was heard of the tasks. */
  public static JobHealth of(JobProgress job) {
    List<Sink> sinks = new ArrayList<>();
    List<UnreachableInput> inputs = new ArrayList<>();
    List<Count> late = new ArrayList<>();
    List<Count> future = new ArrayList<>();
    List<Count> bad = new ArrayList<>();
    int first = 0;
    for (OperatorNode node : job.graph().operators()) {
      Collection<TaskPace> tasks = job.tasks().subMap(first, first + node.parallelism()).values();
      sink(node.id(), tasks).ifPresent(sinks::add);
      said(tasks, TaskHealth::inputTrouble).stream()
          .max(Comparator.comparingLong(InputTrouble::forMillis))
          .map(worst -> new UnreachableInput(node.id(), worst.why(), worst.forMillis()))
          .ifPresent(inputs::add);
      count(node.id(), tasks, TaskHealth::late).ifPresent(late::add);
      count(node.id(), tasks, TaskHealth::future).ifPresent(future::add);
      count(node.id(), tasks, TaskHealth::bad).ifPresent(bad::add);
      first += node.parallelism();
    }
    return new JobHealth(sinks, inputs, late, future, bad);
  }

  private static <T> List<T> said(
      Collection<TaskPace> tasks, Function<TaskHealth, @Nullable T> what) {
    List<T> said = new ArrayList<>();
    for (TaskPace task : tasks) {
      T one = what.apply(task.now().health());
      if (one != null) {
        said.add(one);
      }
    }
    return said;
  }

  private static Optional<Sink> sink(String operator, Collection<TaskPace> tasks) {
    List<Delivery> all = said(tasks, TaskHealth::delivery);
    if (all.isEmpty()) {
      return Optional.empty();
    }
    all.sort(Comparator.comparingLong(Delivery::waitingMillis).reversed());
    Long delivered = sumIfKnown(all, Delivery::deliveredRecords);
    return Optional.of(
        new Sink(
            operator,
            firstText(all, Delivery::store),
            all.get(0).waitingMillis(),
            all.stream().mapToLong(Delivery::pausedMillis).max().orElse(0),
            sumIfKnown(all, Delivery::waitingBytes),
            delivered,
            delivered == null ? null : perSecond(tasks, TaskHealth::delivered),
            firstText(all, Delivery::lastError)));
  }

  private static String firstText(List<Delivery> all, Function<Delivery, String> text) {
    return all.stream().map(text).filter(one -> !one.isEmpty()).findFirst().orElse("");
  }

  private static @Nullable Long sumIfKnown(List<Delivery> all, ToLongFunction<Delivery> count) {
    return all.stream().mapToLong(count).allMatch(one -> one < 0)
        ? null
        : all.stream().mapToLong(count).filter(one -> one > 0).sum();
  }

  private static double perSecond(Collection<TaskPace> tasks, ToLongFunction<TaskHealth> count) {
    return TaskPace.rounded(tasks.stream().mapToDouble(task -> task.perSecond(count)).sum());
  }

  private static Optional<Count> count(
      String operator, Collection<TaskPace> tasks, Function<TaskHealth, Tally> kind) {
    long total = 0;
    long ago = Long.MAX_VALUE;
    for (TaskPace task : tasks) {
      Tally tally = kind.apply(task.now().health());
      if (tally.total() > 0) {
        total += tally.total();
        ago = Math.min(ago, tally.agoMillis());
      }
    }
    return total == 0
        ? Optional.empty()
        : Optional.of(
            new Count(operator, total, perSecond(tasks, of -> kind.apply(of).total()), ago));
  }
}
