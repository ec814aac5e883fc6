package io.cairn.chaos.pages;

import io.cairn.coordinator.progress.RecentPaces;
import io.cairn.coordinator.progress.ReportedProgress;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskHealth;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * What agents would say of one job: its tasks process, and take checkpoints. Of the thread that
 * plays.
 */
final class PlayedJob {
  /** Of checkpoints, when nothing slows them down. */
  private static final int USUAL_MILLIS = 400;

  private static final int BYTES = 40 << 20;

  /** So much of what comes in is too much for a slow operator. */
  private static final double GROWS = 0.2;

  private final JobId id;
  private final Part part;
  private final Random random;
  private final Map<String, Double> reads = new HashMap<>();
  private final Map<Integer, long[]> done = new HashMap<>();
  private long left;
  private long nextCheckpointAt;
  private long checkpoint;
  private long begunAt;
  private boolean[] said = {};
  private long[] takes = {};

  /**
   * What a job is to do.
   *
   * @param perSecond records that its sources emit
   * @param slow the operator that holds the others up; empty: none does
   * @param backlog of its input at first; -1: its sources do not say it
   * @param everyMillis between checkpoints
   */
  record Part(
      String name, JobGraph graph, double perSecond, String slow, long backlog, long everyMillis) {
    Part(String name, JobGraph graph, double perSecond) {
      this(name, graph, perSecond, "", -1, 10_000);
    }
  }

  PlayedJob(JobId id, Part part, long nowMillis) {
    this.id = id;
    this.part = part;
    this.random = new Random(id.value());
    this.left = part.backlog();
    this.nextCheckpointAt = nowMillis + random.nextInt((int) part.everyMillis());
  }

  JobId id() {
    return id;
  }

  Part part() {
    return part;
  }

  /** Records per second at that time: a calm wave with some noise, of each job its own. */
  private double rate(long nowMillis) {
    double wave = Math.sin(nowMillis / 90_000.0 + id.value()) * 0.12;
    double noise = new Random(nowMillis / 2_000 * 31 + id.value()).nextGaussian() * 0.02;
    return Math.max(0, part.perSecond() * (1 + wave + noise));
  }

  /** As it was at that time, before now. */
  RecentPaces.Point point(long nowMillis, long agoMillis) {
    double grown = part.slow().isEmpty() ? 0 : part.perSecond() * GROWS * agoMillis / 1_000;
    long then = left < 0 ? -1 : (long) Math.max(0, left - grown);
    return new RecentPaces.Point(rate(nowMillis), then, busy(slowest()));
  }

  private String slowest() {
    return part.slow().isEmpty() ? part.graph().operators().get(0).id() : part.slow();
  }

  /** In percent; each operator has its own share, the slow one no time left. */
  private int busy(String operator) {
    return operator.equals(part.slow()) ? 97 : 8 + Math.floorMod(operator.hashCode(), 45);
  }

  /** Its tasks have processed for so long; the agents say so. */
  void process(long nowMillis, long forMillis, ReportedProgress told) {
    double rate = rate(nowMillis);
    reads.clear();
    if (left >= 0) {
      boolean slow = !part.slow().isEmpty();
      left = Math.max(0, left + (long) (rate * forMillis / 1_000 * (slow ? GROWS : -1)));
    }
    for (OperatorNode node : part.graph().operators()) {
      boolean source = node.kind() == OperatorNode.Kind.SOURCE;
      double emits = source ? rate / sources() : reads.getOrDefault(node.id(), 0.0);
      for (Edge edge : part.graph().edges()) {
        if (edge.from().equals(node.id())) {
          reads.merge(edge.to(), emits / wide(node.id()), Double::sum);
        }
      }
      for (int i = 0; i < node.parallelism(); i++) {
        tell(node, i, emits / node.parallelism(), forMillis, told);
      }
    }
  }

  private int sources() {
    return Math.max(1, part.graph().countOf(OperatorNode.Kind.SOURCE) / 2);
  }

  private long wide(String operator) {
    return part.graph().edges().stream().filter(edge -> edge.from().equals(operator)).count();
  }

  private void tell(
      OperatorNode node, int instance, double perSecond, long forMillis, ReportedProgress told) {
    int task = part.graph().firstTask(node.id()) + instance;
    int skew = instance == 0 ? 0 : random.nextInt(7);
    long busy = Math.max(1, busy(node.id()) - skew) * forMillis / 100;
    boolean before = isBeforeSlow(node.id());
    long blocked = before ? (forMillis - busy) * 85 / 100 : 0;
    long records = Math.round(perSecond * forMillis / 1_000);
    boolean source = node.kind() == OperatorNode.Kind.SOURCE;
    long[] all = done.computeIfAbsent(task, any -> new long[5]);
    all[0] += source ? 0 : records;
    all[1] += node.kind() == OperatorNode.Kind.SINK ? 0 : records;
    all[2] += busy;
    all[3] += blocked;
    all[4] += forMillis - busy - blocked;
    TaskCounters.Input input =
        source && left >= 0 ? new TaskCounters.Input(all[1], left / sourceTasks()) : null;
    int queue = node.id().equals(part.slow()) ? 95 : source ? 0 : random.nextInt(20);
    told.put(
        id,
        task,
        new TaskCounters(
            1,
            all[0],
            all[1],
            all[2],
            all[3],
            all[4],
            TaskCounters.Still.NOT,
            input,
            null,
            queue,
            TaskHealth.NONE));
  }

  private boolean isBeforeSlow(String operator) {
    return part.graph().edges().stream()
        .anyMatch(
            edge ->
                edge.from().equals(operator)
                    && (edge.to().equals(part.slow()) || isBeforeSlow(edge.to())));
  }

  /** What the leader and the agents log of its checkpoints at that time; often nothing. */
  List<Event> checkpoints(long nowMillis, JobState state) {
    List<Event> events = new ArrayList<>();
    if (state.status() != JobStatus.RUNNING || state.attempt() == null) {
      checkpoint = 0;
      return events;
    }
    if (checkpoint == 0 && !state.unfinished().isEmpty()) {
      begin(nowMillis, state);
    } else if (checkpoint == 0 && nowMillis >= nextCheckpointAt) {
      nextCheckpointAt = nowMillis + part.everyMillis();
      events.add(new CheckpointEvent.CheckpointRequest(id, CheckpointKind.PERIODIC, ""));
    }
    if (checkpoint != 0) {
      boolean all = true;
      for (int task = 0; task < takes.length; task++) {
        if (!said[task]) {
          said[task] = nowMillis - begunAt >= takes[task];
          all &= said[task];
          if (said[task]) {
            events.add(ack(state, task));
          } else if (nowMillis - begunAt < PlayedCluster.STEP_MILLIS) {
            events.add(status(state, task, TaskPhase.LOCAL));
          }
        }
      }
      if (all) {
        events.add(new CheckpointEvent.MetadataDurable(id, new CheckpointId(checkpoint), 100, 1));
        checkpoint = 0;
      }
    }
    return events;
  }

  private void begin(long nowMillis, JobState state) {
    checkpoint = state.unfinished().get(0).id().value();
    begunAt = nowMillis;
    said = new boolean[part.graph().taskCount()];
    takes = new long[said.length];
    for (int task = 0; task < takes.length; task++) {
      takes[task] = USUAL_MILLIS / 4L + random.nextInt(USUAL_MILLIS);
    }
    int late = random.nextInt(takes.length);
    takes[late] += random.nextInt(5 * USUAL_MILLIS);
    if (!part.slow().isEmpty()) { // its barriers come late
      takes[part.graph().firstTask(part.slow())] += (3L + random.nextInt(9)) * USUAL_MILLIS;
    }
  }

  private Event status(JobState state, int task, TaskPhase phase) {
    return new JobEvent.TaskStatusUpdate(
        id, state.attemptNumber(), task, phase, new CheckpointId(checkpoint), "");
  }

  private Event ack(JobState state, int task) {
    long millis = takes[task];
    boolean aligns = part.graph().operatorOf(task).id().equals(part.slow());
    long align = aligns ? millis * 7 / 10 : millis / 20;
    long local = millis / 8;
    long bytes = BYTES / 4L + random.nextInt(BYTES);
    return new CheckpointEvent.CheckpointComplete(
        id,
        state.attemptNumber(),
        task,
        new CheckpointId(checkpoint),
        SnapshotHandle.inline(new byte[] {1}, 4L * bytes),
        SnapshotStats.of(align, local, millis - align - local, bytes));
  }

  private int sourceTasks() {
    return part.graph().operators().stream()
        .filter(node -> node.kind() == OperatorNode.Kind.SOURCE)
        .mapToInt(OperatorNode::parallelism)
        .sum();
  }
}
