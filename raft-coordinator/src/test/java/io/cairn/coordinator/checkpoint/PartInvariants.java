package io.cairn.coordinator.checkpoint;

import static io.cairn.coordinator.checkpoint.Invariants.require;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.graph.FailoverRegions;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.value.AttemptTask;
import org.jspecify.annotations.Nullable;

/** What must hold of a job whose parts begin anew apart from each other, knowing only states. */
final class PartInvariants {
  private PartInvariants() {}

  /** Whether the ack is of the newest run of that task. */
  static boolean isOf(JobState job, Event.CheckpointComplete ack) {
    AttemptState attempt = job.attempt();
    int part = new FailoverRegions(job.spec().graph()).of(ack.task());
    return attempt != null && attempt.parts().attempt(part).equals(ack.attempt());
  }

  static void check(@Nullable JobState old, JobState job) {
    AttemptState now = job.attempt();
    AttemptState was = old == null ? null : old.attempt();
    if (now == null) {
      return;
    }
    now.parts()
        .apart()
        .values()
        .forEach(
            part ->
                require(
                    part.attempt().compareTo(now.number()) <= 0
                        && part.attempt().compareTo(now.parts().whole()) >= 0,
                    "a part of an attempt that never was"));
    require(!now.status().isLive() || !now.parts().isAnyDown(), "live, and a part is down");
    if (was == null || !was.isPartlyDown() || job.status().isEnded()) {
      return;
    }
    FailoverRegions parts = new FailoverRegions(old.spec().graph());
    boolean goesOn = now.isPartlyDown() || now.parts().whole().equals(was.parts().whole());
    for (AttemptTask task : was.tasks().values()) {
      int part = parts.of(task.task());
      if (goesOn && !now.parts().isDown(part) && (now.isPartlyDown() || now.status().isLive())) {
        require(now.tasks().contains(task.task()), "a task that goes on is unknown");
        require(
            now.placement().get(task.task()).equals(was.placement().get(task.task())),
            "a task that goes on is elsewhere");
        require(
            now.parts().attempt(part).equals(was.parts().attempt(part)),
            "a part that runs began anew");
      }
    }
  }
}
