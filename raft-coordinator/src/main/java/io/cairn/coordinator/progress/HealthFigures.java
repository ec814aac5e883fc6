package io.cairn.coordinator.progress;

import io.cairn.admin.answer.JobHealth;
import io.cairn.admin.answer.JobHealth.Count;
import io.cairn.admin.answer.JobHealth.Sink;
import io.cairn.admin.answer.JobHealth.UnreachableInput;
import io.cairn.coordinator.progress.TaskHealth.Delivery;
import io.cairn.coordinator.progress.TaskHealth.InputTrouble;
import io.cairn.coordinator.progress.TaskHealth.Tally;
import io.cairn.coordinator.state.graph.OperatorNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the health metrics of a job per operator. {@link TroubleRules} decides which of these
 * values deserve an alarm. This class has no side effects.
 */
public final class HealthFigures {
  private HealthFigures() {}

  /** Computes the health metrics from the latest reports of the job's tasks. */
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
      reported(tasks, TaskHealth::inputTrouble).stream()
          .max(Comparator.comparingLong(InputTrouble::forMillis))
          .map(worst -> new UnreachableInput(node.id(), worst.why(), worst.forMillis()))
          .ifPresent(inputs::add);
      count(node.id(), tasks, TaskHealth::late).ifPresent(late::add);
      count(node.id(), tasks, TaskHealth::future).ifPresent(future::add);
      count(node.id(), tasks, TaskHealth::bad).ifPresent(bad::add);
      first += node.parallelism();
    }
    return new JobHealth(
        sinks, inputs, late, future, bad, job.waits().stream().map(SinkWait::view).toList());
  }

  private static <T> List<T> reported(
      Collection<TaskPace> tasks, Function<TaskHealth, @Nullable T> what) {
    List<T> reported = new ArrayList<>();
    for (TaskPace task : tasks) {
      T one = what.apply(task.now().health());
      if (one != null) {
        reported.add(one);
      }
    }
    return reported;
  }

  private static Optional<Sink> sink(String operator, Collection<TaskPace> tasks) {
    List<Delivery> all = reported(tasks, TaskHealth::delivery);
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
