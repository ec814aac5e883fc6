package io.cairn.coordinator.leader;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.agents.AgentSigns;
import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.leader.agents.FailedLinks;
import io.cairn.coordinator.leader.agents.KeptSnapshots;
import io.cairn.coordinator.leader.agents.TaskCopy;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.agents.UnfencedAttempt;
import io.cairn.coordinator.leader.loop.Reconciler;
import io.cairn.coordinator.leader.placement.CopyBoard;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Preparer;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.Diagnosis;
import io.cairn.coordinator.leader.plan.LeaderMemory;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.LeaderView.Seen;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.leader.plan.Preparations;
import io.cairn.coordinator.leader.sickness.Examiner;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.health.Reading;
import io.cairn.protocol.FormatLevel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * A state reached by events, and what a leader sees of it. One job of two sources and two sinks:
 * tasks 0 and 1, 2 and 3.
 */
public final class Scenario {
  public static final JobId JOB = new JobId(1);
  public static final long LEASE = 3_000;

  public ClusterState state = ClusterState.empty();
  LeaderMemory memory = LeaderMemory.EMPTY;
  public long sinceBatch;
  boolean mayHandOver = true;
  AgentTroubles troubles = AgentTroubles.NONE;
  final CopyBoard board = new CopyBoard();
  private final Map<AgentId, Seen> agents = new HashMap<>();
  private final Set<AgentId> dead = new HashSet<>();
  private List<UnfencedAttempt> cutOff = List.of();
  private Preparer preparer = new Preparer(board);
  Examiner examiner = new Examiner(true, () -> CompletableFuture.completedFuture(true));
  long nowMillis;

  /** The size of each sink's snapshots. Those of the sources are always small. */
  long sinkBytes = 100;

  public static JobSpec spec(JobSettings policy) {
    return new JobSpec(
        "job",
        new JobGraph(
            List.of(
                OperatorNode.of("in", OperatorNode.Kind.SOURCE, 2),
                OperatorNode.of("out", OperatorNode.Kind.SINK, 2)),
            List.of(new Edge("in", "out", Edge.Partitioning.HASH)),
            128),
        "0".repeat(64),
        "io.cairn.test.Job",
        new TreeMap<>(),
        policy);
  }

  public static JobSettings policy(long interval, long timeout) {
    return new JobSettings(interval, timeout, 0, 1, 3, 1_000);
  }

  /** Returns a cluster of the newest format level. */
  static Scenario withAgents(int count) {
    return atLevel(FormatLevel.NEWEST, count);
  }

  static Scenario atLevel(int level, int agents) {
    Scenario scenario = new Scenario();
    scenario.apply(new MemberEvent.Bootstrap("cluster-1"));
    scenario.apply(new MemberEvent.FormatRaised(level));
    for (int i = 1; i <= agents; i++) {
      scenario.register("a" + i, 4);
    }
    return scenario;
  }

  public static Scenario running() {
    return running(policy(1_000, 5_000));
  }

  public static Scenario running(JobSettings policy) {
    Scenario scenario = withAgents(2);
    scenario.submit(policy);
    scenario.start();
    scenario.phase(TaskPhase.RUNNING, 0, 1, 2, 3);
    return scenario;
  }

  /**
   * Returns a job with an interval of 20 ms, whose second checkpoint stores its acks and has begun.
   */
  public static Scenario frequent() {
    Scenario scenario = running(policy(20, 5_000).with(Setting.RETAINED, 1));
    scenario.checkpoint(CheckpointKind.PERIODIC);
    scenario.apply(
        new CheckpointEvent.CheckpointRequest(JOB, CheckpointKind.PERIODIC, "").storingAcks());
    return scenario;
  }

  /** Returns the stored acks of some tasks. */
  public Event storedAcks(long checkpoint, SnapshotStats stats, int... tasks) {
    CheckpointId id = new CheckpointId(checkpoint);
    SnapshotStats stored = stats.and(SnapshotStats.of(0, 0, 0, 0, 0, 0, 0, 0, 0, 1));
    Attempt attempt = job().attemptNumber();
    return new CheckpointEvent.AckRun(
        JOB,
        attempt,
        id,
        IntStream.of(tasks)
            .mapToObj(task -> new Ack(task, handle(id, attempt, "a" + task), stored))
            .toList());
  }

  public void completeFromAcks(long checkpoint, SnapshotStats stats) {
    apply(new CheckpointEvent.CheckpointBegun(JOB, new CheckpointId(checkpoint), 0));
    apply(storedAcks(checkpoint, stats, allTasks()));
    apply(CheckpointEvent.MetadataDurable.inSegments(JOB, new CheckpointId(checkpoint)));
  }

  /**
   * Returns a job that runs on a1 and a2, with one source and one sink on each, and has completed
   * checkpoint 1. Its interval is a minute. The agents have four slots, and are in these zones.
   */
  static Scenario withState(long sinkBytes, String... zones) {
    Scenario scenario = withAgents(0);
    scenario.sinkBytes = sinkBytes;
    scenario.join("a1", 4, zones[0]);
    scenario.join("a2", 4, zones[1]);
    scenario.submit(policy(60_000, 600_000));
    scenario.run();
    for (int i = 2; i < zones.length; i++) {
      scenario.join("a" + (i + 1), 4, zones[i]);
    }
    long unused = scenario.checkpoint(CheckpointKind.PERIODIC);
    return scenario;
  }

  /** Returns a complete copy of a checkpoint. */
  static TaskCopy copyOf(long checkpoint) {
    return new TaskCopy(new CheckpointId(checkpoint), 0, 0, "");
  }

  void change(Setting setting, long value) {
    apply(
        new JobEvent.SettingsChanged(
            setting + "=" + value, JOB, "ada", 0, new TreeMap<>(Map.of(setting, value))));
  }

  void submit(JobSettings policy) {
    apply(new JobEvent.SubmitJob("r1", spec(policy)));
  }

  void start() {
    for (Action action : plan().actions()) {
      if (action instanceof Action.Propose propose
          && propose.event() instanceof JobEvent.StartAttempt) {
        apply(propose.event());
      }
    }
  }

  /** Starts the job's next attempt, and lets all its tasks run. */
  void run() {
    start();
    phase(TaskPhase.RUNNING, allTasks());
  }

  /** Takes a whole checkpoint, and returns its id. */
  long checkpoint(CheckpointKind kind) {
    request(kind);
    long id = job().lastCheckpoint().value();
    ack(id, allTasks());
    complete(id);
    return id;
  }

  private int[] allTasks() {
    return IntStream.range(0, job().spec().graph().taskCount()).toArray();
  }

  /** Returns the agent of each task. */
  List<String> placement() {
    return job().attempt().placement().stream().map(place -> place.agent().value()).toList();
  }

  /** Returns the kinds of the checkpoints that the leader requests now. */
  List<CheckpointKind> requested() {
    return proposals().stream()
        .filter(CheckpointEvent.CheckpointRequest.class::isInstance)
        .map(event -> ((CheckpointEvent.CheckpointRequest) event).kind())
        .toList();
  }

  /** Lets the leader renew its choices, and returns what it publishes about the job. */
  JobCopies published() {
    nowMillis += Preparer.RENEW_MILLIS;
    Plan unused = plan();
    return board.of(JOB).orElseThrow();
  }

  /** Replaces the leader by one that has only the heartbeats to go by. */
  void newLeader() {
    preparer = new Preparer(board);
    board.clear();
  }

  /** The agent's process is proved dead. */
  void die(String id) {
    agents.put(new AgentId(id), new Seen(false, 0));
    dead.add(new AgentId(id));
  }

  /** The agent dies and is declared lost. */
  void lose(String id) {
    die(id);
    apply(
        new AgentEvent.AgentLost(
            new AgentId(id), place(id).incarnation(), SalvageWait.NONE, false));
  }

  /** The agent sends a heartbeat with these copies. */
  void copies(String id, Map<TaskKey, TaskCopy> copies) {
    var reported = new AgentLiveness.Reported(0, false, KeptSnapshots.NONE, Map.of(JOB, copies));
    agents.put(new AgentId(id), new Seen(true, 0, reported));
  }

  /** Registers an agent, which then sends a heartbeat. */
  void join(String id, int slots, String zone) {
    register(id, slots, zone);
    copies(id, Map.of());
  }

  /** Registers an agent of a pool, which then sends a heartbeat. */
  void joinPool(String id, int slots, String pool) {
    apply(
        new AgentEvent.RegisterAgent(
            new AgentId(id),
            "nonce-" + id,
            id + ".example",
            1000,
            slots,
            SalvageWait.NONE,
            "",
            pool));
    dead.remove(new AgentId(id));
    copies(id, Map.of());
  }

  void register(String id, int slots) {
    register(id, slots, "");
  }

  private void register(String id, int slots, String zone) {
    AgentId agent = new AgentId(id);
    String host = id + ".example";
    apply(
        new AgentEvent.RegisterAgent(
            agent, "nonce-" + id, host, 1000, slots, SalvageWait.NONE, zone, ""));
    agents.put(agent, new Seen(true, 0));
  }

  void silent(String id, long millis) {
    agents.put(new AgentId(id), new Seen(millis < LEASE, millis));
  }

  void stuck(String id, int tasks) {
    agents.put(
        new AgentId(id),
        new Seen(true, 0, new AgentLiveness.Reported(tasks, false, KeptSnapshots.NONE)));
  }

  /** The agent reports this result of the probe of its disk. */
  void disk(String id, Reading reading) {
    signs(id, AgentSigns.of(Map.of(Symptom.DISK, reading)));
  }

  void signs(String id, AgentSigns signs) {
    var reported =
        new AgentLiveness.Reported(0, false, KeptSnapshots.NONE, Map.of(), Map.of(), signs);
    agents.put(new AgentId(id), new Seen(true, 0, reported));
  }

  /** A lost agent has not yet paused these attempts. */
  void cutOff(UnfencedAttempt... attempts) {
    cutOff = List.of(attempts);
  }

  void unfenced(String id, UnfencedAttempt... attempts) {
    agents.put(new AgentId(id), new Seen(true, 0, null, List.of(attempts)));
  }

  void diskFull(String id) {
    agents.put(
        new AgentId(id),
        new Seen(true, 0, new AgentLiveness.Reported(0, true, KeptSnapshots.NONE)));
  }

  /** The first cannot connect to the second. */
  void cut(String from, String to) {
    cut(from, to, 5);
  }

  void cut(String from, String to, long millis) {
    var link = new FailedLinks.Link(to, 1, millis, 0, "cannot connect");
    signs(
        from,
        new AgentSigns(
            Map.of(Symptom.DISK, Reading.HEALTHY),
            Map.of(place(to), link),
            Map.of(),
            null,
            Set.of()));
  }

  /** What is on the agent's disk. */
  void keeps(String id, long checkpoint, Integer... tasks) {
    KeptSnapshots.Of kept = new KeptSnapshots.Of(new CheckpointId(checkpoint), Set.of(tasks));
    agents.put(
        new AgentId(id),
        new Seen(
            true, 0, new AgentLiveness.Reported(0, false, new KeptSnapshots(Map.of(JOB, kept)))));
  }

  void phase(TaskPhase phase, int... tasks) {
    for (int task : tasks) {
      apply(
          new JobEvent.TaskStatusUpdate(
              JOB, job().attemptNumber(), task, phase, CheckpointId.NONE, ""));
    }
  }

  public void request(CheckpointKind kind) {
    apply(new CheckpointEvent.CheckpointRequest(JOB, kind, ""));
  }

  public void ack(long checkpoint, int... tasks) {
    for (int task : tasks) {
      Attempt attempt = job().attemptNumber();
      apply(
          new CheckpointEvent.CheckpointComplete(
              JOB,
              attempt,
              task,
              new CheckpointId(checkpoint),
              handle(
                  new CheckpointId(checkpoint),
                  attempt,
                  "a" + task,
                  job().spec().graph().isSink(task) ? sinkBytes : 100),
              SnapshotStats.NONE));
    }
  }

  public static SnapshotHandle handle(CheckpointId checkpoint, Attempt attempt, String writer) {
    return handle(checkpoint, attempt, writer, 100);
  }

  public static SnapshotHandle handle(
      CheckpointId checkpoint, Attempt attempt, String writer, long stateBytes) {
    SegmentPath path = new SegmentPath(SegmentPath.prefix(checkpoint, attempt) + writer + ".seg");
    return new SnapshotHandle(
        Optional.of(path),
        0,
        10,
        0,
        List.of(path),
        stateBytes,
        io.cairn.coordinator.protocol.value.InlineBytes.EMPTY);
  }

  public void complete(long checkpoint) {
    apply(new CheckpointEvent.MetadataDurable(JOB, new CheckpointId(checkpoint), 100, 1));
    CheckpointState cut = job().completedCut();
    // The attempt of a drain or a rescale ends when its sinks have committed.
    if (cut != null && cut.kind() != CheckpointKind.UPGRADE) {
      for (int sink : job().spec().graph().sinks()) {
        apply(new CheckpointEvent.SinkCommitted(JOB, cut.attempt(), sink, cut.id()));
      }
    }
  }

  public void elapse(long millis) {
    state = StateMachine.apply(state, new Batch(millis, 0, List.of())).next();
  }

  public Outcome apply(Event event) {
    if (event instanceof MemberEvent.FormatRaised raised && state.hasLevel(raised.level() + 1)) {
      throw new IllegalStateException("begin the scenario at format level " + raised.level());
    }
    Step step = StateMachine.apply(state, new Batch(0, 0, List.of(event)));
    state = step.next();
    return step.outcomes().get(0);
  }

  public JobState job() {
    return Objects.requireNonNull(state.job(JOB));
  }

  Placement place(String agent) {
    AgentId id = new AgentId(agent);
    Incarnation incarnation = Objects.requireNonNull(state.agent(id)).incarnation();
    return new Placement(id, incarnation);
  }

  Diagnosis diagnosis = Diagnosis.NONE;

  Plan plan() {
    Map<AgentId, Seen> registered = new HashMap<>(agents);
    registered.keySet().removeIf(agent -> state.agent(agent).status() == AgentStatus.LOST);
    LeaderView view =
        new LeaderView(
            state,
            sinceBatch,
            nowMillis,
            registered,
            dead,
            cutOff,
            LEASE,
            0,
            mayHandOver,
            troubles,
            Preparations.NONE,
            Diagnosis.NONE);
    diagnosis = examiner.examine(view);
    view = view.with(diagnosis);
    memory = memory.withGraces(view);
    return Reconciler.plan(view.with(preparer.update(view)), memory);
  }

  /** The events that are to be proposed. */
  public List<Event> proposals() {
    return plan().actions().stream()
        .filter(action -> action instanceof Action.Propose)
        .map(action -> ((Action.Propose) action).event())
        .toList();
  }
}
