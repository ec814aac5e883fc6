package io.cairn.coordinator.leader.store;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.storage.blob.StoreTrouble;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the jobs whose files the blob store does not let the leader delete. Checkpoints still
 * complete then, so without an alarm the store would grow unnoticed. This class is thread-safe.
 */
public final class RefusedDeletions {

  /** Refusals must go on for this long to count, because a policy may just be changing. */
  private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * A refusal is forgotten after this time. The leader tries again every few seconds, so the job is
   * gone by then, or another coordinator leads.
   */
  private static final long FORGOTTEN_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final Map<JobId, Row> rows = new HashMap<>();
  private final LongSupplier nanoClock;

  private record Row(String why, long firstNanos, long lastNanos) {}

  public RefusedDeletions(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Records the end of a deletion. An outage does not count, because it has its own alarm.
   *
   * @param failure null if the files were deleted
   */
  public synchronized void ended(JobId job, @Nullable Throwable failure) {
    long now = nanoClock.getAsLong();
    forgetOld(now);
    if (failure == null) {
      rows.remove(job);
    } else if (StoreTrouble.isDenial(failure)) {
      String message = String.valueOf(failure.getMessage());
      String why =
          StoreTrouble.behind(failure).isPresent()
              ? message
              : StoreTrouble.DELETION_DENIED.cause() + ": " + message;
      Row before = rows.get(job);
      rows.put(job, new Row(why, before == null ? now : before.firstNanos(), now));
    }
  }

  /** Returns the refusal that has lasted longest, or null if there is none. */
  public synchronized ReplicaInfo.@Nullable Trouble trouble() {
    long now = nanoClock.getAsLong();
    forgetOld(now);
    return rows.values().stream()
        .filter(row -> row.lastNanos() - row.firstNanos() >= LASTING_NANOS)
        .map(
            row ->
                new ReplicaInfo.Trouble(
                    TimeUnit.NANOSECONDS.toMillis(now - row.firstNanos()), row.why()))
        .max(Comparator.comparingLong(ReplicaInfo.Trouble::forMillis))
        .orElse(null);
  }

  private void forgetOld(long now) {
    rows.values().removeIf(row -> now - row.lastNanos() > FORGOTTEN_NANOS);
  }
}
