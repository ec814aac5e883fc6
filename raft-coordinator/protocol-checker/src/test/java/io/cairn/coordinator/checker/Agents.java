package io.cairn.coordinator.checker;

import static io.cairn.coordinator.checker.Move.Kind.FAULT;
import static io.cairn.coordinator.checker.Move.Kind.PROGRESS;
import static io.cairn.coordinator.invariants.Violation.unless;

import io.cairn.agent.uploads.JobUploads;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.coordinator.checker.Scope.Feature;
import io.cairn.coordinator.protocol.Acknowledge;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Command;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.Taking;
import io.cairn.coordinator.protocol.TaskAttempts;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.storage.snapshot.AppendRule;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The moves of an agent that hosts all tasks, and the invariants about it. The shipped {@link
 * JobUploads} and {@link AppendRule} make its decisions. The agent may lag behind the log for any
 * time, and may miss any view.
 */
final class Agents {
  private Agents() {}

  static void addMoves(Scope scope, World world, List<Move> moves) {
    if (!scope.has(Feature.AGENT)) {
      return;
    }
    moves.add(Move.of(PROGRESS, () -> view(world), "the agent gets the present view"));
    for (SnapshotId id : world.agent().writing().keySet()) {
      moves.add(Move.of(PROGRESS, () -> written(world, id), "the upload of %s ends", id));
      moves.add(Move.of(FAULT, () -> fails(world, id), "the upload of %s fails", id));
    }
    for (Fact.Acked ack : world.all(Fact.Acked.class)) {
      moves.add(Move.of(PROGRESS, () -> arrives(world, ack), "the ack of %s arrives", ack.id()));
    }
    if (scope.has(Feature.AGENT_RESTART)
        && world.isRunning()
        && !world.has(new Fact.AgentRestarted())) {
      moves.add(Move.of(FAULT, () -> restart(world), "the agent's process is replaced"));
    }
  }

  /** One input of the machine. It carries out the actions on a copy of the agent. */
  private static final class Step implements JobUploads.Actions<SnapshotHandle> {
    final Agent agent;
    final Set<SnapshotId> cancelled = new HashSet<>();
    private World world;

    Step(World world, Agent.@Nullable OpenSegment open) {
      this.world = world;
      this.agent = world.agent().copy(open);
    }

    Step(World world) {
      this(world, world.agent().open());
    }

    @Override
    public void upload(SnapshotId id, RunningCheckpoint running, @Nullable SnapshotHandle base) {
      unless(
          Optional.empty().equals(agent.disk().get(id)),
          "agent: %s is uploaded, and is not on the disk, or is in the store",
          id);
      unless(!agent.writing().containsKey(id), "agent: %s is uploaded twice", id);
      CheckpointState named = world.state().get(new CheckpointId(running.getBaseCheckpoint()));
      SnapshotHandle expected = named == null ? null : named.tasks().handles().get(id.task());
      unless(
          Objects.equals(base, expected),
          "agent: %s builds on %s, and its base has %s",
          id,
          base == null ? "nothing" : base.segments(),
          expected == null ? "nothing" : expected.segments());
      agent.writing().put(id, Optional.ofNullable(base));
    }

    @Override
    public void acknowledge(SnapshotId id, SnapshotHandle stored) {
      unless(
          agent.disk().getOrDefault(id, Optional.empty()).equals(Optional.of(stored)),
          "agent: the ack of %s names something else than its upload",
          id);
      world = world.plus(new Fact.Acked(id, stored));
    }

    @Override
    public void cancel(SnapshotId id) {
      unless(!isAwaited(world, id), "agent: %s is cancelled, and its checkpoint waits for it", id);
      cancelled.add(id);
    }

    World done() {
      for (SnapshotId id : List.copyOf(agent.disk().keySet())) {
        if (!agent.machine().keeps(id)) {
          unless(
              !isAwaited(world, id) && id.checkpointId() != world.state().newestCompleted().value(),
              "agent: %s is deleted, and still needed",
              id);
          agent.disk().remove(id);
        }
      }
      return world.with(agent);
    }
  }

  private static boolean isAwaited(World world, SnapshotId id) {
    CheckpointState open = world.state().get(new CheckpointId(id.checkpointId()));
    return open != null && open.status().wantsAcks() && !open.isAcked(id.task());
  }

  /** Hands a task's snapshot to the agent, if the scope has one. */
  static World taken(World world, Fact.Snapshot snapshot) {
    if (!world.scope().has(Feature.AGENT)) {
      return world;
    }
    Step step = new Step(world);
    step.agent.disk().put(idOf(snapshot), Optional.empty());
    step.agent.machine().taken(idOf(snapshot), step);
    // The leader does not repeat a view, so the upload must not wait for another one.
    JobView view = step.agent.machine().view();
    boolean wanted =
        view != null
            && view.getRunningList().stream()
                .anyMatch(one -> one.getCheckpointId() == snapshot.of().id().value());
    unless(
        !wanted || step.agent.writing().containsKey(idOf(snapshot)),
        "agent: the upload of %s does not begin",
        idOf(snapshot));
    return step.done();
  }

  private static SnapshotId idOf(Fact.Snapshot snapshot) {
    return new SnapshotId(1, snapshot.of().attempt(), snapshot.of().id().value(), snapshot.task());
  }

  /** Tells the agent what its tasks have restored, if the scope has one. */
  static World restored(World world) {
    CheckpointState point = world.state().get(world.state().newestCompleted());
    if (!world.scope().has(Feature.AGENT) || point == null) {
      return world;
    }
    Step step = new Step(world);
    for (int task = 0; task < point.taskCount(); task++) {
      step.agent.machine().restored(point.id().value(), task, point.tasks().handles().get(task));
    }
    return step.done();
  }

  private static World view(World world) {
    JobCheckpoints state = world.state();
    List<CheckpointState> open = state.unfinished();
    JobView.Builder view =
        JobView.newBuilder()
            .setJobId(1)
            .setAttempt(world.attempt())
            .setSettledCheckpoint(
                open.isEmpty() ? state.lastId().value() : open.get(0).id().value() - 1)
            .setCompletedCheckpoint(state.newestCompleted().value());
    for (CheckpointState one : open) {
      view.addRunning(
          RunningCheckpoint.newBuilder()
              .setCheckpointId(one.id().value())
              .setBaseCheckpoint(one.base().value())
              .setAcksWanted(one.status().wantsAcks()));
    }
    Step step = new Step(world);
    step.agent.machine().view(view.build(), step);
    for (SnapshotId id : world.agent().writing().keySet()) {
      unless(
          world.agent().machine().isUploading(id)
              == (step.agent.machine().isUploading(id) || step.cancelled.contains(id)),
          "agent: the upload of %s is dropped, and not stopped",
          id);
    }
    World next = step.done();
    if (open.isEmpty()) {
      checkNothingIsLeft(next);
    }
    return next;
  }

  private static void checkNothingIsLeft(World world) {
    Agent agent = world.agent();
    for (SnapshotId id : agent.disk().keySet()) {
      unless(
          id.checkpointId() == world.state().newestCompleted().value(),
          "agent: %s stays on the disk after its checkpoint has ended",
          id);
    }
    for (SnapshotId id : agent.writing().keySet()) {
      unless(!agent.machine().isUploading(id), "agent: the upload of %s is not cancelled", id);
    }
  }

  /** The source's snapshot reuses the file of its base. With appends, all share a segment. */
  private static World written(World world, SnapshotId id) {
    Fact.Snapshot snapshot =
        world.all(Fact.Snapshot.class).stream()
            .filter(one -> idOf(one).equals(id))
            .findAny()
            .orElseThrow();
    Optional<SnapshotHandle> base = world.agent().writing().getOrDefault(id, Optional.empty());
    SegmentPath reused = id.task() == 0 ? base.flatMap(SnapshotHandle::segment).orElse(null) : null;
    SnapshotHandle handle = Store.handle(snapshot, reused, false);
    Agent.OpenSegment open = world.agent().open();
    if (world.scope().has(Feature.APPENDS)) {
      List<String> ofBase =
          base.stream().flatMap(one -> one.segments().stream()).map(SegmentPath::value).toList();
      if (open != null
          && open.attempt() == id.attempt()
          && AppendRule.allows(open.path().value(), open.checkpoint(), id.checkpointId(), ofBase)) {
        handle = Store.handle(snapshot, open.path(), true);
      }
      open = new Agent.OpenSegment(handle.segment().orElseThrow(), id.attempt(), id.checkpointId());
    }
    Step step = new Step(world, open);
    step.agent.writing().remove(id);
    step.agent.disk().replace(id, Optional.of(handle));
    step.agent.machine().uploaded(id, handle, step);
    return step.done();
  }

  private static World fails(World world, SnapshotId id) {
    Step step = new Step(world);
    step.agent.writing().remove(id);
    boolean declines = step.agent.machine().failed(id);
    unless(
        declines == world.agent().machine().isUploading(id),
        "agent: the failure of %s is %s",
        id,
        declines ? "reported after its end" : "not reported");
    CheckpointId checkpoint = new CheckpointId(id.checkpointId());
    Attempt sender = new Attempt(id.attempt());
    return declines
        ? step.done()
            .apply(
                new Taking.Decline(
                    checkpoint, sender, id.task(), Leaders.CAUSE, TaskAttempts.WHOLE))
        : step.done();
  }

  private static World arrives(World world, Fact.Acked ack) {
    SnapshotId id = ack.id();
    Command command =
        new Acknowledge(
            new CheckpointId(id.checkpointId()),
            new Attempt(id.attempt()),
            List.of(new Ack(id.task(), ack.handle(), SnapshotStats.NONE)),
            TaskAttempts.WHOLE);
    World next = Tasks.send(world, (int) id.attempt(), command);
    unless(
        !isAwaited(next, id),
        "agent: the ack of %s is refused, because it names %s",
        id,
        ack.handle().segments());
    return next;
  }

  /**
   * The acks that are under way are lost. The checkpoint is salvaged if all snapshots are local.
   */
  private static World restart(World world) {
    Agent agent = new Agent(new JobUploads<>(), world.agent().disk(), Map.of(), null);
    World next = world.with(agent).plus(new Fact.AgentRestarted());
    for (Fact.Acked lost : world.all(Fact.Acked.class)) {
      next = next.minus(lost);
    }
    for (Map.Entry<SnapshotId, Optional<SnapshotHandle>> local : agent.disk().entrySet()) {
      SnapshotId id = local.getKey();
      agent.machine().inherited(id, local.getValue().orElse(null));
      next =
          next.apply(
              new Taking.Report(
                  new CheckpointId(id.checkpointId()),
                  new Attempt(id.attempt()),
                  id.task(),
                  true,
                  0,
                  TaskAttempts.WHOLE));
    }
    return Restarts.fail(next);
  }
}
