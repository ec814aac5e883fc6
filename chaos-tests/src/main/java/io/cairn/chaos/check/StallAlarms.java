package io.cairn.chaos.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A job that has input and no output is the subject of a critical alarm, and none is said to stand
 * still while its output comes. Compares what {@link OutputComes} has seen with what the API says.
 * Of one thread.
 */
public final class StallAlarms {
  private static final String KIND = "job-stands-still";

  /** The answers of one look are not of one moment, and agents tell the leader now and then. */
  private static final long PATIENCE_MILLIS = 5_000;

  /** Output comes without a gap if none is longer. */
  private static final long GAP_MILLIS = 5_000;

  /** Longer than what the alarm judges by: for so long output has come without a gap. */
  private static final long STEADY_MILLIS = 30_000;

  private final OutputComes output;
  private final Map<String, Long> steadySince = new HashMap<>();

  /** Since when each answer lacks the alarm about a job. */
  private final Map<String, Long> untoldSince = new HashMap<>();

  private final Set<String> found = new HashSet<>();
  private final List<String> violations = new ArrayList<>();
  private long looks;
  private long told;

  /** Judges what this one sees. */
  public StallAlarms(OutputComes output) {
    this.output = output;
  }

  /** Takes an answer of {@code GET /health}. */
  public void look(long nowMillis, JsonNode health) {
    looks++;
    for (OutputComes.Still job : output.still(nowMillis)) {
      if (job.excused() || job.millis() > GAP_MILLIS) {
        steadySince.put(job.job(), nowMillis);
      }
      long steady = nowMillis - steadySince.computeIfAbsent(job.job(), first -> nowMillis);
      JsonNode alarm = alarm(job.job(), health);
      boolean still = alarm.path("kind").asText().equals(KIND);
      told += still ? 1 : 0;
      if (still && steady > STEADY_MILLIS) {
        find(job, "its output comes, and at %d ms health said: %s", nowMillis, alarm);
      }
      if (!alarm.isMissingNode() || job.millis() <= job.allowedMillis()) {
        untoldSince.remove(job.job());
      } else if (nowMillis - untoldSince.computeIfAbsent(job.job(), first -> nowMillis)
          > PATIENCE_MILLIS) {
        find(job, "it stands still, and at %d ms health said: %s", nowMillis, health);
      }
    }
  }

  /** No majority answers: whoever asks is told that. */
  public void unanswered() {
    untoldSince.clear();
  }

  private void find(OutputComes.Still job, String what, long nowMillis, JsonNode said) {
    if (found.add(job.job())) {
      violations.add(job.job() + ": " + what.formatted(nowMillis, said));
    }
  }

  /** The critical one about a job; each has one at most. */
  private static JsonNode alarm(String job, JsonNode health) {
    for (JsonNode alarm : health.path("alarms")) {
      for (JsonNode subject : alarm.path("subjects")) {
        if (alarm.path("severity").asText().equals("critical") && subject.asText().equals(job)) {
          return alarm;
        }
      }
    }
    return MissingNode.getInstance();
  }

  /** What was found. */
  public Verdict verdict() {
    return Verdict.of("a job without output is told, and no other", looks, violations)
        .with("in " + told + " looks an alarm said that a job stands still");
  }
}
