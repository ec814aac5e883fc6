package io.cairn.coordinator.state.model;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorChains;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * How a checkpoint's barrier has passed through the tasks. It tells the tasks that delayed the
 * barrier from those that only waited for it. Each time counts from the moment at which the task's
 * agent heard of the checkpoint, so the agents' clocks need not agree.
 */
public final class BarrierFlow {
  /** Stands for no task, and for a time that is not known. */
  static final int NONE = -1;

  private final JobGraph graph;
  private final CheckpointState checkpoint;
  private final OperatorChains chains;
  private final Map<String, List<Edge>> inputs = new HashMap<>();

  /** For each operator, the task that passed the barrier on last. */
  private final Map<String, Integer> lastSender = new HashMap<>();

  /** Follows the barrier of a checkpoint of this graph. */
  public BarrierFlow(JobGraph graph, CheckpointState checkpoint) {
    this.graph = graph;
    this.checkpoint = checkpoint;
    this.chains = OperatorChains.threads(graph, SinceLevel.CHAIN_SLOTS);
    for (int task = 0; task < taskCount(); task++) {
      lastSender.merge(graph.operatorOf(task).id(), task, this::later);
    }
    for (Edge edge : graph.edges()) {
      inputs.computeIfAbsent(edge.to(), any -> new ArrayList<>()).add(edge);
    }
  }

  private int taskCount() {
    return Math.min(checkpoint.taskCount(), graph.taskCount());
  }

  /**
   * Returns how long a task processed records after its last input had sent the barrier. That time
   * is given to the first task of an operator chain. It is 0 until the task and its inputs have
   * acknowledged.
   */
  public long delayMillis(int task) {
    int sender = lastSenderTo(task);
    if (!chains.isHead(task) || (sender != NONE && !checkpoint.isAcked(sender))) {
      return 0;
    }
    return Math.max(0, reached(task) - (sender == NONE ? 0 : sent(sender)));
  }

  /**
   * Returns all tasks, the one most to blame first. Those that have not acknowledged lead, in two
   * groups: the tasks that have had the barrier from all inputs, and those that wait for them. The
   * others follow by the time that they have taken themselves.
   */
  public List<Integer> slowestFirst() {
    long[] rank = new long[taskCount()];
    Arrays.setAll(
        rank, task -> checkpoint.isAcked(task) ? -ownMillis(task) : Long.MIN_VALUE + lack(task));
    return IntStream.range(0, rank.length)
        .boxed()
        .sorted(Comparator.comparingLong(task -> rank[task]))
        .toList();
  }

  private long ownMillis(int task) {
    return delayMillis(task) + stats(task).localMillis() + stats(task).uploadMillis();
  }

  private int lack(int task) {
    int sender = lastSenderTo(task);
    boolean waits = checkpoint.tasks().get(task) == null && sender != NONE && !hasSnapshot(sender);
    return waits ? 2 : hasSnapshot(task) ? 1 : 0;
  }

  /** Returns what a task that has not acknowledged is known to be doing, unless it only waits. */
  PathStep.Phase unfinishedPhase(int task) {
    if (hasSnapshot(task)) {
      return PathStep.Phase.UPLOAD;
    }
    return chains.isHead(task) && checkpoint.tasks().get(task) == null
        ? PathStep.Phase.BARRIER
        : PathStep.Phase.LOCAL;
  }

  private boolean hasSnapshot(int task) {
    TaskProgress row = checkpoint.tasks().get(task);
    return row != null && row.phase() != SnapshotPhase.STARTED;
  }

  /** Returns the input whose barrier was sent last, or {@link #NONE} for a source. */
  int lastSenderTo(int task) {
    int last = NONE;
    for (Edge edge : inputs.getOrDefault(graph.operatorOf(task).id(), List.of())) {
      int sender =
          edge.partitioning() == Edge.Partitioning.FORWARD
              ? graph.firstTask(edge.from()) + graph.instanceOf(task)
              : lastSender.getOrDefault(edge.from(), NONE);
      last = last == NONE ? sender : later(last, sender);
    }
    return last;
  }

  private int later(int one, int other) {
    return lateness(other) > lateness(one) ? other : one;
  }

  private long lateness(int task) {
    return checkpoint.isAcked(task) ? sent(task) : Long.MAX_VALUE - (hasSnapshot(task) ? 1 : 0);
  }

  /**
   * Returns the task whose snapshot the chain's thread took before that of this task, or {@link
   * #NONE} if no measurable time has passed since the chain's first snapshot began.
   */
  int earlierInChain(int task) {
    int head = chains.headOf(task);
    return IntStream.range(0, taskCount())
        .filter(other -> chains.headOf(other) == head && reached(other) < reached(task))
        .boxed()
        .max(
            Comparator.<Integer>comparingLong(
                    other -> Math.min(reached(task), reached(other) + stats(other).localMillis()))
                .thenComparingLong(this::reached))
        .orElse(NONE);
  }

  int headOf(int task) {
    return chains.headOf(task);
  }

  /** Returns when a task began its snapshot. */
  long reached(int task) {
    return stats(task).barrierMillis();
  }

  /** Returns when a task passed the barrier on. */
  long sent(int task) {
    return reached(task) + stats(task).heldMillis();
  }

  /** Returns the measurements of a task, which are 0 before its ack. */
  public SnapshotStats stats(int task) {
    TaskProgress row = checkpoint.tasks().get(task);
    return row == null ? SnapshotStats.NONE : row.stats();
  }
}
