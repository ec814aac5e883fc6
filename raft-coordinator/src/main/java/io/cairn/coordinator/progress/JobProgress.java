package io.cairn.coordinator.progress;

import io.cairn.coordinator.checkpoint.graph.Edge;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.progress.TaskCounters.Doing;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * What the paces of a job's tasks mean together. Pure.
 *
 * @param graph of the job
 * @param tasks by number, as far as they are known
 */
public record JobProgress(JobGraph graph, SortedMap<Integer, TaskPace> tasks) {
  /** Nobody waits that long for a record, unless it took so long before. */
  static final long STILL_MILLIS = 20_000;

  /** How many times longer than ever before a call may take. */
  private static final int LONGER = 3;

  /** Above this a task has no time left. */
  private static final int BUSY_PERCENT = 80;

  /** Below this nobody waits for it. */
  private static final int WORKING_PERCENT = 20;

  /** Above this a task is held up by others. */
  private static final int HELD_UP_PERCENT = 20;

  /**
   * The task that the others wait for.
   *
   * @param heldUp a task before it that waits most; null: it is a source itself, or nobody waits
   */
  public record Slowest(int task, @Nullable Integer heldUp) {}

  /**
   * A job that has something to do, and does nothing.
   *
   * @param task the cause
   * @param millis for how long
   * @param why in a few words, which begin with the task's name
   */
  public record Standstill(int task, long millis, String why) {}

  /** Who determines how fast the job is; empty when it keeps up with its input. */
  public Optional<Slowest> slowest() {
    int slowest = busiest();
    TaskPace pace = tasks.get(slowest);
    int busy = pace == null ? -1 : pace.lately().busyPercent();
    // Where somebody waits, also who has time left may be the reason: it works in bursts.
    return busy >= (isHeldUp() ? WORKING_PERCENT : BUSY_PERCENT)
        ? Optional.of(new Slowest(slowest, heldUpBy(slowest)))
        : Optional.empty();
  }

  /**
   * The task that has the least time left; -1 while none is known. A source that emits nothing is
   * never that task: it may spend its time waiting for input within its polls, and gives nobody
   * work.
   */
  public int busiest() {
    int busiest = -1;
    int most = -1;
    for (var entry : tasks.entrySet()) {
      int percent = entry.getValue().lately().busyPercent();
      boolean waits =
          graph.isSource(entry.getKey()) && entry.getValue().lately().emittedPerSecond() == 0;
      if (percent > most && !waits) {
        busiest = entry.getKey();
        most = percent;
      }
    }
    return busiest;
  }

  /** The records that all sources emit; empty until a source was heard of twice. */
  public OptionalDouble recordsPerSecond() {
    double sum = 0;
    boolean known = false;
    for (int source : graph.sources()) {
      TaskPace pace = tasks.get(source);
      if (pace != null && pace.lately().overMillis() > 0) {
        known = true;
        sum += pace.lately().emittedPerSecond();
      }
    }
    return known ? OptionalDouble.of(sum) : OptionalDouble.empty();
  }

  /** Whether some task waits until its receivers take more. */
  boolean isHeldUp() {
    return tasks.values().stream()
        .anyMatch(pace -> pace.lately().blockedPercent() >= HELD_UP_PERCENT);
  }

  /** A source, if it says how far it is: people want to know that. */
  private @Nullable Integer heldUpBy(int slowest) {
    Set<String> before = before(graph.operatorOf(slowest).id());
    Integer held = null;
    double most = -1;
    for (var entry : tasks.entrySet()) {
      OperatorNode operator = graph.operatorOf(entry.getKey());
      if (!before.contains(operator.id())) {
        continue;
      }
      TaskPace pace = entry.getValue();
      TaskCounters.Input input = pace.now().input();
      double waits = pace.lately().blockedPercent() + (input == null ? 0 : 100 + left(input));
      if (waits > most && (input == null || input.left() > 0)) {
        held = entry.getKey();
        most = waits;
      }
    }
    return held;
  }

  /** Which part is left, in percent. */
  private static double left(TaskCounters.Input input) {
    return 100.0 * input.left() / Math.max(1, input.left() + input.read());
  }

  /** The operators whose records come to this one. */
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

  /** What all sources have read together, and what is left; null: none says it. */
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
   * When nothing is left to read, if it goes on like that; empty where no source says what is left,
   * where nothing is, and where it does not become less.
   */
  public OptionalLong caughtUpInMillis() {
    long longest = 0;
    for (TaskPace pace : tasks.values()) {
      TaskCounters.Input input = pace.now().input();
      Double grows = pace.lately().leftPerSecond();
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

  /** Whether more comes in than it reads. */
  public boolean fallsBehind() {
    double grows = 0;
    for (TaskPace pace : tasks.values()) {
      Double perSecond = pace.lately().leftPerSecond();
      grows += perSecond == null ? 0 : perSecond;
    }
    return grows > 0;
  }

  /** Whether it has something to do and does nothing, and whose fault that is. */
  public Optional<Standstill> standstill() {
    // User code that does not return, or a source that does not read what is there.
    Optional<Standstill> found =
        longest(
            task -> is(task, Doing.WORKING) && (!graph.isSource(task) || hasLeft(task)),
            "has been working for %s without reading or emitting a record");
    if (found.isEmpty()) {
      found =
          longest(
              task -> graph.isSource(task) && is(task, Doing.IDLE) && hasLeft(task),
              "has read nothing for %s, though there is more");
    }
    if (found.isPresent()) {
      return found;
    }
    Optional<Standstill> waits =
        longest(this::waitsForNothing, "has waited for %s for those behind it, which are idle");
    // Whoever waits for the barrier of a source that does not return reads nothing either.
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
                cause, millis, graph.taskName(cause) + " " + why.formatted(Spans.inWords(millis))));
  }

  private static boolean stands(TaskPace pace) {
    TaskCounters.Still still = pace.now().still();
    return still.millis() >= Math.max(STILL_MILLIS, LONGER * still.longestMillis());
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

  /** It waits until its receivers take more, and these wait for input. */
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
