package io.cairn.coordinator.progress;

import io.cairn.coordinator.progress.TaskCounters.Doing;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Analyzes the metrics of a job's tasks. It finds the bottleneck, estimates when the job will have
 * caught up with its input, and detects a stalled job. This class has no side effects.
 *
 * @param graph the graph of the job
 * @param tasks the metrics of the tasks that have reported, by task number
 * @param waits how long the output of each sink waits for its commit
 */
public record JobProgress(
    JobGraph graph, SortedMap<Integer, TaskPace> tasks, List<SinkWait> waits) {

  /** Creates the progress of a job whose sinks have reported no waits. */
  public JobProgress(JobGraph graph, SortedMap<Integer, TaskPace> tasks) {
    this(graph, tasks, List.of());
  }

  /** A task counts as stalled when it has made no progress for at least this long. */
  static final long STILL_MILLIS = 20_000;

  /**
   * A second condition for a stall, which spares tasks whose user code is always slow. The time
   * without progress must be at least this multiple of the task's longest earlier call into user
   * code.
   */
  private static final int STALL_FACTOR = 3;

  /** A task that is busy for this share of its time is saturated. */
  private static final int BUSY_PERCENT = 80;

  /** A task that is busy for less than this share of its time is never the bottleneck. */
  private static final int WORKING_PERCENT = 20;

  /** A task that is blocked for this share of its time is under backpressure. */
  private static final int BACKPRESSURE_PERCENT = 20;

  /**
   * The bottleneck, which is the task that limits the speed of the job.
   *
   * @param backpressured the upstream task that is most affected by the backpressure. It is null if
   *     the bottleneck is a source, or if no upstream task is waiting.
   */
  public record Slowest(int task, @Nullable Integer backpressured) {}

  /**
   * A stall: the job has work to do but makes no progress.
   *
   * @param task the task that causes the stall
   * @param millis how long the stall has lasted
   * @param why a short explanation that begins with the name of the task
   */
  public record Standstill(int task, long millis, String why) {}

  /** Returns the bottleneck, or empty if the job keeps up with its input. */
  public Optional<Slowest> slowest() {
    int slowest = busiest();
    TaskPace pace = tasks.get(slowest);
    int busy = pace == null ? -1 : pace.recent().busyPercent();
    // If there is backpressure, the busiest task counts as the bottleneck at a lower load. A task
    // that works in bursts can cause backpressure without being saturated.
    return busy >= (hasBackpressure() ? WORKING_PERCENT : BUSY_PERCENT)
        ? Optional.of(new Slowest(slowest, backpressuredBy(slowest)))
        : Optional.empty();
  }

  /**
   * Returns the number of the busiest task, or -1 if no task has reported yet. Sources that emit
   * nothing are ignored, because they may look busy while they only wait for input in {@code poll}.
   */
  public int busiest() {
    int busiest = -1;
    int most = -1;
    for (var entry : tasks.entrySet()) {
      int percent = entry.getValue().recent().busyPercent();
      boolean waits =
          graph.isSource(entry.getKey()) && entry.getValue().recent().emittedPerSecond() == 0;
      if (percent > most && !waits) {
        busiest = entry.getKey();
        most = percent;
      }
    }
    return busiest;
  }

  /**
   * Returns the total output rate of the sources. A rate needs two reports, so the result is empty
   * until a source has reported twice.
   */
  public OptionalDouble recordsPerSecond() {
    double sum = 0;
    boolean known = false;
    for (OperatorNode operator : graph.operators()) {
      if (!readsInput(operator)) {
        continue;
      }
      int first = graph.firstTask(operator.id());
      for (TaskPace pace : tasks.subMap(first, first + operator.parallelism()).values()) {
        if (pace.recent().overMillis() > 0) {
          known = true;
          sum += inputPerSecond(pace);
        }
      }
    }
    return known ? OptionalDouble.of(sum) : OptionalDouble.empty();
  }

  private boolean readsInput(OperatorNode operator) {
    return ControlOperator.isIn(graph)
        ? ControlOperator.isHostedSource(graph, operator)
        : operator.kind() == OperatorNode.Kind.SOURCE;
  }

  /**
   * Returns the rate at which a source's task reads. A hosted source counts those records as read,
   * because it emits only what the operators in its chain make of them.
   */
  double inputPerSecond(TaskPace source) {
    TaskPace.Recent recent = source.recent();
    return ControlOperator.isIn(graph) ? recent.readPerSecond() : recent.emittedPerSecond();
  }

  /** Returns whether any task is blocked by backpressure. */
  boolean hasBackpressure() {
    return tasks.values().stream()
        .anyMatch(pace -> pace.recent().blockedPercent() >= BACKPRESSURE_PERCENT);
  }

  /**
   * Returns the upstream task that is most affected by the bottleneck. A source that reports its
   * lag is preferred, because users want to know how far it has read.
   */
  private @Nullable Integer backpressuredBy(int slowest) {
    Set<String> before = before(graph.operatorOf(slowest).id());
    Integer held = null;
    double most = -1;
    for (var entry : tasks.entrySet()) {
      OperatorNode operator = graph.operatorOf(entry.getKey());
      if (!before.contains(operator.id()) || ControlOperator.is(operator)) {
        continue;
      }
      TaskPace pace = entry.getValue();
      TaskCounters.Input input = pace.now().input();
      double waits = pace.recent().blockedPercent() + (input == null ? 0 : 100 + left(input));
      if (waits > most && (input == null || input.left() > 0)) {
        held = entry.getKey();
        most = waits;
      }
    }
    return held;
  }

  /** Returns the share of the input that is still unread, in percent. */
  private static double left(TaskCounters.Input input) {
    return 100.0 * input.left() / Math.max(1, input.left() + input.read());
  }

  /** Returns the ids of all operators upstream of the given one. */
  private Set<String> before(String operator) {
    Set<String> before = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(Set.of(operator));
    while (!open.isEmpty()) {
      String to = open.remove();
      for (Edge edge : graph.edges()) {
        if (edge.to().equals(to) && before.add(edge.from())) {
          open.add(edge.from());
        }
      }
    }
    return before;
  }

  /**
   * Returns how much input all sources together have read and how much is left. The result is null
   * if no source reports these amounts.
   */
  public TaskCounters.@Nullable Input input() {
    long read = 0;
    long left = 0;
    boolean known = false;
    for (TaskPace pace : tasks.values()) {
      TaskCounters.Input input = pace.now().input();
      if (input != null) {
        known = true;
        read += input.read();
        left += input.left();
      }
    }
    return known ? new TaskCounters.Input(read, left) : null;
  }

  /**
   * Returns the estimated time until all input is read, at the current rates. The result is empty
   * if no source reports its lag, if there is no lag, or if the lag is not shrinking.
   */
  public OptionalLong caughtUpInMillis() {
    long longest = 0;
    for (TaskPace pace : tasks.values()) {
      TaskCounters.Input input = pace.now().input();
      Double grows = pace.recent().leftPerSecond();
      if (input == null || input.left() == 0) {
        continue;
      }
      if (grows == null || grows >= 0) {
        return OptionalLong.empty();
      }
      longest = Math.max(longest, (long) (1_000 * input.left() / -grows));
    }
    return longest == 0 ? OptionalLong.empty() : OptionalLong.of(longest);
  }

  /** Returns whether the lag is growing, because input arrives faster than the job reads it. */
  public boolean fallsBehind() {
    double grows = 0;
    for (TaskPace pace : tasks.values()) {
      Double perSecond = pace.recent().leftPerSecond();
      grows += perSecond == null ? 0 : perSecond;
    }
    return grows > 0;
  }

  /** Returns the job's stall and the task that causes it, or empty if the job is not stalled. */
  public Optional<Standstill> standstill() {
    // First look for user code that does not return. Then look for a source that reads nothing
    // although input is available.
    Optional<Standstill> found =
        longest(
            task -> is(task, Doing.WORKING) && (!graph.isSource(task) || hasLeft(task)),
            "has been working for %s without reading or emitting a record");
    if (found.isEmpty()) {
      found =
          longest(
              task -> graph.isSource(task) && is(task, Doing.IDLE) && hasLeft(task),
              "has read nothing for %s, though input is available");
    }
    if (found.isPresent()) {
      return found;
    }
    Optional<Standstill> waits =
        longest(this::waitsForNothing, "has been backpressured for %s by tasks that are idle");
    // The downstream tasks may be idle because they wait for a checkpoint barrier from a source
    // that is stuck in poll. In that case the source is the cause.
    return waits.isEmpty()
        ? waits
        : longest(
                task -> graph.isSource(task) && is(task, Doing.WORKING),
                "has not returned from 'poll' for %s")
            .or(() -> waits);
  }

  private Optional<Standstill> longest(IntPredicate which, String why) {
    int cause = -1;
    long millis = -1;
    for (var entry : tasks.entrySet()) {
      long still = entry.getValue().now().still().millis();
      if (still > millis && stands(entry.getValue()) && which.test(entry.getKey())) {
        cause = entry.getKey();
        millis = still;
      }
    }
    return cause < 0
        ? Optional.empty()
        : Optional.of(
            new Standstill(
                cause, millis, graph.taskName(cause) + " " + why.formatted(Spans.format(millis))));
  }

  /** Returns whether a task has been in one call of user code for unusually long. */
  public static boolean isStuckInCode(TaskPace pace) {
    return pace.now().still().doing() == Doing.WORKING && stands(pace);
  }

  private static boolean stands(TaskPace pace) {
    TaskCounters.Still still = pace.now().still();
    return still.millis() >= Math.max(STILL_MILLIS, STALL_FACTOR * still.longestMillis());
  }

  private boolean is(int task, Doing doing) {
    TaskPace pace = tasks.get(task);
    return pace != null && pace.now().still().doing() == doing;
  }

  private boolean hasLeft(int task) {
    TaskPace pace = tasks.get(task);
    TaskCounters.Input input = pace == null ? null : pace.now().input();
    return input != null && input.left() > 0;
  }

  /**
   * Returns whether the task is blocked by backpressure although all tasks that it sends to are
   * idle.
   */
  private boolean waitsForNothing(int task) {
    if (!is(task, Doing.BLOCKED)) {
      return false;
    }
    String from = graph.operatorOf(task).id();
    boolean receives = false;
    for (Edge edge : graph.edges()) {
      if (!edge.from().equals(from)) {
        continue;
      }
      int first = graph.firstTask(edge.to());
      boolean forward = edge.partitioning() == Edge.Partitioning.FORWARD;
      int begin = forward ? first + graph.instanceOf(task) : first;
      int end = forward ? begin + 1 : first + parallelism(edge.to());
      for (int to = begin; to < end; to++) {
        TaskPace pace = tasks.get(to);
        if (pace == null || !is(to, Doing.IDLE) || pace.now().still().millis() < STILL_MILLIS) {
          return false;
        }
        receives = true;
      }
    }
    return receives;
  }

  private int parallelism(String operator) {
    OperatorNode node = graph.operator(operator);
    return node == null ? 0 : node.parallelism();
  }
}
