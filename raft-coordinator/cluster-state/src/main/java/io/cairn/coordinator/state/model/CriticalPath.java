package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.PathStep.Phase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Finds the steps that a checkpoint had to wait for, from its request to the commits of its sinks.
 * The search begins at the task that acknowledged last, and follows the barrier upstream, always to
 * the input that sent it last. Alignment is never a step, because an aligning task only waits.
 */
public final class CriticalPath {
  /** A deep graph has further short steps, which are summed up in one. */
  private static final int MAX_TASK_STEPS = 8;

  /** Snapshots that are uploaded together are acknowledged within about this time. */
  private static final long TOGETHER_MILLIS = 3;

  private final JobGraph graph;
  private final CheckpointState checkpoint;
  private final IntFunction<String> agentOf;

  /**
   * Prepares the search.
   *
   * @param agentOf returns the agent of a task, or an empty string
   */
  public CriticalPath(JobGraph graph, CheckpointState checkpoint, IntFunction<String> agentOf) {
    this.graph = graph;
    this.checkpoint = checkpoint;
    this.agentOf = agentOf;
  }

  /** Prepares the search in a checkpoint of this job. */
  public static CriticalPath of(JobState job, CheckpointState checkpoint) {
    AttemptState attempt = job.attempt();
    List<Placement> places =
        attempt != null && attempt.number().equals(checkpoint.attempt())
            ? attempt.placement()
            : List.of();
    return new CriticalPath(
        job.graphOf(checkpoint),
        checkpoint,
        task -> task < places.size() ? places.get(task).agent().value() : "");
  }

  /** Returns the time from a checkpoint's request until its slowest sink had committed. */
  public static long totalMillis(CheckpointState checkpoint) {
    return checkpoint.durationMillis() + RequestContext.of(checkpoint).lastSteps().commitMillis();
  }

  /** Returns the longest of these steps, if there is any. */
  public static Optional<PathStep> longest(List<PathStep> steps) {
    return steps.stream().max(Comparator.comparingLong(PathStep::millis));
  }

  /**
   * Returns the steps that took any time, in their order. The list is empty unless the checkpoint
   * has completed and still has the rows of its tasks.
   */
  public List<PathStep> steps() {
    int tasks = checkpoint.taskCount();
    if (!checkpoint.wasCompleted()
        || checkpoint.tasks().size() < tasks
        || graph.taskCount() != tasks) {
      return List.of();
    }
    List<PathStep> steps = new ArrayList<>(shortened(ofTasks(new BarrierFlow(graph, checkpoint))));
    steps.add(
        PathStep.of(Phase.METADATA, RequestContext.of(checkpoint).lastSteps().metadataMillis()));
    long measured = steps.stream().mapToLong(PathStep::millis).sum();
    steps.add(0, PathStep.of(Phase.LOG, checkpoint.durationMillis() - measured));
    steps.add(commit());
    return steps.stream().filter(step -> step.millis() > 0).toList();
  }

  /** Returns the step of the sink task whose commit has taken longest so far. */
  PathStep commit() {
    LastSteps last = RequestContext.of(checkpoint).lastSteps();
    return step(Phase.COMMIT, last.commitTask(), last.commitMillis());
  }

  /**
   * Returns the step that an unfinished checkpoint waits for, or that an aborted one lacked. Its
   * time is 0. The result is empty if the rows of the tasks are gone.
   */
  public Optional<PathStep> awaited() {
    if (checkpoint.wasCompleted() || checkpoint.tasks().size() < checkpoint.acks()) {
      return Optional.empty();
    }
    if (checkpoint.acks() == checkpoint.taskCount()) {
      return Optional.of(PathStep.of(Phase.METADATA, 0));
    }
    BarrierFlow flow = new BarrierFlow(graph, checkpoint);
    int task = flow.slowestFirst().get(0);
    return Optional.of(step(flow.unfinishedPhase(task), task, 0));
  }

  private List<PathStep> ofTasks(BarrierFlow flow) {
    int task = lastToAcknowledge(flow);
    Deque<PathStep> steps = new ArrayDeque<>();
    steps.addFirst(step(Phase.UPLOAD, task, flow.stats(task).uploadMillis()));
    long until = flow.reached(task) + flow.stats(task).localMillis();
    while (task != BarrierFlow.NONE) {
      // The barrier of an unaligned checkpoint may reach a task before some inputs have sent
      // theirs.
      long reached = Math.min(until, flow.reached(task));
      steps.addFirst(step(Phase.LOCAL, task, until - reached));
      until = reached;
      int earlier = flow.earlierInChain(task);
      if (earlier == BarrierFlow.NONE) {
        int head = flow.headOf(task);
        earlier = flow.lastSenderTo(head);
        until = earlier == BarrierFlow.NONE ? 0 : Math.min(reached, flow.sent(earlier));
        steps.addFirst(step(Phase.BARRIER, head, reached - until));
      }
      task = earlier;
    }
    return steps.stream().filter(step -> step.millis() > 0).toList();
  }

  /**
   * Of tasks that have shared an upload, the one whose snapshot came last has held the others up.
   */
  private int lastToAcknowledge(BarrierFlow flow) {
    IntToLongFunction taken = task -> flow.reached(task) + flow.stats(task).localMillis();
    IntToLongFunction acked = task -> taken.applyAsLong(task) + flow.stats(task).uploadMillis();
    long last = IntStream.range(0, checkpoint.taskCount()).mapToLong(acked).max().orElse(0);
    return IntStream.range(0, checkpoint.taskCount())
        .filter(task -> acked.applyAsLong(task) >= last - TOGETHER_MILLIS)
        .boxed()
        .max(Comparator.comparingLong(taken::applyAsLong))
        .orElseThrow();
  }

  private static List<PathStep> shortened(List<PathStep> steps) {
    List<PathStep> kept = new ArrayList<>(steps);
    long others = 0;
    while (kept.size() > MAX_TASK_STEPS) {
      PathStep shortest = Collections.min(kept, Comparator.comparingLong(PathStep::millis));
      kept.remove(shortest);
      others += shortest.millis();
    }
    kept.add(0, PathStep.of(Phase.BARRIER, others));
    return kept;
  }

  /** Returns a step of a task. */
  PathStep step(Phase phase, int task, long millis) {
    return graph.hasTask(task)
        ? new PathStep(
            phase,
            millis,
            task,
            graph.operatorOf(task).id(),
            graph.instanceOf(task),
            agentOf.apply(task))
        : PathStep.of(phase, millis);
  }
}
