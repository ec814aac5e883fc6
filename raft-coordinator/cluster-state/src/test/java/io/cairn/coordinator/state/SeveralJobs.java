package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.ClusterLimits;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster with several jobs, which a test drives by their names. Each step consists of the events
 * that a leader and its agents would cause. Only the test's thread may use it.
 */
public final class SeveralJobs {
  private final List<Event> applied = new ArrayList<>();
  private ClusterState state = ClusterState.empty();
  private Outcome last = Outcome.Accepted.WITHOUT_ID;
  private int requests;

  /** Returns a cluster at this format level, whose agents a1, a2, ... have so many slots. */
  public static SeveralJobs atLevel(int level, int... slots) {
    SeveralJobs cluster = new SeveralJobs();
    cluster.then(new MemberEvent.Bootstrap("cluster-x")).then(new MemberEvent.FormatRaised(level));
    for (int i = 0; i < slots.length; i++) {
      cluster.join("a" + (i + 1), slots[i]);
    }
    return cluster;
  }

  /** Works like {@link #atLevel} with the newest level. */
  public static SeveralJobs withAgents(int... slots) {
    return atLevel(FormatLevel.NEWEST, slots);
  }

  /** Returns a cluster whose state has every field that format level 13 has added for jobs. */
  public static SeveralJobs withAllOfLevel13() {
    SeveralJobs cluster = atLevel(13, 4, 2);
    cluster.then(new MemberEvent.LimitsChanged(new ClusterLimits(5, 7, 9, 11)));
    cluster.run(Samples.pipeline("forgotten", 1), "a2").checkpoint("forgotten").cancel("forgotten");
    cluster.run(Samples.pipeline("saved", 1), "a2").set("saved", Setting.SCALING_SPARE_AGENTS, 1);
    cluster.savepoint("saved", "nightly").cancel("saved");
    cluster.run(Samples.pipeline("displaced", 1), "a2").failByStore("displaced");
    cluster.run("displaced", "a2").lose("a2");
    RestoreWish older = RestoreWish.continuing(List.of()).withOlder(true);
    cluster.submit(Samples.pipeline("saved", 1), older).start("saved", "a1");
    cluster.upgrade("saved", Samples.withJar(Samples.pipeline("saved", 1), '2'));
    cluster.restore(Samples.pipeline("restored", 3), elsewhere(17, 9), true).rescale("restored", 2);
    cluster.submit(Samples.pipeline("sixth", 4));
    return cluster;
  }

  /** Returns a checkpoint of job 9 of another cluster. */
  public static ForeignCheckpoint elsewhere(long checkpoint, int tasks) {
    return files("cluster-old", new JobId(9), checkpoint, tasks);
  }

  /** Returns a checkpoint as a restore reads it from a store. */
  public static ForeignCheckpoint files(String cluster, JobId job, long checkpoint, int tasks) {
    return new ForeignCheckpoint(
        "hdfs://nn:8020/cairn",
        "jobs/" + job.value(),
        cluster,
        job,
        new CheckpointId(checkpoint),
        new Attempt(1),
        new CounterFloors(job.value(), 0),
        Collections.nCopies(tasks, Samples.handle(List.of(Samples.segment(checkpoint, 1, "x-0")))));
  }

  @CanIgnoreReturnValue
  public SeveralJobs then(Event event) {
    applied.add(event);
    Step step = StateMachine.apply(state, new Batch(1, 1_000_000, List.of(event)));
    state = step.next();
    last = step.outcomes().get(0);
    return this;
  }

  @CanIgnoreReturnValue
  public SeveralJobs passing(long millis) {
    state = StateMachine.apply(state, new Batch(millis, 1_000_000, List.of())).next();
    return this;
  }

  /** Registers a new process of an agent. */
  @CanIgnoreReturnValue
  public SeveralJobs join(String agent, int slots) {
    return then(Samples.register(agent, request(), slots));
  }

  @CanIgnoreReturnValue
  public SeveralJobs lose(String agent) {
    Placement place = place(agent);
    return then(
        new AgentEvent.AgentLost(place.agent(), place.incarnation(), SalvageWait.OFFERED, false));
  }

  @CanIgnoreReturnValue
  public SeveralJobs drain(String agent) {
    return then(new AgentEvent.AgentDraining(request(), new AgentId(agent), true, "ada", 0));
  }

  /** Submits a job that continues its name. */
  @CanIgnoreReturnValue
  public SeveralJobs submit(JobSpec spec) {
    return submit(spec, RestoreWish.continuing(List.of()));
  }

  @CanIgnoreReturnValue
  public SeveralJobs submit(JobSpec spec, @Nullable RestoreWish wish) {
    return then(new JobEvent.SubmitJob(request(), spec, wish));
  }

  @CanIgnoreReturnValue
  public SeveralJobs restore(JobSpec spec, ForeignCheckpoint from, boolean mismatchAccepted) {
    return then(new JobEvent.RestoreJob(request(), spec, from, mismatchAccepted));
  }

  /** Proposes an attempt in which instance i of each operator runs on the i-th of the agents. */
  @CanIgnoreReturnValue
  public SeveralJobs start(String name, String... agents) {
    JobState job = job(name);
    List<Placement> places = new ArrayList<>();
    for (OperatorNode operator : job.spec().graph().operators()) {
      for (int instance = 0; instance < operator.parallelism(); instance++) {
        places.add(place(agents[instance % agents.length]));
      }
    }
    return then(
        new JobEvent.StartAttempt(job.id(), job.attemptNumber(), job.newestCompleted(), places));
  }

  /** Submits a job, and lets it run on these agents. */
  @CanIgnoreReturnValue
  public SeveralJobs run(JobSpec spec, String... agents) {
    return submit(spec).accepted().run(spec.name(), agents);
  }

  /** Starts a job's next attempt, and lets all its tasks run. */
  @CanIgnoreReturnValue
  public SeveralJobs run(String name, String... agents) {
    start(name, agents).accepted();
    return eachTask(name, task -> report(name, task, TaskPhase.RUNNING, 0));
  }

  /** Lets the first task of a job fail. */
  @CanIgnoreReturnValue
  public SeveralJobs fail(String name) {
    return then(report(name, 0, TaskPhase.FAILED, 0));
  }

  /** Lets the first task of a job fail because a store is out. */
  @CanIgnoreReturnValue
  public SeveralJobs failByStore(String name) {
    return then(
        ((JobEvent.TaskStatusUpdate) report(name, 0, TaskPhase.FAILED, 0)).withCause(true, false));
  }

  /** Returns a report of a task of the job's newest attempt. */
  public Event report(String name, int task, TaskPhase phase, long checkpoint) {
    JobState job = job(name);
    return Samples.status(job.id().value(), job.attemptNumber().value(), task, phase, checkpoint);
  }

  @CanIgnoreReturnValue
  public SeveralJobs checkpoint(String name) {
    return begin(name, CheckpointKind.PERIODIC).complete(name);
  }

  @CanIgnoreReturnValue
  public SeveralJobs begin(String name, CheckpointKind kind) {
    return then(Samples.request(job(name).id().value(), kind, "")).accepted();
  }

  /** Completes the job's newest checkpoint. */
  @CanIgnoreReturnValue
  public SeveralJobs complete(String name) {
    JobState job = job(name);
    long id = job.id().value();
    long checkpoint = job.lastCheckpoint().value();
    eachTask(name, task -> Samples.inlineAck(id, job.attemptNumber().value(), task, checkpoint));
    then(Samples.durable(id, checkpoint)).accepted();
    CheckpointState cut = job(name).completedCut();
    // The attempt of a drain or a rescale ends when its sinks have committed.
    if (cut != null && cut.kind() != CheckpointKind.UPGRADE) {
      for (int sink : job.spec().graph().sinks()) {
        then(Samples.committed(id, cut.attempt().value(), sink, checkpoint)).accepted();
      }
    }
    return this;
  }

  @CanIgnoreReturnValue
  public SeveralJobs savepoint(String name, String savepoint) {
    return then(Samples.savepoint(job(name).id().value(), savepoint, request()))
        .accepted()
        .complete(name);
  }

  @CanIgnoreReturnValue
  public SeveralJobs askToStop(String name, String savepoint) {
    return then(
        new JobEvent.StopJob(request(), job(name).id(), StopMode.SAVEPOINT, savepoint, "ada"));
  }

  /** Stops a job with a savepoint, until it is FINISHED. */
  @CanIgnoreReturnValue
  public SeveralJobs stop(String name, String savepoint) {
    askToStop(name, savepoint).begin(name, CheckpointKind.FINAL_SAVEPOINT).complete(name);
    JobState job = job(name);
    long checkpoint = job.newestCompleted().value();
    return eachTask(
        name,
        task -> Samples.committed(job.id().value(), job.attemptNumber().value(), task, checkpoint));
  }

  @CanIgnoreReturnValue
  public SeveralJobs delete(JobId job, String savepoint) {
    return then(new CheckpointEvent.SavepointDeleted(request(), job, savepoint, "ada")).accepted();
  }

  @CanIgnoreReturnValue
  public SeveralJobs cancel(String name) {
    return then(new JobEvent.StopJob(request(), job(name).id(), StopMode.CANCEL)).accepted();
  }

  @CanIgnoreReturnValue
  public SeveralJobs rescale(String name, int parallelism) {
    return then(
        new JobEvent.RescaleJob(request(), job(name).id(), parallelism, new TreeMap<>(), "ada"));
  }

  @CanIgnoreReturnValue
  public SeveralJobs upgrade(String name, JobSpec to) {
    return then(Samples.upgrade(job(name).id().value(), request(), to));
  }

  /** Takes the cut of a job's upgrade, and lets the sinks commit it. */
  @CanIgnoreReturnValue
  public SeveralJobs cutForUpgrade(String name) {
    begin(name, CheckpointKind.UPGRADE).complete(name);
    JobState job = job(name);
    long checkpoint = job.newestCompleted().value();
    return eachTask(
        name,
        task -> Samples.committed(job.id().value(), job.attemptNumber().value(), task, checkpoint));
  }

  @CanIgnoreReturnValue
  public SeveralJobs set(String name, Setting setting, long value) {
    return then(Samples.settings(job(name).id().value(), request(), setting, value)).accepted();
  }

  @CanIgnoreReturnValue
  public SeveralJobs eachTask(String name, IntFunction<Event> event) {
    int tasks = job(name).spec().graph().taskCount();
    IntStream.range(0, tasks).mapToObj(event).toList().forEach(this::then);
    return this;
  }

  /** Fails unless the last event was accepted. */
  @CanIgnoreReturnValue
  public SeveralJobs accepted() {
    assertTrue(last.isAccepted(), last::toString);
    return this;
  }

  /** Fails unless the last event was rejected with a reason that contains all of these texts. */
  @CanIgnoreReturnValue
  public SeveralJobs refused(String... texts) {
    assertTrue(last instanceof Outcome.Rejected, last::toString);
    for (String text : texts) {
      assertTrue(last.reason().contains(text), last::toString);
    }
    return this;
  }

  public ClusterState state() {
    return state;
  }

  /** Returns all events so far. */
  public List<Event> applied() {
    return List.copyOf(applied);
  }

  /** Returns the last job with this name. */
  public JobState job(String name) {
    return Objects.requireNonNull(state.jobNamed(name), name);
  }

  /** Returns the parallelism of a job's first operator. */
  public int parallelism(String name) {
    return job(name).spec().graph().parallelism().get(0);
  }

  private Placement place(String agent) {
    AgentId id = new AgentId(agent);
    return new Placement(id, Objects.requireNonNull(state.agent(id)).incarnation());
  }

  private String request() {
    return "request-" + ++requests;
  }
}
