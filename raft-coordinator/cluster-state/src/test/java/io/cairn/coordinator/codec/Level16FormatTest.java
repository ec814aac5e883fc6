package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.failure.JobCause;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.CheckpointTimings;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Operation;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.UnfencedJobs;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The golden log of what format level 16 has added. */
class Level16FormatTest {
  private static final String GOLDEN = "log-level-16.txt";
  private static final JobId JOB = new JobId(1);
  private static final JobId TIMED = new JobId(2);
  private static final JobId FREQUENT = new JobId(3);
  private static final AgentId AGENT = new AgentId("a1");
  private static final UnfencedJobs UNFENCED = new UnfencedJobs(List.of("job"), 30_000);

  /** Returns events that write every new field. */
  static List<Event> events() {
    JobSpec spec = Samples.pipeline("job", 1);
    int tasks = spec.graph().taskCount();
    List<Event> events = new ArrayList<>();
    events.add(new MemberEvent.Bootstrap("cluster-1"));
    events.add(new MemberEvent.FormatRaised(16));
    events.add(Samples.register("a1", "n1", 16));
    events.add(new JobEvent.SubmitJob("job", spec, RestoreWish.continuing(List.of())));
    events.add(Samples.start(1, 0, 0, tasks, new Placement(AGENT, new Incarnation(1))));
    List<Ack> acks = new ArrayList<>();
    for (int task = 0; task < tasks; task++) {
      events.add(Samples.status(1, 1, task, TaskPhase.RUNNING, 0));
      acks.add(
          new Ack(
              task,
              Samples.handle(List.of(Samples.segment(1, 1, "a1-0"))),
              SnapshotStats.LACKING_FILE));
    }
    events.add(new AgentEvent.UnfencedSinksSeen(AGENT, new Incarnation(1), UNFENCED));
    events.add(Samples.savepoint(1, "s", "r"));
    events.add(new CheckpointEvent.AckRun(JOB, new Attempt(1), new CheckpointId(1), acks));
    events.add(new CheckpointEvent.MetadataDurable(JOB, new CheckpointId(1), 100, 1, true, 3));
    events.addAll(timedCheckpoint(spec));
    events.addAll(outcomes());
    events.addAll(frequentCheckpoints(spec));
    events.add(Samples.status(1, 1, 0, TaskPhase.FAILED, 0));
    var run = new CheckpointEvent.AckRun(JOB, new Attempt(1), new CheckpointId(1), acks);
    events.add(
        new OldLogEvent.CheckpointsAdopted(
            JOB,
            List.of(
                new OldLogEvent.AdoptedCheckpoint(
                    spec,
                    run,
                    CheckpointKind.SAVEPOINT,
                    "s",
                    7,
                    new CounterFloors(1, 1),
                    new MetadataStamp(100, 1),
                    true))));
    return events;
  }

  /** The second job's savepoint fails at its upload, the job restarts, and the leader changes. */
  private static List<Event> outcomes() {
    int tasks = Samples.pipeline("timed", 2).graph().taskCount();
    return List.of(
        Samples.savepoint(2, "refused", "r2"),
        ((JobEvent.TaskStatusUpdate) Samples.status(2, 1, 0, TaskPhase.DECLINED, 2))
            .withCause(true, true),
        Samples.status(2, 1, 0, TaskPhase.FAILED, 0),
        Samples.start(2, 1, 1, tasks, new Placement(AGENT, new Incarnation(1))),
        new MemberEvent.LeaderStarted(2, "c2", "c1 handed over", 9, true));
  }

  /** A third job stores its acks, becomes idle, wakes up, and begins its reserved checkpoint. */
  private static List<Event> frequentCheckpoints(JobSpec like) {
    JobSpec spec =
        Samples.pipeline("frequent", 1)
            .withPolicy(
                like.policy()
                    .with(Setting.INTERVAL_MILLIS, 20)
                    .with(Setting.MIN_PAUSE_MILLIS, 0)
                    .with(Setting.MAX_CONCURRENT, 1));
    int tasks = spec.graph().taskCount();
    List<Event> events = new ArrayList<>();
    events.add(new JobEvent.SubmitJob("frequent", spec, null));
    events.add(Samples.start(3, 0, 0, tasks, new Placement(AGENT, new Incarnation(1))));
    for (int task = 0; task < tasks; task++) {
      events.add(Samples.status(3, 1, task, TaskPhase.RUNNING, 0));
    }
    for (int id = 1; id <= 2; id++) {
      CheckpointId checkpoint = new CheckpointId(id);
      SnapshotStats stats = SnapshotStats.of(0, 0, 0, 0, 0, 0, 0, 0, 0, id - 1, id - 1);
      List<Ack> acks = new ArrayList<>();
      for (int task = 0; task < tasks; task++) {
        acks.add(new Ack(task, Samples.handle(List.of(Samples.segment(id, 1, "a1-0"))), stats));
      }
      events.add(
          new CheckpointEvent.CheckpointRequest(FREQUENT, CheckpointKind.PERIODIC, "")
              .storingAcks());
      events.add(new CheckpointEvent.AckRun(FREQUENT, new Attempt(1), checkpoint, acks));
      events.add(new CheckpointEvent.TaskActive(FREQUENT, checkpoint));
      events.add(
          id == 1
              ? new CheckpointEvent.MetadataDurable(FREQUENT, checkpoint, 100, 7)
              : CheckpointEvent.MetadataDurable.inSegments(FREQUENT, checkpoint));
    }
    events.add(new CheckpointEvent.CheckpointBegun(FREQUENT, new CheckpointId(3), 15));
    return events;
  }

  /** A second job has a commit goal, and completes a checkpoint whose steps are timed. */
  private static List<Event> timedCheckpoint(JobSpec like) {
    JobSpec spec =
        Samples.pipeline("timed", 2)
            .withPolicy(like.policy().with(Setting.COMMIT_GOAL_MILLIS, 200));
    int tasks = spec.graph().taskCount();
    List<Event> events = new ArrayList<>();
    events.add(new JobEvent.SubmitJob("timed", spec, null));
    events.add(Samples.start(2, 0, 0, tasks, new Placement(AGENT, new Incarnation(1))));
    List<Ack> acks = new ArrayList<>();
    for (int task = 0; task < tasks; task++) {
      events.add(Samples.status(2, 1, task, TaskPhase.RUNNING, 0));
      SnapshotStats stats = SnapshotStats.of(0, 4, 5, 0, 0, 0, task, 0, 1);
      acks.add(new Ack(task, Samples.handle(List.of(Samples.segment(1, 1, "a1-0"))), stats));
    }
    CheckpointId first = new CheckpointId(1);
    events.add(
        new CheckpointEvent.CheckpointRequest(
            TIMED, CheckpointKind.PERIODIC, "", false, "", "", 120, false));
    events.add(new CheckpointEvent.AckRun(TIMED, new Attempt(1), first, acks));
    events.add(new CheckpointEvent.MetadataDurable(TIMED, first, 100, 1, false, 3));
    events.add(new CheckpointEvent.SinkCommitted(TIMED, new Attempt(1), tasks - 1, first, 7));
    return events;
  }

  static ClusterState state() {
    return StateMachine.apply(ClusterState.empty(), new Batch(5, 7, events())).next();
  }

  static byte[] metadata() {
    return MetadataCodec.encode(state(), JOB, new CheckpointId(1));
  }

  /** With {@code -Dcairn.reference=write}, writes the golden log until the level is released. */
  @BeforeAll
  static void writeIfAsked() throws IOException {
    if ("write".equals(System.getProperty("cairn.reference"))
        && ReleasedFieldsTest.RELEASED_LEVEL < 16) {
      Files.write(
          Path.of("src/test/resources/golden", GOLDEN),
          List.of(
              HexFormat.of().formatHex(LogCodec.encode(new Batch(5, 7, events()))),
              "hash %016x".formatted(state().stateHash())));
    }
  }

  @Test
  void theNewFieldsAreReadFromTheLogAndFromASnapshot() throws IOException {
    ClusterState state = GoldenFilesTest.throughASnapshot(GOLDEN);

    assertEquals(state(), state);
    assertEquals(UNFENCED, state.agent(AGENT).unfenced());
    JobState job = state.existing(JOB);
    assertTrue(job.savepoints().beginsName());
    assertTrue(job.existing(job.newestCompleted()).lacksReplicas());
    assertTrue(MetadataCodec.decode(metadata()).servesRestarts());
    CheckpointTimings timings = state.existing(TIMED).timings();
    assertEquals(OptionalLong.of(120), timings.intervalFor(200));
    assertEquals(7, timings.slowest().get(0).totalMillis());
  }

  @Test
  void storedAcksAndIdleTasksAreReadFromTheLogAndFromASnapshot() throws IOException {
    JobState job = GoldenFilesTest.throughASnapshot(GOLDEN).existing(FREQUENT);
    CheckpointState second = job.existing(new CheckpointId(2));
    assertTrue(second.completedInSegments() && RequestContext.of(second).woken());
    assertEquals(second.taskCount(), second.tally().stats().idleTasks());
    assertTrue(job.existing(new CheckpointId(3)).context().storesAcks());
  }

  @Test
  void theOutcomesAndCausesAreReadFromTheLogAndFromASnapshot() throws IOException {
    ClusterState state = GoldenFilesTest.throughASnapshot(GOLDEN);
    Operation savepoint = state.operations().all().get(state.operations().idOf("r2"));
    assertEquals(Operation.Status.FAILED, savepoint.status());
    assertEquals(JobCause.Code.STORE_OUTAGE, savepoint.cause().code());
    JobState job = state.existing(TIMED);
    assertTrue(job.existing(new CheckpointId(2)).cause().uploadRefused());
    assertEquals(
        JobCause.Code.TASK_FAILED, job.counters().history().groups().get(0).cause().code());
    assertEquals("a1", job.counters().places().of(new Attempt(1)).agentOf(0));
    assertTrue(state.members().lastLeader().lackedAgents());
  }
}
