package io.cairn.coordinator.cluster;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Records when this coordinator first saw each change of a job's status, of a job's settings, or of
 * the leader. Alarms need to know how old these changes are. They must not rely on wall clocks, and
 * the replicated state has no monotonic timestamps for these changes. The apply thread writes to
 * this class, and any thread may read it.
 */
public final class AgeWatch implements AppliedListener {
  /**
   * How often the state is scanned for changes. Scanning 1,000 jobs takes 0.1 ms, which is
   * negligible if it happens once a second.
   */
  private static final long NOTE_MILLIS = 1_000;

  private final LongSupplier nanoClock;
  private volatile Ages noted;
  private volatile long appliedNanos;
  private volatile Map<JobId, Seen> newest = Map.of();
  private long lookedNanos;

  /** A job's newest completed checkpoint, and the time when this coordinator first saw it. */
  private record Seen(CheckpointId checkpoint, long nanos) {}

  /** Starts watching a replica. */
  public static AgeWatch of(ReplicatedState replica) {
    AgeWatch ages = new AgeWatch(replica.state(), System::nanoTime);
    replica.subscribe(ages);
    return ages;
  }

  /** Creates a watch that starts from this state. */
  AgeWatch(ClusterState state, LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.noted = Ages.first(state);
    this.appliedNanos = nanoClock.getAsLong();
    this.lookedNanos = appliedNanos;
  }

  @Override
  public void onApplied(Applied applied) {
    appliedNanos = nanoClock.getAsLong();
    if (applied.after().elapsedMillis() - noted.elapsedMillis() >= NOTE_MILLIS) {
      // First scan the state as it was before this batch of events. Any change that is new in that
      // state happened less than a second after the last scan. It must not be given the time of
      // this batch, which may be much later.
      noted = noted.at(applied.before(), 0).at(applied.after(), 0);
    }
    if (TimeUnit.NANOSECONDS.toMillis(appliedNanos - lookedNanos) >= NOTE_MILLIS) {
      lookedNanos = appliedNanos;
      Map<JobId, Seen> now = new HashMap<>();
      applied.after().jobs().values().forEach(job -> now.put(job.id(), seen(job, lookedNanos)));
      newest = now;
    }
  }

  private Seen seen(JobState job, long nowNanos) {
    Seen known = newest.get(job.id());
    return known != null && known.checkpoint().equals(job.newestCompleted())
        ? known
        : new Seen(job.newestCompleted(), nowNanos);
  }

  @Override
  public void onReplaced(long index, ClusterState state) {
    appliedNanos = nanoClock.getAsLong();
    noted = Ages.first(state);
  }

  /**
   * Returns how long ago the statuses, settings and leaders in the given state changed. The state
   * must be the newest one, or nearly so.
   */
  public Ages of(ClusterState state) {
    long now = nanoClock.getAsLong();
    Ages ages = noted.at(state, Math.max(0, TimeUnit.NANOSECONDS.toMillis(now - appliedNanos)));
    return new Ages(
        ages.elapsedMillis(),
        ages.noted(),
        job -> TimeUnit.NANOSECONDS.toMillis(now - seen(job, now).nanos()));
  }
}
