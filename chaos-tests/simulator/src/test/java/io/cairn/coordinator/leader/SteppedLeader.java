package io.cairn.coordinator.leader;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.agents.AgentSigns;
import io.cairn.coordinator.leader.agents.KeptSnapshots;
import io.cairn.coordinator.leader.agents.UnfencedAttempt;
import io.cairn.coordinator.leader.loop.Reconciler;
import io.cairn.coordinator.leader.placement.Preparer;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.Diagnosis;
import io.cairn.coordinator.leader.plan.LeaderMemory;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Preparations;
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
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.protocol.FormatLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A coordinator with the real state machine and the leader's real decisions, but without a log. */
public final class SteppedLeader implements ReplicatedState {
  public static final AgentId AGENT = new AgentId("a1");
  public static final Term TERM = new Term(1);

  private static final long WALL_ORIGIN_MILLIS = 1_700_000_000_000L;
  private static final long LEASE_MILLIS = 3_000;

  private final LiveProgress live;
  private final Preparer preparer;
  private ClusterState state = ClusterState.empty();
  private long index;
  private List<UnfencedAttempt> unfenced = List.of();

  public SteppedLeader(LiveProgress live) {
    this.live = live;
    this.preparer = new Preparer(live.copies());
    apply(List.of(new MemberEvent.Bootstrap("cluster-1"), new MemberEvent.LeaderStarted(1, "c1")));
    apply(List.of(new MemberEvent.FormatRaised(FormatLevel.NEWEST)));
    apply(
        List.of(
            new AgentEvent.RegisterAgent(
                AGENT, "nonce", "127.0.0.1", 1, 64, SalvageWait.NONE, "", "")));
  }

  /** Sets the attempts of which the agent reports that they can still write without fencing. */
  public void setUnfenced(List<UnfencedAttempt> attempts) {
    unfenced = attempts;
  }

  /** Lets time pass, and does what the leader then decides. No file is written or deleted. */
  public void step(long millis) {
    apply(millis, List.of());
    Map<JobId, Long> fetched = new HashMap<>();
    for (JobState job : state.jobs().values()) {
      if (job.versions().upgrade() != null) {
        fetched.put(job.id(), job.versions().upgrade().id());
      }
    }
    var heartbeat =
        new AgentLiveness.Reported(
            0, false, KeptSnapshots.NONE, Map.of(), fetched, AgentSigns.NONE);
    LeaderView view =
        new LeaderView(
            state,
            0,
            state.elapsedMillis(),
            Map.of(AGENT, new LeaderView.Seen(true, 0, heartbeat, unfenced)),
            Set.of(),
            List.of(),
            LEASE_MILLIS,
            0,
            false,
            live,
            Preparations.NONE,
            Diagnosis.NONE);
    for (Action action :
        Reconciler.plan(view.with(preparer.update(view)), LeaderMemory.EMPTY).actions()) {
      if (action instanceof Action.Propose propose) {
        apply(List.of(propose.event()));
      } else if (action instanceof Action.WritePending pending) {
        apply(
            List.of(
                new CheckpointEvent.MetadataDurable(pending.job(), pending.checkpoint(), 100, 1)));
      } else if (action instanceof Action.Delete delete) {
        apply(
            List.of(
                new CheckpointEvent.FilesDeleted(
                    delete.job(), delete.segments(), delete.checkpoints())));
      }
    }
  }

  public List<Outcome> apply(List<Event> events) {
    return apply(0, events);
  }

  private List<Outcome> apply(long millis, List<Event> events) {
    Step step =
        StateMachine.apply(
            state, new Batch(millis, WALL_ORIGIN_MILLIS + state.elapsedMillis() + millis, events));
    state = step.next();
    index++;
    return step.outcomes();
  }

  @Override
  public ClusterState state() {
    return state;
  }

  @Override
  public long appliedIndex() {
    return index;
  }

  @Override
  public Leadership leadership() {
    return new Leadership(Optional.of(TERM), Optional.of("c1"), TERM.value());
  }

  @Override
  public CompletableFuture<List<Outcome>> propose(Term term, List<Event> events) {
    return CompletableFuture.completedFuture(apply(events));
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
