package io.cairn.coordinator.state;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.InlineBytes;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Jobs, handles and events that tests begin with. */
public final class Samples {
  /** Of every sample job. */
  public static final JobSettings POLICY = new JobSettings(1000, 3000, 100, 2, 3, 500);

  /** With every limit of its own: two failures are tolerated, two may be in progress. */
  public static final JobSettings STRICT =
      new JobSettings(1000, 3000, 0, 2, 3, 500)
          .with(Setting.MAX_CONCURRENT, 2)
          .with(Setting.TOLERABLE_FAILURES, 2)
          .with(Setting.JITTER_MILLIS, 700)
          .with(Setting.ALIGNMENT_TIMEOUT_MILLIS, 0);

  private Samples() {}

  /** Source, hash transform, sink; so many tasks each. */
  public static JobSpec pipeline(String name, int parallelism) {
    return spec(
        name,
        new JobGraph(
            List.of(
                OperatorNode.of("read", OperatorNode.Kind.SOURCE, parallelism),
                OperatorNode.of("count", OperatorNode.Kind.TRANSFORM, parallelism),
                OperatorNode.of("write", OperatorNode.Kind.SINK, parallelism)),
            List.of(
                new Edge("read", "count", Edge.Partitioning.HASH),
                new Edge("count", "write", Edge.Partitioning.FORWARD)),
            128),
        POLICY);
  }

  /**
   * Sources and sinks, connected by forward edges: so many failover regions that exchange no
   * records.
   */
  public static JobSpec apart(String name, int parallelism) {
    return spec(
        name,
        new JobGraph(
            List.of(
                OperatorNode.of("read", OperatorNode.Kind.SOURCE, parallelism),
                OperatorNode.of("write", OperatorNode.Kind.SINK, parallelism)),
            List.of(new Edge("read", "write", Edge.Partitioning.FORWARD)),
            8),
        POLICY);
  }

  /** A source alone, without a sink. */
  public static JobSpec sourceOnly(String name) {
    return spec(
        name,
        new JobGraph(List.of(OperatorNode.of("read", OperatorNode.Kind.SOURCE, 1)), List.of(), 8),
        POLICY);
  }

  /** A specification with a graph and a policy of its own. */
  public static JobSpec spec(String name, JobGraph graph, JobSettings policy) {
    return new JobSpec(
        name,
        graph,
        "0123456789abcdef".repeat(4),
        "io.example.Job",
        new TreeMap<>(Map.of("b", "2", "a", "1", "c", "3")),
        policy);
  }

  /** A segment written for a checkpoint. */
  public static SegmentPath segment(long checkpoint, long attempt, String rest) {
    return new SegmentPath("segments/" + checkpoint + "-" + attempt + "-" + rest + ".seg");
  }

  /** A handle whose index lies in the first of the segments. */
  public static SnapshotHandle handle(List<SegmentPath> segments) {
    return new SnapshotHandle(
        Optional.of(segments.get(0)), 10, 20, 0xdeadbeef, segments, 1000, InlineBytes.EMPTY);
  }

  /** Registers an agent. */
  public static Event register(String agent, String nonce, int slots) {
    return new AgentEvent.RegisterAgent(
        new AgentId(agent), nonce, "127.0.0.1", 4000, slots, SalvageWait.NONE, "", "");
  }

  /** An ack whose handle is inline. */
  public static Event inlineAck(long job, long attempt, int task, long checkpoint) {
    return new CheckpointEvent.CheckpointComplete(
        new JobId(job),
        new Attempt(attempt),
        task,
        new CheckpointId(checkpoint),
        SnapshotHandle.inline(new byte[] {1, 2, 3}, 3),
        SnapshotStats.of(1, 2, 3, 4));
  }

  /** An ack with segments. */
  public static Event ack(
      long job, long attempt, int task, long checkpoint, List<SegmentPath> segments) {
    return new CheckpointEvent.CheckpointComplete(
        new JobId(job),
        new Attempt(attempt),
        task,
        new CheckpointId(checkpoint),
        handle(segments),
        SnapshotStats.of(1, 2, 3, 4));
  }

  /** A task's report. */
  public static Event status(long job, long attempt, int task, TaskPhase phase, long checkpoint) {
    return new JobEvent.TaskStatusUpdate(
        new JobId(job), new Attempt(attempt), task, phase, new CheckpointId(checkpoint), "why");
  }

  /** All tasks on one agent. */
  public static Event start(long job, long attempt, long completed, int tasks, Placement place) {
    List<Placement> placement = new ArrayList<>();
    for (int i = 0; i < tasks; i++) {
      placement.add(place);
    }
    return new JobEvent.StartAttempt(
        new JobId(job), new Attempt(attempt), new CheckpointId(completed), placement);
  }

  /** Requests a checkpoint. */
  public static Event request(long job, CheckpointKind kind, String requestId) {
    return new CheckpointEvent.CheckpointRequest(new JobId(job), kind, requestId);
  }

  /** The metadata is durable. */
  public static Event durable(long job, long checkpoint) {
    return new CheckpointEvent.MetadataDurable(
        new JobId(job), new CheckpointId(checkpoint), 100, 7);
  }

  /** A sink's confirmation. */
  public static Event committed(long job, long attempt, int task, long checkpoint) {
    return new CheckpointEvent.SinkCommitted(
        new JobId(job), new Attempt(attempt), task, new CheckpointId(checkpoint));
  }

  /** A person changes settings: name, value, name, value. */
  public static Event settings(long job, String requestId, Object... namesAndValues) {
    TreeMap<Setting, Long> values = new TreeMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      values.put((Setting) namesAndValues[i], ((Number) namesAndValues[i + 1]).longValue());
    }
    return new JobEvent.SettingsChanged(requestId, new JobId(job), "ada", 1_234, values);
  }

  /** The same job with a jar whose hash repeats this hexadecimal digit. */
  public static JobSpec withJar(JobSpec spec, char digit) {
    return new JobSpec(
        spec.name(),
        spec.graph(),
        String.valueOf(digit).repeat(64),
        spec.entryClass(),
        spec.arguments(),
        spec.policy(),
        spec.libraries());
  }

  /** A user upgrades a job, with a time limit of 20 s. */
  public static Event upgrade(long job, String requestId, JobSpec to, String... dropped) {
    return upgrade(job, requestId, to, List.of(dropped), Map.of());
  }

  /** A user upgrades a job, and changes settings with it. */
  public static Event upgrade(
      long job, String requestId, JobSpec to, List<String> dropped, Map<Setting, Long> settings) {
    return new VersionEvent.UpgradeJob(
        requestId,
        new JobId(job),
        new UpgradeRequest(to, dropped, new TreeMap<>(settings), 20_000, "ada"));
  }

  /** A person gives a checkpoint up. */
  public static Event abortByPerson(long job, long checkpoint, String requestId) {
    return new CheckpointEvent.AbortCheckpoint(
        new JobId(job),
        new CheckpointId(checkpoint),
        AbortReason.PERSON,
        "not now",
        AbortCause.NO_TASK,
        requestId,
        "ada",
        false);
  }

  /** A person requests a checkpoint without a base. */
  public static Event full(long job, String requestId) {
    return new CheckpointEvent.CheckpointRequest(
        new JobId(job), CheckpointKind.MANUAL, requestId, true, "", "");
  }

  /** A person wants a savepoint of a running job. */
  public static Event savepoint(long job, String name, String requestId) {
    return new CheckpointEvent.CheckpointRequest(
        new JobId(job), CheckpointKind.SAVEPOINT, requestId, false, name, "ada");
  }

  /** Gives a checkpoint up. */
  public static Event abort(long job, long checkpoint, AbortReason reason) {
    return new CheckpointEvent.AbortCheckpoint(
        new JobId(job), new CheckpointId(checkpoint), reason, "why");
  }
}
