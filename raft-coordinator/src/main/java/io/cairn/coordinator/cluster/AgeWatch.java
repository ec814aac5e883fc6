package io.cairn.coordinator.cluster;

import io.cairn.coordinator.alarm.Ages;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.ReplicatedState;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Notes when this coordinator first saw what the state has no elapsed time for. The apply thread
 * writes, any thread reads.
 */
public final class AgeWatch implements AppliedListener {
  /** To walk over 1,000 jobs takes 0.1 ms, which is nothing once a second. */
  private static final long NOTE_MILLIS = 1_000;

  private final LongSupplier nanoClock;
  private volatile Ages noted;
  private volatile long appliedNanos;
  private volatile Map<JobId, Seen> newest = Map.of();
  private long lookedNanos;

  /** A job's newest completed checkpoint, and when it was first seen here. */
  private record Seen(CheckpointId checkpoint, long nanos) {}

  /** Of this replica, from now on. */
  public static AgeWatch of(ReplicatedState replica) {
    AgeWatch ages = new AgeWatch(replica.state(), System::nanoTime);
    replica.subscribe(ages);
    return ages;
  }

  /** Begins with this state. */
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
      // What is new in the state before became so within a second of its last batch.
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

  /** The ages of what is in this state, now; it is the newest here, or nearly so. */
  public Ages of(ClusterState state) {
    long now = nanoClock.getAsLong();
    Ages ages = noted.at(state, Math.max(0, TimeUnit.NANOSECONDS.toMillis(now - appliedNanos)));
    return new Ages(
        ages.elapsedMillis(),
        ages.noted(),
        job -> TimeUnit.NANOSECONDS.toMillis(now - seen(job, now).nanos()));
  }
}
