package io.cairn.coordinator.scaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.codec.SnapshotCodec;
import io.cairn.coordinator.progress.ReportedProgress;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskHealth;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A job whose records are a fluid, in virtual time. The state machine, the autoscaler and the store
 * of reports are the real ones. The model stands in for the agents: it turns a load into the
 * counters that they would report, and restarts the job when it is rescaled.
 *
 * <p>The graph is {@code read → enrich ⇒ count → write}, where ⇒ is by key, and count and write
 * share a thread.
 */
final class ModelledJob {
  static final long TICK_MILLIS = 30_000;
  static final JobId ID = new JobId(1);
  static final int COUNT = 2;
  static final int WRITE = 3;

  private static final Placement PLACE = new Placement(new AgentId("a1"), new Incarnation(1));

  /** The seconds of work for one record, by operator. */
  final double[] cost;

  /** The share of the records that have one and the same key. */
  double hotShare;

  /** The most records per second that the sink's store takes. Its tasks wait for it. */
  double storeLimit = Double.MAX_VALUE;

  boolean reportsLag = true;

  /** The total parallelism after each rescale. */
  final List<Integer> steps = new ArrayList<>();

  private final Random random;
  private ClusterState state = ClusterState.empty();
  private ReportedProgress reported = new ReportedProgress(() -> 0);
  private Autoscaler autoscaler = new Autoscaler(reported);
  private long[][] counters = {};
  private double read;
  private double lag;
  private int requests;

  ModelledJob(Random random, double[] cost, int slots, Map<Setting, Long> settings) {
    this(random, cost, slots, settings, false);
  }

  ModelledJob(
      Random random, double[] cost, int slots, Map<Setting, Long> settings, boolean beginsAgain) {
    this.random = random;
    this.cost = cost.clone();
    JobGraph graph =
        new JobGraph(
            List.of(
                OperatorNode.of("read", OperatorNode.Kind.SOURCE, 1).withBeginsAgain(beginsAgain),
                OperatorNode.of("enrich", OperatorNode.Kind.TRANSFORM, 1),
                OperatorNode.of("count", OperatorNode.Kind.TRANSFORM, 1),
                OperatorNode.of("write", OperatorNode.Kind.SINK, 1)),
            List.of(
                new Edge("read", "enrich", Edge.Partitioning.REBALANCE),
                new Edge("enrich", "count", Edge.Partitioning.HASH),
                new Edge("count", "write", Edge.Partitioning.FORWARD)),
            128);
    var policy = beginsAgain ? Samples.POLICY.with(Setting.INTERVAL_MILLIS, 0) : Samples.POLICY;
    apply(
        0,
        new MemberEvent.Bootstrap("cluster"),
        new MemberEvent.FormatRaised(FormatLevel.NEWEST),
        Samples.register("a1", "n1", slots),
        new JobEvent.SubmitJob("submit", Samples.spec("shop", graph, policy)),
        new JobEvent.SettingsChanged("range", ID, "ada", 0, new TreeMap<>(settings)));
    start();
  }

  ClusterState state() {
    return state;
  }

  JobState job() {
    return state.existing(ID);
  }

  List<Integer> parallelism() {
    return job().spec().graph().parallelism();
  }

  int size() {
    return parallelism().stream().mapToInt(Integer::intValue).sum();
  }

  /** Returns the unread records. */
  double lag() {
    return lag;
  }

  void apply(long millis, Event... events) {
    Step step = StateMachine.apply(state, new Batch(millis, 0, List.of(events)));
    step.outcomes().forEach(outcome -> assertTrue(outcome.isAccepted(), outcome::toString));
    state = step.next();
  }

  /** Replaces the leader. The new one knows only what a snapshot of the log holds. */
  void failOver() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    SnapshotCodec.write(state, bytes);
    ClusterState restored = SnapshotCodec.read(new ByteArrayInputStream(bytes.toByteArray()));
    assertEquals(state.stateHash(), restored.stateHash());
    state = restored;
    reported = new ReportedProgress(() -> 0);
    autoscaler = new Autoscaler(reported);
  }

  /** Runs for some minutes, with so many records arriving in each second. */
  void run(int minutes, double perSecond) {
    for (long tick = 0; tick < minutes * 60_000L / TICK_MILLIS; tick++) {
      tick(perSecond);
    }
  }

  /** Runs for one tick, and lets the autoscaler act. */
  void tick(double perSecond) {
    double seconds = TICK_MILLIS / 1_000.0;
    double noise = 0.95 + 0.1 * random.nextDouble();
    lag += perSecond * seconds;
    double rate = Math.min(lag / seconds, Math.min(storeLimit, capacity() / noise));
    lag = Math.max(0, lag - rate * seconds);
    read += rate * seconds;
    report(rate, noise);
    for (List<Event> events : autoscaler.step(state)) {
      apply(TICK_MILLIS, events.toArray(Event[]::new));
    }
    if (job().scale().wish() != null) {
      apply(0, new JobEvent.RestartJob("restart-" + requests++, ID, "model"));
      lag += perSecond * (1 + random.nextInt(15)); // The job stands still for some seconds.
      start();
      steps.add(size());
    }
  }

  private double capacity() {
    List<Integer> tasks = parallelism();
    double keyed = 1 / ((cost[COUNT] + cost[WRITE]) * share(COUNT, 0));
    return Math.min(keyed, Math.min(tasks.get(0) / cost[0], tasks.get(1) / cost[1]));
  }

  /** Returns a task's share of its operator's records. Key groups do not divide evenly. */
  private double share(int operator, int instance) {
    int tasks = parallelism().get(operator);
    if (operator < COUNT) {
      return 1.0 / tasks;
    }
    int groups = 128 / tasks + (instance < 128 % tasks ? 1 : 0);
    return (instance == 0 ? hotShare : 0) + (1 - hotShare) * groups / 128;
  }

  private void report(double rate, double noise) {
    List<Integer> tasks = parallelism();
    int task = 0;
    for (int operator = 0; operator < tasks.size(); operator++) {
      for (int instance = 0; instance < tasks.get(operator); instance++, task++) {
        double own = rate * share(operator, instance);
        double busy = own * cost[operator] * noise;
        if (operator == WRITE && rate >= storeLimit) {
          busy = 1 - own * cost[COUNT] * noise;
        }
        long[] sums = counters[task];
        sums[0] += Math.round(own * TICK_MILLIS / 1_000);
        sums[1] += Math.round(busy * TICK_MILLIS);
        sums[2] += operator == 0 && lag > 0 ? Math.round(Math.max(0, 1 - busy) * TICK_MILLIS) : 0;
        sums[3] += TICK_MILLIS;
        put(task, operator, sums);
      }
    }
  }

  private void put(int task, int operator, long[] sums) {
    int sources = parallelism().get(0);
    TaskCounters.Input input =
        operator == 0 && reportsLag
            ? new TaskCounters.Input((long) read / sources, (long) lag / sources)
            : null;
    reported.put(
        ID,
        task,
        new TaskCounters(
            job().attemptNumber().value(),
            operator == 0 ? 0 : sums[0],
            operator == WRITE ? 0 : sums[0],
            sums[1],
            sums[2],
            Math.max(0, sums[3] - sums[1] - sums[2]),
            TaskCounters.Still.NOT,
            input,
            null,
            0,
            TaskHealth.NONE));
  }

  private void start() {
    long attempt = job().attemptNumber().value();
    int tasks = job().spec().graph().taskCount();
    apply(0, Samples.start(1, attempt, 0, tasks, PLACE));
    for (int task = 0; task < tasks; task++) {
      apply(0, Samples.status(1, attempt + 1, task, TaskPhase.RUNNING, 0));
    }
    counters = new long[tasks][4];
    report(0, 1);
    assertEquals(List.of(), autoscaler.step(state), "a new attempt begins a new measurement");
  }
}
