package io.cairn.simulation;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import java.util.HashMap;
import java.util.Map;

/** What a job with a goal for recovery would process again, while nothing is wrong. */
final class Goals {
  /** The time that a leader needs to decide, propose and commit if nothing delays it. */
  private static final long SLACK_MILLIS = 200;

  private final World world;
  private final Faults faults;
  private final Map<JobId, Last> last = new HashMap<>();

  private record Last(CheckpointState checkpoint, CheckpointSchedule schedule) {}

  Goals(World world, Faults faults) {
    this.world = world;
    this.faults = faults;
  }

  /** A checkpoint that the job would restore is COMPLETED. The last one waits for savepoints. */
  void completed(JobState job, CheckpointState now) {
    long goal = job.policy().get(Setting.RECOVERY_GOAL_MILLIS);
    if (goal == 0 || !faults.isOver() || now.kind().endsJob()) {
      return;
    }
    Last before = last.put(job.id(), new Last(now, job.schedule()));
    if (before == null
        || !before.schedule().equals(job.schedule())
        || !before.checkpoint().attempt().equals(now.attempt())
        || before.checkpoint().id().value() + 1 != now.id().value()
        || before.checkpoint().durationMillis() > SLACK_MILLIS
        || now.durationMillis() > SLACK_MILLIS) {
      return;
    }
    long replay = now.endedElapsedMillis() - before.checkpoint().requestedElapsedMillis();
    world.count("goal for recovery met");
    Violation.unless(
        replay <= goal + SLACK_MILLIS,
        "job %s would have processed %d ms again, its goal is %d",
        job.id(),
        replay,
        goal);
  }
}
