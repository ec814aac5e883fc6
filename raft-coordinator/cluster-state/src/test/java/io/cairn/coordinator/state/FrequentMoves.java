package io.cairn.coordinator.state;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.setting.Setting;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Changes the events of a walk, so that its jobs take frequent checkpoints and become idle. */
final class FrequentMoves {
  private final Random random;
  private int counter;

  FrequentMoves(Random random) {
    this.random = random;
  }

  /** Returns the event that takes the place of the one that was chosen for this job. */
  Event instead(JobState job, Event drawn) {
    Event chosen =
        job.status() == JobStatus.RUNNING && random.nextInt(3) > 0 ? healthy(job) : drawn;
    if (job.policy().nominalIntervalMillis() > 20 && random.nextInt(4) == 0) {
      Map<Setting, Long> often = Map.of(Setting.INTERVAL_MILLIS, 20L, Setting.MAX_CONCURRENT, 1L);
      return new JobEvent.SettingsChanged(
          "often" + counter++, job.id(), "ada", 0, new TreeMap<>(often));
    }
    CheckpointId reserved = job.checkpoints().reserved();
    if (random.nextInt(reserved.isNone() ? 50 : 5) == 0) {
      return new CheckpointEvent.TaskActive(job.id(), job.lastCheckpoint());
    }
    if (!reserved.isNone() && random.nextBoolean()) {
      return new CheckpointEvent.CheckpointBegun(job.id(), reserved, 0);
    }
    if (chosen instanceof CheckpointEvent.CheckpointRequest request
        && request.kind() == CheckpointKind.PERIODIC) {
      return request.storingAcks();
    }
    if (chosen instanceof CheckpointEvent.CheckpointComplete ack) {
      int idle = ack.checkpoint().value() % 3 == 0 ? 1 : 0;
      SnapshotStats stored = ack.stats().and(SnapshotStats.of(0, 0, 0, 0, 0, 0, 0, 0, 0, 1, idle));
      return new CheckpointEvent.CheckpointComplete(
          ack.job(), ack.attempt(), ack.task(), ack.checkpoint(), ack.handle(), stored);
    }
    return chosen instanceof CheckpointEvent.MetadataDurable durable && random.nextInt(4) > 0
        ? CheckpointEvent.MetadataDurable.inSegments(job.id(), durable.checkpoint())
        : chosen;
  }

  /** Several checkpoints in a row must succeed before one is reserved. */
  private static Event healthy(JobState job) {
    CheckpointState open = job.unfinished().stream().findFirst().orElse(null);
    if (open == null) {
      return new CheckpointEvent.CheckpointRequest(job.id(), CheckpointKind.PERIODIC, "");
    }
    for (int task = 0; task < open.taskCount(); task++) {
      if (!open.isAcked(task)) {
        return Samples.inlineAck(job.id().value(), open.attempt().value(), task, open.id().value());
      }
    }
    return Samples.durable(job.id().value(), open.id().value());
  }
}
