package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.JobTrouble;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Raises the warnings about standbys and moves. Standbys are missing or behind for a moment in
 * every takeover, so a {@link CopyFinding} becomes a warning only if it lasts. Only the leader has
 * these warnings. This class is not thread-safe.
 *
 * <p>The page docs/internals/words.md defines standbys and moves.
 */
public final class CopyTroubles {
  /** The kinds of alarm that this class raises. */
  public static final List<AlarmKind> KINDS =
      List.of(
          AlarmKind.STANDBY_MISSING,
          AlarmKind.STANDBY_CANNOT_COPY,
          AlarmKind.STANDBY_BEHIND,
          AlarmKind.STANDBY_SAME_ZONE,
          AlarmKind.MOVE_WAITS);

  /** How long a problem must last. That is enough time for a restarted agent to come back. */
  static final long RAISE_MILLIS = 30_000;

  /**
   * How long a standby's initial download may make no progress. Progress is reported file by file,
   * and a file of 1 GB takes this long at about 3 MB/s.
   */
  static final long STUCK_MILLIS = 300_000;

  /**
   * A warning ends this long after its cause has ended. A cause that comes and goes therefore
   * raises only one warning.
   */
  static final long END_MILLIS = 10_000;

  /** The maximum number of warnings that are reported to another coordinator. */
  private static final int MAX_REPORTED = 300;

  private Map<JobId, Map<AlarmKind, Seen>> jobs = Map.of();

  /** A finding, with the times at which it was first and last seen. */
  private record Seen(CopyFinding finding, long firstMillis, long lastMillis) {
    boolean isRaised() {
      return lastMillis - firstMillis
          >= (finding.uncopiedBytes() > 0 ? STUCK_MILLIS : RAISE_MILLIS);
    }
  }

  /**
   * Updates the warnings of all jobs.
   *
   * @param nowMillis the time by a monotonic clock. The other methods need the same clock
   */
  public void judge(ClusterState state, Function<JobState, CopyStatus> statuses, long nowMillis) {
    Map<JobId, Map<AlarmKind, Seen>> next = new HashMap<>();
    for (JobState job : state.jobs().values()) {
      if (CopyStatus.concerns(state, job)) {
        next.put(job.id(), judge(state, job, statuses.apply(job), nowMillis));
      }
    }
    jobs = next;
  }

  private Map<AlarmKind, Seen> judge(
      ClusterState state, JobState job, CopyStatus status, long nowMillis) {
    Map<AlarmKind, Seen> before = jobs.getOrDefault(job.id(), Map.of());
    Map<AlarmKind, Seen> now = new EnumMap<>(AlarmKind.class);
    before.forEach(
        (kind, seen) -> {
          // Nothing is known while the job restarts, so its warnings stay as they are.
          long last = status.known() ? seen.lastMillis() : nowMillis;
          if (seen.isRaised() && nowMillis - last < END_MILLIS) {
            now.put(kind, new Seen(seen.finding(), seen.firstMillis(), last));
          }
        });
    for (CopyFinding finding : CopyFinding.of(state, job, status)) {
      Seen old = before.get(finding.kind());
      long first =
          old != null && old.finding().uncopiedBytes() == finding.uncopiedBytes()
              ? old.firstMillis()
              : nowMillis;
      now.put(finding.kind(), new Seen(finding, first, nowMillis));
    }
    return now;
  }

  /** Forgets all warnings, because this coordinator is not the leader. */
  public void forget() {
    jobs = Map.of();
  }

  /** Returns the warnings of one job. */
  public List<JobTrouble> of(JobState job, long nowMillis) {
    return jobs.getOrDefault(job.id(), Map.of()).values().stream()
        .filter(Seen::isRaised)
        .map(
            seen ->
                new JobTrouble(
                    job.spec().name(),
                    seen.finding().kind().word(),
                    "",
                    Severity.WARNING.word(),
                    seen.finding().what(),
                    seen.finding().why(),
                    nowMillis - seen.firstMillis(),
                    seen.finding().next()))
        .toList();
  }

  /** Returns the warnings of all jobs. */
  public List<JobTrouble> all(ClusterState state, long nowMillis) {
    List<JobTrouble> all = new ArrayList<>();
    state.jobs().values().forEach(job -> all.addAll(of(job, nowMillis)));
    return all.subList(0, Math.min(MAX_REPORTED, all.size()));
  }
}
