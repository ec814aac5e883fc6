package io.cairn.chaos.hdfs;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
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
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.storage.snapshot.StoredSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** One job of two tasks in the shipped state machine, with this process as its only log. */
final class LoggedJob implements ReplicatedState {
  static final JobId JOB = new JobId(1);
  static final String ROOT = "jobs/1";
  static final int TASKS = 2;
  private static final long TIMEOUT_MILLIS = 60_000;

  private volatile ClusterState state = ClusterState.empty();

  LoggedJob() {
    AgentId agent = new AgentId("a1");
    apply(new MemberEvent.Bootstrap("cluster-1"));
    apply(
        new AgentEvent.RegisterAgent(
            agent, "nonce", "localhost", 1000, TASKS, SalvageWait.NONE, "", ""));
    apply(new JobEvent.SubmitJob("r1", spec()));
    Incarnation incarnation = state.agents().values().iterator().next().incarnation();
    Placement place = new Placement(agent, incarnation);
    apply(new JobEvent.StartAttempt(JOB, Attempt.NONE, CheckpointId.NONE, List.of(place, place)));
    for (int task = 0; task < TASKS; task++) {
      apply(
          new JobEvent.TaskStatusUpdate(
              JOB, job().attemptNumber(), task, TaskPhase.RUNNING, CheckpointId.NONE, ""));
    }
  }

  private static JobSpec spec() {
    return new JobSpec(
        "job",
        new JobGraph(
            List.of(
                OperatorNode.of("in", OperatorNode.Kind.SOURCE, 1),
                OperatorNode.of("out", OperatorNode.Kind.SINK, 1)),
            List.of(new Edge("in", "out", Edge.Partitioning.HASH)),
            128),
        "0".repeat(64),
        "io.cairn.test.Job",
        new TreeMap<>(),
        new JobSettings(1_000, TIMEOUT_MILLIS, 0, 1, 3, 1_000));
  }

  JobState job() {
    return state.job(JOB);
  }

  long attempt() {
    return job().attemptNumber().value();
  }

  /** Requests a checkpoint. */
  CheckpointId request() {
    accepted(new CheckpointEvent.CheckpointRequest(JOB, CheckpointKind.PERIODIC, ""));
    return job().lastCheckpoint();
  }

  void acknowledge(CheckpointId id, int task, StoredSnapshot stored) {
    accepted(
        new CheckpointEvent.CheckpointComplete(
            JOB, job().attemptNumber(), task, id, handle(stored), SnapshotStats.NONE));
  }

  void complete(CheckpointId id, MetadataStamp stamp) {
    accepted(new CheckpointEvent.MetadataDurable(JOB, id, stamp.length(), stamp.crc32c()));
  }

  /** Its time is up: by then it lacks acks, or its metadata. */
  void abort(CheckpointId id, String detail) {
    state = StateMachine.apply(state, new Batch(TIMEOUT_MILLIS, 0, List.of())).next();
    boolean committing = job().checkpoint(id).status() == CheckpointStatus.COMMITTING;
    AbortReason reason = committing ? AbortReason.METADATA_FAILED : AbortReason.TIMEOUT;
    accepted(new CheckpointEvent.AbortCheckpoint(JOB, id, reason, detail, AbortCause.NO_TASK));
  }

  void deleted(List<SegmentPath> segments, List<CheckpointId> checkpoints) {
    accepted(new CheckpointEvent.FilesDeleted(JOB, segments, checkpoints));
  }

  private void accepted(Event event) {
    Outcome outcome = apply(event);
    if (!(outcome instanceof Outcome.Accepted)) {
      throw new AssertionError(event + ": " + outcome);
    }
  }

  private Outcome apply(Event event) {
    Step step = StateMachine.apply(state, new Batch(0, 0, List.of(event)));
    state = step.next();
    return step.outcomes().get(0);
  }

  private static SnapshotHandle handle(StoredSnapshot stored) {
    return new SnapshotHandle(
        Optional.of(new SegmentPath(stored.segment())),
        stored.indexOffset(),
        stored.indexLength(),
        stored.indexCrc32c(),
        stored.segments().stream().map(SegmentPath::new).toList(),
        stored.stateBytes(),
        io.cairn.coordinator.protocol.value.InlineBytes.EMPTY);
  }

  @Override
  public ClusterState state() {
    return state;
  }

  @Override
  public long appliedIndex() {
    return 1;
  }

  @Override
  public Leadership leadership() {
    return new Leadership(Optional.of(new Term(1)), Optional.of("c1"), 1);
  }

  @Override
  public CompletableFuture<List<Outcome>> propose(Term term, List<Event> events) {
    return CompletableFuture.failedFuture(new UnsupportedOperationException("not proposed to"));
  }

  @Override
  public CompletableFuture<ClusterState> readLinearizable() {
    return CompletableFuture.completedFuture(state);
  }

  @Override
  public boolean transferLeadership() {
    return false;
  }

  @Override
  public void subscribe(AppliedListener listener) {}

  @Override
  public void subscribe(LeadershipListener listener) {}

  @Override
  public void close() {}
}
