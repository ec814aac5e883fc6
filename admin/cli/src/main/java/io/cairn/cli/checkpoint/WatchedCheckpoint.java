package io.cairn.cli.checkpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a checkpoint, accumulated from the responses that {@link CheckpointWatch} gets
 * when it polls the cluster. Times are measured by this process. An instance is immutable.
 *
 * @param checkpoint the latest response of {@code GET jobs/JOB/checkpoints/ID}
 * @param tasks the tasks, the slowest first
 * @param bytesPerSecond the upload rate of all tasks together
 * @param millis the time of the latest response, on a monotonic clock
 */
record WatchedCheckpoint(
    JsonNode checkpoint, List<WatchedTask> tasks, long bytesPerSecond, long millis) {
  private static final String PENDING = "PENDING";
  private static final String ALIGNING = "ALIGNING";
  private static final List<String> PHASES = List.of(PENDING, "STARTED", "LOCAL", "ACKED");

  /**
   * The shortest period over which a rate is computed. Rates over shorter periods would fluctuate
   * too much.
   */
  private static final long RATE_MILLIS = 1_000;

  /**
   * The progress of one task in the checkpoint.
   *
   * @param name the task's name, as {@code OPERATOR/INSTANCE}
   * @param phase the phase that the coordinators report, or {@code ALIGNING} while the task has
   *     received only some of its barriers
   * @param barriers the state of the alignment while the phase is {@code ALIGNING}, otherwise null
   * @param phaseMillis how long the task has been in this phase. If the start of the phase is not
   *     known, this is only a lower bound.
   * @param startKnown whether the start of the phase is known
   * @param tookMillis the total time of the alignment, the local snapshot and the upload;
   *     meaningful only once the task is done
   * @param rate the task's upload rate
   * @param trouble the error of the task's last upload attempt, or an empty string if that attempt
   *     did not fail
   */
  record WatchedTask(
      int task,
      String name,
      String agent,
      String phase,
      @Nullable Barriers barriers,
      long phaseMillis,
      boolean startKnown,
      long tookMillis,
      long bytes,
      Rate rate,
      String trouble) {
    boolean isDone() {
      return phase.equals("ACKED");
    }

    /**
     * Returns the phase for display. During alignment, the text also says how many input channels
     * are blocked. For example, {@code ALIGNING 3/4} means that three of four are blocked.
     */
    String shownPhase() {
      return barriers == null
          ? phase
          : phase + " " + barriers.blocked() + "/" + barriers.channels();
    }

    int step() {
      return phase.equals(ALIGNING) ? 0 : PHASES.indexOf(phase);
    }
  }

  /**
   * The state of a task's barrier alignment. A channel on which the barrier has arrived is blocked
   * until the barrier has arrived on all channels.
   *
   * @param awaited the first upstream task whose barrier has not arrived, as {@code
   *     OPERATOR/INSTANCE}
   */
  record Barriers(int blocked, int channels, String awaited) {
    static Barriers of(JsonNode aligning) {
      return new Barriers(
          aligning.path("blockedChannels").asInt(),
          aligning.path("inputChannels").asInt(),
          aligning.path("awaited").asText());
    }
  }

  /**
   * An upload rate, together with the starting point for the next measurement. That point is the
   * time {@code fromMillis}, at which {@code fromBytes} had been uploaded.
   */
  record Rate(long fromMillis, long fromBytes, long bytesPerSecond) {
    Rate at(long millis, long bytes) {
      long passed = millis - fromMillis;
      return passed < RATE_MILLIS
          ? this
          : new Rate(millis, bytes, Math.max(0, bytes - fromBytes) * 1_000 / passed);
    }
  }

  WatchedCheckpoint {
    tasks = List.copyOf(tasks);
  }

  /** Returns the progress before the first response has arrived. */
  static WatchedCheckpoint none(long millis) {
    return new WatchedCheckpoint(MissingNode.getInstance(), List.of(), 0, millis);
  }

  /** Returns the progress, updated with one more response. */
  WatchedCheckpoint next(JsonNode answer, long now) {
    Map<Integer, WatchedTask> before = new HashMap<>();
    tasks.forEach(task -> before.put(task.task(), task));
    List<WatchedTask> after = new ArrayList<>();
    long rate = 0;
    for (JsonNode row : answer.path("tasks")) {
      WatchedTask task = task(row, before.get(row.path("task").asInt()), answer, now);
      rate += task.isDone() ? 0 : task.rate().bytesPerSecond();
      after.add(task);
    }
    after.sort(
        Comparator.comparingInt(WatchedTask::step)
            .thenComparing(Comparator.comparingLong(WatchedTask::tookMillis).reversed())
            .thenComparing(Comparator.comparingLong(WatchedTask::phaseMillis).reversed())
            .thenComparingInt(WatchedTask::task));
    return new WatchedCheckpoint(answer, after, rate, now);
  }

  private WatchedTask task(JsonNode row, @Nullable WatchedTask before, JsonNode answer, long now) {
    JsonNode aligning = row.path("aligning");
    String phase = aligning.isObject() ? ALIGNING : row.path("phase").asText();
    long inPhase = 0;
    boolean startKnown = before != null;
    if (before != null && before.phase().equals(phase)) {
      inPhase = before.phaseMillis() + now - millis;
      startKnown = before.startKnown();
    }
    if (phase.equals(PENDING) || phase.equals(ALIGNING)) {
      inPhase = answer.path("durationMillis").asLong();
      startKnown = true;
    }
    if (row.path("since").isNumber()) {
      // Both times in the subtraction come from the coordinator's clock. The clock of this process
      // is not used, because it may differ from the coordinator's.
      long there = answer.path("requestedAt").asLong() + answer.path("durationMillis").asLong();
      inPhase = Math.max(0, there - row.path("since").asLong());
      startKnown = true;
    }
    long bytes = row.path("uploadedBytes").asLong();
    return new WatchedTask(
        row.path("task").asInt(),
        row.path("operator").asText() + "/" + row.path("instance").asInt(),
        row.path("agent").asText(),
        phase,
        aligning.isObject() ? Barriers.of(aligning) : null,
        inPhase,
        startKnown,
        row.path("alignMillis").asLong()
            + row.path("localMillis").asLong()
            + row.path("uploadMillis").asLong(),
        bytes,
        before == null ? new Rate(now, bytes, 0) : before.rate().at(now, bytes),
        row.path("trouble").asText());
  }

  boolean hasEnded() {
    return hasEnded(checkpoint);
  }

  /**
   * Returns whether a checkpoint has completed or was aborted. The argument may be the API's
   * response about one checkpoint, or an element of the API's list of checkpoints.
   */
  static boolean hasEnded(JsonNode checkpoint) {
    return switch (checkpoint.path("state").asText()) {
      case "", "REQUESTING", "EXECUTING", "COMMITTING" -> false;
      default -> true;
    };
  }

  /**
   * Returns the checkpoint's state. For an aborted checkpoint the result is always ABORTED, even
   * though the API reports another state once the checkpoint's files are deleted.
   */
  String state() {
    String state = checkpoint.path("state").asText();
    boolean aborted = hasEnded() && !checkpoint.path("reason").asText("").isEmpty();
    return aborted ? "ABORTED" : state;
  }

  /**
   * Returns whether the checkpoint has completed. That includes a completed checkpoint that is no
   * longer retained.
   */
  boolean hasSucceeded() {
    return hasEnded()
        && !checkpoint.path("state").asText().equals("ABORTED")
        && checkpoint.path("reason").asText("").isEmpty();
  }
}
