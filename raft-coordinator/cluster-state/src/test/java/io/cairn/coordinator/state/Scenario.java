package io.cairn.coordinator.state;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import java.util.List;

/** A cluster that a test drives event by event, in readable steps. Owned by the test's thread. */
public final class Scenario {
  /** Where every task of {@link #running} is placed. */
  public static final Placement PLACE = new Placement(new AgentId("a1"), new Incarnation(1));

  private ClusterState state = ClusterState.empty();
  private long wallMillis = 1_000_000;
  private Outcome last = Outcome.Accepted.WITHOUT_ID;

  /** A cluster of the newest format level, with agents a1 (incarnation 1) and a2 (2). */
  public static Scenario bootstrapped() {
    return bootstrapped(FormatLevel.NEWEST);
  }

  /** The same at another format level. */
  public static Scenario bootstrapped(int level) {
    return new Scenario()
        .then(new MemberEvent.Bootstrap("cluster-x"))
        .then(new MemberEvent.FormatRaised(level))
        .then(Samples.register("a1", "n1", 40))
        .then(Samples.register("a2", "n2", 40));
  }

  /** Besides, job 1 of the specification is submitted. */
  public static Scenario submitted(JobSpec spec) {
    return submitted(FormatLevel.NEWEST, spec);
  }

  /** The same at another format level. */
  public static Scenario submitted(int level, JobSpec spec) {
    return bootstrapped(level).then(new JobEvent.SubmitJob("submit-1", spec));
  }

  /** Besides, its first attempt is DEPLOYING on a1. */
  public static Scenario deploying(JobSpec spec) {
    return submitted(spec).started();
  }

  /** Besides, every task runs. */
  public static Scenario running(JobSpec spec) {
    return running(FormatLevel.NEWEST, spec);
  }

  /** The same at another format level. */
  public static Scenario running(int level, JobSpec spec) {
    return submitted(level, spec).started().allRunning(1);
  }

  private Scenario started() {
    return then(Samples.start(1, 0, 0, job().spec().graph().taskCount(), PLACE));
  }

  /** Every task of job 1 reports RUNNING. */
  public Scenario allRunning(long attempt) {
    for (int task = 0; task < job().spec().graph().taskCount(); task++) {
      then(Samples.status(1, attempt, task, TaskPhase.RUNNING, 0));
    }
    return this;
  }

  /** Every task of job 1 acknowledges, with a segment of its own. */
  public Scenario allAcked(long attempt, long checkpoint) {
    for (int task = 0; task < job().spec().graph().taskCount(); task++) {
      then(
          Samples.ack(
              1,
              attempt,
              task,
              checkpoint,
              List.of(Samples.segment(checkpoint, attempt, "a1-" + task))));
    }
    return this;
  }

  /** A whole checkpoint of job 1 from its request to COMPLETED. */
  public Scenario completed(long attempt, long checkpoint) {
    return then(Samples.request(1, CheckpointKind.PERIODIC, ""))
        .allAcked(attempt, checkpoint)
        .then(Samples.durable(1, checkpoint));
  }

  /** Every sink of job 1 confirms its commit of the newest checkpoint. */
  public Scenario allCommitted() {
    JobState job = job();
    for (int task : job.spec().graph().sinks()) {
      then(Samples.committed(1, job.attemptNumber().value(), task, job.newestCompleted().value()));
    }
    return this;
  }

  /** Every source of job 1 reports its end. */
  public Scenario sourcesEnd(long attempt) {
    for (int task : job().spec().graph().sources()) {
      then(Samples.status(1, attempt, task, TaskPhase.END_OF_INPUT, 0));
    }
    return this;
  }

  /** Applies one event. */
  public Scenario then(Event event) {
    if (event instanceof MemberEvent.FormatRaised raised && state.hasLevel(raised.level() + 1)) {
      throw new IllegalStateException("begin the scenario at format level " + raised.level());
    }
    Step step = StateMachine.apply(state, new Batch(1, wallMillis, List.of(event)));
    state = step.next();
    last = step.outcomes().get(0);
    return this;
  }

  /** What follows happens at this time by the clock on the wall. */
  public Scenario at(long millis) {
    wallMillis = millis;
    return this;
  }

  /** Lets time pass. */
  public Scenario passing(long millis) {
    state = StateMachine.apply(state, new Batch(millis, wallMillis, List.of())).next();
    return this;
  }

  /** The state now. */
  public ClusterState state() {
    return state;
  }

  /** What became of the last event. */
  public Outcome last() {
    return last;
  }

  /** Job 1. */
  public JobState job() {
    JobState job = state.job(new JobId(1));
    if (job == null) {
      throw new IllegalStateException("no job yet");
    }
    return job;
  }

  /** A checkpoint of job 1. */
  public CheckpointState checkpoint(long id) {
    CheckpointState checkpoint = job().checkpoint(new CheckpointId(id));
    if (checkpoint == null) {
      throw new IllegalStateException("no checkpoint " + id);
    }
    return checkpoint;
  }
}
