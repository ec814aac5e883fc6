package io.cairn.coordinator.state;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.OldLog;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** What the leader and users would plausibly do next, once the log is known to be an old copy. */
final class OldLogMoves {
  private final Random random;
  private final ClusterState state;
  private final String requestId;

  OldLogMoves(Random random, ClusterState state, String requestId) {
    this.random = random;
    this.state = state;
    this.requestId = requestId;
  }

  Event next(OldLog old, JobState job) {
    int dice = random.nextInt(16);
    if (dice == 0) {
      return new JobEvent.StopJob(requestId, job.id(), StopMode.CANCEL);
    }
    if (dice == 1 || (old.caughtUp() && dice < 12)) {
      return new OldLogEvent.JobsContinued(requestId, "ada");
    }
    if (dice == 2) {
      return new OldLogEvent.AdoptionEnded("the store fails", List.of());
    }
    if (dice < 7) {
      return new OldLogEvent.AdoptionEnded("", deleted());
    }
    if (dice < 9) {
      JobState unknown = JobState.submitted(new JobId(state.lastJob() + 1), job.spec());
      return adoption(unknown);
    }
    return adoption(job);
  }

  private List<OldLogEvent.DeletedCheckpoint> deleted() {
    List<OldLogEvent.DeletedCheckpoint> deleted = new ArrayList<>();
    for (JobState job : state.jobs().values()) {
      for (CheckpointState stored : job.completed()) {
        if (random.nextInt(8) == 0) {
          deleted.add(new OldLogEvent.DeletedCheckpoint(job.id(), stored.id()));
        }
      }
    }
    return deleted;
  }

  /** The lost entries have completed a newer checkpoint, and sometimes a savepoint before it. */
  private Event adoption(JobState job) {
    long last = job.lastCheckpoint().value();
    List<OldLogEvent.AdoptedCheckpoint> found = new ArrayList<>();
    if (random.nextInt(3) == 0) {
      found.add(stored(job, last + 1, CheckpointKind.SAVEPOINT));
    }
    CheckpointKind kind =
        switch (random.nextInt(8)) {
          case 0 -> CheckpointKind.FINAL;
          case 1 -> CheckpointKind.FINAL_SAVEPOINT;
          default -> CheckpointKind.PERIODIC;
        };
    found.add(stored(job, last + 2, kind));
    return new OldLogEvent.CheckpointsAdopted(job.id(), found);
  }

  private OldLogEvent.AdoptedCheckpoint stored(JobState job, long id, CheckpointKind kind) {
    JobSpec spec = job.spec().withPolicy(job.policy());
    Attempt attempt = new Attempt(job.attemptNumber().value() + 1);
    List<SegmentPath> segments = new ArrayList<>();
    segments.add(Samples.segment(id, attempt.value(), "a-0"));
    if (!kind.isSavepoint()) {
      // The stored checkpoint may build on a segment that the old log has condemned.
      job.files().condemned().all().stream().findFirst().ifPresent(segments::add);
    }
    List<Ack> acks = new ArrayList<>();
    for (int task = 0; task < spec.graph().taskCount(); task++) {
      acks.add(new Ack(task, Samples.handle(segments), SnapshotStats.NONE));
    }
    return new OldLogEvent.AdoptedCheckpoint(
        spec,
        new CheckpointEvent.AckRun(job.id(), attempt, new CheckpointId(id), acks),
        kind,
        kind.isSavepoint() ? "adopted-" + id : "",
        state.wallMillis(),
        new CounterFloors(job.id().value() + 1, state.lastIncarnation() + 1),
        new MetadataStamp(100, 7),
        kind == CheckpointKind.SAVEPOINT && state.hasLevel(RuleLevel.NEWER_SAVEPOINTS));
  }
}
