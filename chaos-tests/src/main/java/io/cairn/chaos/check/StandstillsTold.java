package io.cairn.chaos.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A job that stands still is told: one that should run and has completed no checkpoint for longer
 * than docs/cli.md allows is the subject of a critical alarm. It counts by its own clock what the
 * API says, and knows nothing of the rules by which coordinators judge. Of one thread.
 */
public final class StandstillsTold {
  private static final Set<String> ENDED = Set.of("FINISHED", "FAILED", "CANCELLED");
  private static final long AT_LEAST_MILLIS = 10_000;
  private static final int INTERVALS = 3;

  /**
   * For so long it may go untold, look after look: the answers of one look are not of one moment,
   * and the checkpoint that ends a long outage completes between two of them.
   */
  private static final long PATIENCE_MILLIS = 5_000;

  private final long intervalMillis;
  private final Map<Long, Standing> jobs = new HashMap<>();
  private final List<String> violations = new ArrayList<>();
  private long looks;
  private long told;
  private long lookedAtMillis;
  private boolean unanswered;

  /**
   * The newest completed checkpoint of a job, and when it was first seen.
   *
   * @param untoldMillis since when each look found that it should be told and is not; -1: it is not
   *     so
   */
  private record Standing(long completed, long sinceMillis, long untoldMillis, boolean found) {
    Standing untold(long millis) {
      return new Standing(completed, sinceMillis, millis, found);
    }

    Standing later(long millis) {
      return new Standing(completed, sinceMillis + millis, -1, found);
    }
  }

  /** For jobs with one interval. */
  public StandstillsTold(long intervalMillis) {
    this.intervalMillis = intervalMillis;
  }

  /**
   * Takes what was answered at a moment.
   *
   * @param jobs answer of {@code GET jobs}
   * @param health that of {@code GET health}, asked after it
   * @param checkpoints of each job by its number, newest first; one that is not there is not judged
   */
  public void look(
      long nowMillis, JsonNode jobs, JsonNode health, Map<Long, JsonNode> checkpoints) {
    looks++;
    if (unanswered) {
      long away = nowMillis - lookedAtMillis;
      this.jobs.replaceAll((id, standing) -> standing.later(away));
    }
    unanswered = false;
    lookedAtMillis = nowMillis;
    for (JsonNode job : jobs.path("jobs")) {
      long id = job.path("id").asLong();
      long completed = job.path("lastCompleted").asLong();
      Standing before = this.jobs.get(id);
      boolean counts =
          !ENDED.contains(job.path("state").asText())
              && job.path("checkpointing").asText().equals("ON")
              && checkpoints.containsKey(id);
      if (before == null || before.completed() != completed || !counts) {
        this.jobs.put(id, new Standing(completed, nowMillis, -1, false));
        continue;
      }
      long still = nowMillis - before.sinceMillis();
      if (still <= allowed(checkpoints.getOrDefault(id, MissingNode.getInstance()))) {
        continue;
      }
      if (isTold(job.path("name").asText(), health)) {
        told++;
        this.jobs.put(id, before.untold(-1));
      } else if (before.untoldMillis() < 0) {
        this.jobs.put(id, before.untold(nowMillis));
      } else if (!before.found() && nowMillis - before.untoldMillis() > PATIENCE_MILLIS) {
        violations.add(
            "%s stood still for %d ms at %d ms, and health said: %s"
                .formatted(job.path("name").asText(), still, nowMillis, health.path("alarms")));
        this.jobs.put(id, new Standing(completed, before.sinceMillis(), nowMillis, true));
      }
    }
  }

  /**
   * No majority answers: whoever asks is told that. It does not count, for coordinators that were
   * all gone do not know for how long.
   */
  public void unanswered() {
    unanswered = true;
  }

  private long allowed(JsonNode checkpoints) {
    List<Long> durations = new ArrayList<>();
    for (JsonNode checkpoint : checkpoints) {
      if (Set.of("COMPLETED", "SUBSUMED").contains(checkpoint.path("state").asText())) {
        durations.add(checkpoint.path("durationMillis").asLong());
      }
    }
    Collections.sort(durations);
    long usual = durations.isEmpty() ? 0 : durations.get(durations.size() / 2);
    return Math.max(AT_LEAST_MILLIS, INTERVALS * Math.max(intervalMillis, usual));
  }

  private static boolean isTold(String job, JsonNode health) {
    for (JsonNode alarm : health.path("alarms")) {
      if (alarm.path("severity").asText().equals("critical")) {
        for (JsonNode subject : alarm.path("subjects")) {
          if (subject.asText().equals(job)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** What was found. */
  public Verdict verdict() {
    return Verdict.of("a job that stands still is told", looks, violations)
        .with("in " + told + " looks a job stood still, and an alarm said so");
  }
}
