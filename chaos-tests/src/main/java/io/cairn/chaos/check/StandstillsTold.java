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
 * Checks that a running job has a critical alarm when it has completed no checkpoint for longer
 * than the manual allows.
 *
 * <p>The checker times the API's answers with its own clock. It shares no code with the rules by
 * which coordinators raise alarms. This class is not thread-safe.
 */
public final class StandstillsTold {
  private static final Set<String> ENDED = Set.of("FINISHED", "FAILED", "CANCELLED");
  private static final long AT_LEAST_MILLIS = 10_000;
  private static final int INTERVALS = 3;

  /**
   * How long an alarm may be missing. The jobs and the alarms are fetched by separate requests, and
   * the checkpoint that ends a long outage may complete between the two.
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
   * What the checker knows about one job.
   *
   * @param completed the id of the job's newest completed checkpoint
   * @param sinceMillis when the checker first saw that checkpoint
   * @param untoldMillis since when the required alarm has been missing, or -1 if none is missing
   * @param found whether the missing alarm has already been reported as a violation
   */
  private record Standing(long completed, long sinceMillis, long untoldMillis, boolean found) {
    Standing untold(long millis) {
      return new Standing(completed, sinceMillis, millis, found);
    }

    Standing later(long millis) {
      return new Standing(completed, sinceMillis + millis, -1, found);
    }
  }

  /** Creates a checker for jobs that all have this checkpoint interval. */
  public StandstillsTold(long intervalMillis) {
    this.intervalMillis = intervalMillis;
  }

  /**
   * Checks one set of answers from the API.
   *
   * @param jobs the answer of {@code GET jobs}
   * @param health the answer of {@code GET health}, requested after {@code jobs}
   * @param checkpoints each job's checkpoints by job id, newest first; a job without an entry is
   *     not checked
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
   * Records that no majority of the coordinators answered. That error informs the operator. The
   * outage is not counted as time without a checkpoint, because coordinators that were all down
   * cannot know how long it lasted.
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

  /** Returns the verdict on all answers so far. */
  public Verdict verdict() {
    return Verdict.of("a job that stands still is told", looks, violations)
        .with("in " + told + " looks a job stood still, and an alarm said so");
  }
}
