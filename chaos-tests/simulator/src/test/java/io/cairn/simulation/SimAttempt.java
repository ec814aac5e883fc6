package io.cairn.simulation;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.hosting.HostedJobs;
import io.cairn.agent.hosting.ViewRules;
import io.cairn.agent.runtime.Orders;
import io.cairn.agent.session.Report;
import io.cairn.agent.snapshot.JobPaths;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.SinkCommitted;
import io.cairn.protocol.v1.TaskPhase;
import io.cairn.protocol.v1.TaskPlace;
import io.cairn.protocol.v1.TaskStatusUpdate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * The tasks of a region of a job on one agent that begin with one attempt: the model behind the
 * shipped {@link HostedJobs}.
 */
final class SimAttempt implements HostedJobs.Host {
  private static final long CONNECT_WITHIN = 10_000 * World.MILLI;

  private enum State {
    PREPARING,
    PREPARED,
    RUNNING,
    FAILED,
    STOPPED
  }

  private final Deploy deploy;
  private final int region;
  private final SimAgent agent;
  private final Cluster cluster;
  private final World world;
  private final Graph graph;
  private final Load load;
  private final World.Life life;

  /** When each of its tasks has read something last. */
  private final Map<Integer, Long> readAt = new TreeMap<>();

  private final Map<Integer, SimTask> tasks = new TreeMap<>();
  private final Map<Integer, SimChain> chainOf = new TreeMap<>();
  private final List<SimChain> chains = new ArrayList<>();
  private State state = State.PREPARING;
  private long connectBy;
  private long runningSince;

  /** Whether sources read nothing more in this attempt. */
  private boolean stopsReading;

  /** Whether a link has lost a buffer, after which nothing more is sent. */
  private boolean silenced;

  private String trace = "";

  private JobView view;

  SimAttempt(Deploy deploy, int region, SimAgent agent) {
    this.deploy = deploy;
    this.region = region;
    this.agent = agent;
    this.life = agent.life().child();
    this.cluster = agent.cluster();
    this.world = cluster.world();
    this.graph = cluster.graph(deploy.getSpec());
    this.load = cluster.load(deploy.getJobId());
  }

  World world() {
    return world;
  }

  Graph graph() {
    return graph;
  }

  Deploy deploy() {
    return deploy;
  }

  Load load() {
    return load;
  }

  Faults faults() {
    return cluster.faults();
  }

  /** Whether it began from what another job has left. */
  boolean isOfAnotherJob() {
    return deploy.getRestoreOtherJob();
  }

  /** Whether the job began from another one's cut without this task's state, in any attempt. */
  boolean wasDropped(int task) {
    JobState job = cluster.ledger().state().job(new JobId(jobId()));
    RestoreOrigin origin = job == null ? null : job.savepoints().origin();
    return origin != null && origin.dropped().contains(graph.operator(task));
  }

  long restoredFrom() {
    return deploy.getRestoreOtherJob() ? 0 : deploy.getRestoreCheckpoint();
  }

  /** What paths in the handles that it restores are relative to. */
  String restoreRoot() {
    String root = deploy.getRestoreRoot();
    return root.isEmpty() ? JobPaths.root(jobId()) : root;
  }

  boolean isRunning() {
    return state == State.RUNNING;
  }

  boolean isRestoring() {
    return state == State.PREPARING;
  }

  boolean isPrepared() {
    return state == State.PREPARED || state == State.RUNNING;
  }

  @Override
  public long jobId() {
    return deploy.getJobId();
  }

  @Override
  public int region() {
    return region;
  }

  @Override
  public long attempt() {
    return deploy.getAttempt();
  }

  @Override
  public int taskCount() {
    return (int) IntStream.range(0, deploy.getPlacesCount()).filter(this::hosts).count();
  }

  boolean hosts(int task) {
    TaskPlace place = deploy.getPlaces(task);
    return place.getPart() == region && place.getAgentId().equals(agent.id);
  }

  @Override
  public void begin(CompletableFuture<Void> after) {
    cluster.ledger().tasksStart(jobId(), attempt(), region, agent.id);
    var unused =
        after.thenRun(() -> later(world.delay(World.MILLI, 30 * World.MILLI), this::prepare));
  }

  /** Runs something unless the process dies or the attempt is stopped first. */
  void later(long delay, Runnable what) {
    world.after(delay, life, what);
  }

  private void prepare() {
    Version version = Version.of(deploy);
    if (version == Version.FAILS_TO_OPEN) {
      fail("the new version cannot be opened", false);
    }
    if (version == Version.FAILS_TO_OPEN || version == Version.HANGS_IN_OPEN) {
      return;
    }
    try {
      SimRestore restore = new SimRestore(this, deploy, agent.uploads(), cluster.ledger());
      for (int task = 0; task < deploy.getPlacesCount(); task++) {
        if (hosts(task)) {
          SimRestore.Restored restored = restore.of(task);
          tasks.put(task, new SimTask(task, this, restored));
          if (graph.isSource(task)) {
            read(task, restored.state().position());
          }
        }
      }
    } catch (IOException e) {
      fail("cannot restore: " + e.getMessage(), false);
      return;
    }
    tasks.keySet().forEach(this::chain);
    state = State.PREPARED;
    connectBy = world.micros() + CONNECT_WITHIN;
    connect();
  }

  /** As the shipped rule has it: a sink shares the thread of its counter, if both are here. */
  private void chain(int task) {
    if (graph.isSink(task) && hosts(graph.inputs(task).get(0))) {
      return;
    }
    List<SimTask> shared = new ArrayList<>(List.of(tasks.get(task)));
    if (graph.isCounter(task) && hosts(graph.outputs(task).get(0))) {
      shared.add(tasks.get(graph.outputs(task).get(0)));
      world.count("chain of two");
    }
    SimChain chain = new SimChain(this, shared);
    chains.add(chain);
    shared.forEach(each -> chainOf.put(each.task, chain));
  }

  private void connect() {
    if (cluster.isPrepared(deploy, region) && !hasDeadLink()) {
      state = State.RUNNING;
      runningSince = world.micros();
      chains.forEach(SimChain::open);
      tasks.keySet().forEach(task -> report(task, TaskPhase.TASK_PHASE_RUNNING, 0));
      chains.forEach(SimChain::run);

      if (view != null) {
        tell(view);
      }
    } else if (world.micros() > connectBy) {
      fail("no connection to a peer", false);
    } else {
      later(5 * World.MILLI, this::connect);
    }
  }

  private boolean hasDeadLink() {
    return cluster.ailments().hasBegun()
        && !IntStream.range(0, deploy.getPlacesCount()).allMatch(this::hosts)
        && deploy.getPlacesList().stream()
            .anyMatch(
                place -> cluster.ailments().has(place.getAgentId(), Ailments.Ailment.DEAD_LINKS));
  }

  @Override
  public void view(JobView now) {
    view = now;
    if (state == State.RUNNING) {
      tell(now);
    }
  }

  private void tell(JobView now) {
    tell(ViewRules.orders(now));
    chains.forEach(SimChain::told);
  }

  @Override
  public CompletableFuture<Void> stop() {
    state = State.STOPPED;
    life.end();
    CompletableFuture<Void> gone = new CompletableFuture<>();
    world.after(world.delay(0, 20 * World.MILLI), agent.life(), () -> gone.complete(null));
    cluster.channelsBroke(this);
    return gone;
  }

  /** The other end of a channel is gone. */
  void peerGone() {
    if (state == State.RUNNING) {
      fail("a peer is gone", true);
    }
  }

  private void fail(String why, boolean consequence) {
    world.trace(agent.id, "job %d attempt %d fails: %s", jobId(), attempt(), why);
    state = State.FAILED;
    int blamed = 0;
    while (!hosts(blamed)) {
      blamed++;
    }
    int task = blamed;
    long delay = consequence ? agent.graceMillis() * World.MILLI : 0;
    later(delay, () -> report(task, TaskPhase.TASK_PHASE_FAILED, 0));
    cluster.channelsBroke(this);
  }

  /** A task of user code throws. */
  void breakDown() {
    if (state == State.RUNNING) {
      world.count("fault: task fails");
      fail("user code threw", false);
    }
  }

  void report(int task, TaskPhase phase, long checkpoint) {
    if (phase == TaskPhase.TASK_PHASE_FAILED) {
      cluster.ledger().causes.fails(jobId(), task, agent.id);
    }
    agent.report(
        new Report.Status(
            TaskStatusUpdate.newBuilder()
                .setJobId(jobId())
                .setAttempt(attempt())
                .setTask(task)
                .setPhase(phase)
                .setCheckpointId(checkpoint)
                .setReason(phase == TaskPhase.TASK_PHASE_FAILED ? "on purpose" : "")
                .setTrace(trace)
                .build()));
  }

  /** A sink has committed up to this checkpoint. */
  void report(int task, long checkpoint) {
    agent.report(
        new Report.Commit(
            SinkCommitted.newBuilder()
                .setJobId(jobId())
                .setAttempt(attempt())
                .setTask(task)
                .setCheckpointId(checkpoint)
                .build()));
  }

  void prepared(Position.Output output) {
    cluster.ledger().outputs().prepared(jobId(), attempt(), output);
  }

  void sinkRestores(int lane) {
    if (!deploy.getKeepLaterTransactions()) {
      cluster.ledger().outputs().restored(jobId(), attempt(), deploy.getRestoreCheckpoint(), lane);
    }
  }

  void commit(Position.Output output) {
    if (!agent.life().isOver()) {
      cluster.ledger().committed(jobId(), output);
    }
  }

  void send(SimChannel channel, ChannelBuffer buffer) {
    String to = deploy.getPlaces(channel.key().toTask()).getAgentId();
    if (!silenced && cluster.ailments().brokenMillis(agent.id, to) >= 0) {
      silenced = true;
      later(CONNECT_WITHIN, this::peerGone);
    }
    if (!silenced) {
      cluster.send(deploy, channel, buffer);
    }
  }

  void arrived(SimChannel from, ChannelBuffer buffer) {
    SimChain chain = chainOf.get(from.key().toTask());
    if (isPrepared() && chain != null) {
      chain.arrived(from, buffer);
    }
  }

  /** A task has read a record, and its user code takes so long for it. */
  void reads(int task, long micros) {
    readAt.put(task, world.micros());
    chainOf.get(task).spend(micros);
  }

  boolean stopsReading() {
    return stopsReading;
  }

  /** Its process was paused before, or it did not run. */
  long undisturbedSince() {
    return Math.max(runningSince, life.pausedUntil());
  }

  /** When one of its sinks has written last; 0: none has. */
  long lastOutput() {
    return readAt.entrySet().stream()
        .filter(task -> graph.isSink(task.getKey()))
        .mapToLong(Map.Entry::getValue)
        .max()
        .orElse(0);
  }

  /** A task that has read nothing since then, or -1. */
  int still(long sinceMicros) {
    return tasks.keySet().stream()
        .filter(task -> readAt.getOrDefault(task, 0L) <= sinceMicros)
        .findFirst()
        .orElse(-1);
  }

  /** A source has got there. */
  void read(int task, Position position) {
    cluster.ledger().cuts().read(jobId(), attempt(), task, position);
  }

  void snapshot(int task, long checkpoint, Position.State state) {
    if (cluster.ailments().has(agent.id, Ailments.Ailment.BAD_MACHINE)
        || agent.process().isExhausted()) {
      trace = "java.io.FileNotFoundException";
      later(0, this::breakDown);
      return;
    }
    Version version = Version.of(deploy);
    if (version == Version.FAILS_SOON && task == graph.tasks() - 1) {
      later(world.random.nextLong(80 * World.MILLI), this::breakDown);
    }
    if (version.isBad() && graph.isSink(task)) {
      if (version == Version.FAILS_AT_BARRIER) {
        later(0, this::breakDown);
      } else if (version == Version.DECLINES) {
        report(task, TaskPhase.TASK_PHASE_DECLINED, checkpoint);
      }
      return;
    }
    Ledger ledger = cluster.ledger();
    ledger.snapshotTaken(jobId(), attempt(), checkpoint, task);
    ledger
        .cuts()
        .taken(jobId(), checkpoint, graph.operator(task), graph.instance(task), state.position());
    byte[] bytes = state.encode();
    later(
        world.delay(100, 5 * World.MILLI),
        () ->
            cluster
                .ailments()
                .sync(
                    agent.id,
                    life,
                    synced -> keep(new SimDisk.Kept(deploy, task, checkpoint, bytes), synced)));
  }

  private void keep(SimDisk.Kept local, boolean synced) {
    if (synced) {
      report(local.task(), TaskPhase.TASK_PHASE_LOCAL, local.checkpoint());
      agent.uploads().taken(this, local);
    } else {
      report(local.task(), TaskPhase.TASK_PHASE_DECLINED, local.checkpoint());
    }
  }

  private void tell(Orders orders) {
    stopsReading |= orders.draining();
    stopsReading |=
        orders.triggers().stream().anyMatch(barrier -> barrier.halts() || barrier.last());
    chains.forEach(chain -> chain.tell(orders));
  }
}
