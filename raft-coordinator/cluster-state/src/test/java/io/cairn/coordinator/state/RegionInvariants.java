package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Invariants.require;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.graph.FailoverRegions;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.AttemptTask;
import org.jspecify.annotations.Nullable;

/**
 * What must hold of a job whose failover regions restart apart from each other, knowing only
 * states.
 */
final class RegionInvariants {
  private RegionInvariants() {}

  /** Whether an ack of that attempt is of the newest run of that task. */
  static boolean isOf(JobState job, Attempt sender, int task) {
    AttemptState attempt = job.attempt();
    int region = new FailoverRegions(job.spec().graph()).of(task);
    return attempt != null && attempt.regions().attempt(region).equals(sender);
  }

  static void check(@Nullable JobState old, JobState job) {
    AttemptState now = job.attempt();
    AttemptState was = old == null ? null : old.attempt();
    if (now == null) {
      return;
    }
    now.regions()
        .apart()
        .values()
        .forEach(
            region ->
                require(
                    region.attempt().compareTo(now.number()) <= 0
                        && region.attempt().compareTo(now.regions().whole()) >= 0,
                    "a region of an attempt that never was"));
    require(!now.status().isLive() || !now.regions().isAnyDown(), "live, and a region is down");
    if (was == null || !was.isPartlyDown() || job.status().isEnded()) {
      return;
    }
    FailoverRegions regions = new FailoverRegions(old.spec().graph());
    boolean goesOn = now.isPartlyDown() || now.regions().whole().equals(was.regions().whole());
    for (AttemptTask task : was.tasks().values()) {
      int region = regions.of(task.task());
      if (goesOn
          && !now.regions().isDown(region)
          && (now.isPartlyDown() || now.status().isLive())) {
        require(now.tasks().contains(task.task()), "a task that goes on is unknown");
        require(
            now.placement().get(task.task()).equals(was.placement().get(task.task())),
            "a task that goes on is elsewhere");
        require(
            now.regions().attempt(region).equals(was.regions().attempt(region)),
            "a region that runs restarted");
      }
    }
  }
}
