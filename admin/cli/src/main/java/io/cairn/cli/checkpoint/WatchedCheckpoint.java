package io.cairn.cli.checkpoint;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.CheckpointInfo;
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
 * @param checkpoint the latest response
 * @param tasks the tasks, the slowest first
 * @param bytesPerSecond the upload rate of all tasks together
 * @param millis the time of the latest response, on a monotonic clock
 */
record WatchedCheckpoint(
    CheckpointInfo checkpoint, List<WatchedTask> tasks, long bytesPerSecond, long millis) {
  private static final String PENDING = "PENDING";
  private static final String ALIGNING = "ALIGNING";
  private static final List<String> PHASES = List.of(PENDING, "STARTED", "LOCAL", "ACKED");

  /** A cluster of 0.7.0 gives no rank, but its unfinished tasks still lead. */
  private static final Comparator<CheckpointInfo.Task> SLOWEST_FIRST =
      Comparator.comparingInt(CheckpointInfo.Task::rank)
          .thenComparingInt(row -> PHASES.indexOf(row.phase()));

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

    /** Returns how many phases the task has finished. */
    int step() {
      return phase.equals(ALIGNING) ? 0 : PHASES.indexOf(phase);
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
  }

  /**
   * The state of a task's barrier alignment. A channel on which the barrier has arrived is blocked
   * until the barrier has arrived on all channels.
   *
   * @param awaited the first upstream task whose barrier has not arrived, as {@code
   *     OPERATOR/INSTANCE}
   */
  record Barriers(int blocked, int channels, String awaited) {
    static Barriers of(CheckpointInfo.Aligning aligning) {
      return new Barriers(aligning.blockedChannels(), aligning.inputChannels(), aligning.awaited());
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
    return new WatchedCheckpoint(Answers.read("{}", CheckpointInfo.class), List.of(), 0, millis);
  }

  /** Returns the progress, updated with one more response. */
  WatchedCheckpoint next(CheckpointInfo answer, long now) {
    Map<Integer, WatchedTask> before = new HashMap<>();
    tasks.forEach(task -> before.put(task.task(), task));
    List<WatchedTask> after = new ArrayList<>();
    long rate = 0;
    for (CheckpointInfo.Task row : answer.tasks().stream().sorted(SLOWEST_FIRST).toList()) {
      WatchedTask task = task(row, before.get(row.task()), answer, now);
      rate += task.isDone() ? 0 : task.rate().bytesPerSecond();
      after.add(task);
    }
    return new WatchedCheckpoint(answer, after, rate, now);
  }

  private WatchedTask task(
      CheckpointInfo.Task row, @Nullable WatchedTask before, CheckpointInfo answer, long now) {
    CheckpointInfo.Aligning aligning = row.aligning();
    String phase = aligning != null ? ALIGNING : row.phase();
    long inPhase = 0;
    boolean startKnown = before != null;
    if (before != null && before.phase().equals(phase)) {
      inPhase = before.phaseMillis() + now - millis;
      startKnown = before.startKnown();
    }
    if (phase.equals(PENDING) || phase.equals(ALIGNING)) {
      inPhase = answer.durationMillis();
      startKnown = true;
    }
    if (row.since() != null) {
      // Both times in the subtraction come from the coordinator's clock. The clock of this process
      // is not used, because it may differ from the coordinator's.
      long there = answer.requestedAt() + answer.durationMillis();
      inPhase = Math.max(0, there - row.since());
      startKnown = true;
    }
    long bytes = row.uploadedBytes();
    return new WatchedTask(
        row.task(),
        row.name(),
        row.agent(),
        phase,
        aligning != null ? Barriers.of(aligning) : null,
        inPhase,
        startKnown,
        row.alignMillis() + row.localMillis() + row.uploadMillis(),
        bytes,
        before == null ? new Rate(now, bytes, 0) : before.rate().at(now, bytes),
        row.trouble());
  }

  boolean hasEnded() {
    return checkpoint.hasEnded();
  }

  /**
   * Returns the checkpoint's state. For an aborted checkpoint the result is always ABORTED, even
   * though the API reports another state once the checkpoint's files are deleted.
   */
  String state() {
    String state = checkpoint.state();
    boolean aborted = hasEnded() && !checkpoint.reason().isEmpty();
    return aborted ? "ABORTED" : state;
  }

  /**
   * Returns whether the checkpoint has completed. That includes a completed checkpoint that is no
   * longer retained.
   */
  boolean hasSucceeded() {
    return checkpoint.hasSucceeded();
  }
}
