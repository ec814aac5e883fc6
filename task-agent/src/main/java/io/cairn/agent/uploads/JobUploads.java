package io.cairn.agent.uploads;

import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one agent does with the snapshots of one job. Its inputs are the job's views, the
 * snapshots that reach the disk, and the results of uploads. The same inputs always give the same
 * {@link Actions}. Only one thread may use an instance.
 *
 * <p>A <i>view</i> is the message in which the leader tells the agents the state of a job. An ack
 * may name only new files and those of its checkpoint's <i>base</i>. An upload therefore waits
 * until a view has named that base, which may be later than the barrier arrives.
 *
 * @param <S> a snapshot in the blob store, on which a later one may build
 */
public final class JobUploads<S> {
  /** What the machine wants done. An action must not call the machine before it returns. */
  public interface Actions<S> {
    /**
     * Uploads a snapshot, and later calls {@link #uploaded} or {@link #failed}.
     *
     * @param base the task's snapshot in the checkpoint's base, or null to upload everything
     */
    void upload(SnapshotId id, RunningCheckpoint checkpoint, @Nullable S base);

    /** Sends a snapshot's ack. */
    void acknowledge(SnapshotId id, S stored);

    /** Forgets a snapshot that will never be acknowledged, and stops its upload if there is one. */
    void cancel(SnapshotId id);
  }

  private enum Stage {
    /** An earlier process has left the snapshot, and its ack may be in the log already. */
    INHERITED,
    /** No view has announced the snapshot's checkpoint yet. */
    WAITING,
    UPLOADING
  }

  private record Key(long checkpoint, int task) {
    Key(SnapshotId id) {
      this(id.checkpointId(), id.task());
    }
  }

  private final Map<SnapshotId, Stage> stages = new LinkedHashMap<>();
  private final Map<Key, S> stored = new HashMap<>();
  private @Nullable JobView view;

  /** The highest checkpoint that a view has mentioned. */
  private long announced;

  /** Returns an independent machine in the same state. */
  public JobUploads<S> copy() {
    JobUploads<S> copy = new JobUploads<>();
    copy.stages.putAll(stages);
    copy.stored.putAll(stored);
    copy.view = view;
    copy.announced = announced;
    return copy;
  }

  /** Returns the newest view, or null before the first. */
  public @Nullable JobView view() {
    return view;
  }

  /** Takes a view. It cancels what has ended, and begins the uploads whose base is now known. */
  public void view(JobView now, Actions<S> actions) {
    view = now;
    announced = Math.max(announced, now.getSettledCheckpoint());
    Set<Long> bases = new HashSet<>(List.of(now.getCompletedCheckpoint()));
    for (RunningCheckpoint running : now.getRunningList()) {
      announced = Math.max(announced, running.getCheckpointId());
      bases.add(running.getBaseCheckpoint());
    }
    stored
        .keySet()
        .removeIf(key -> hasEnded(key.checkpoint()) && !bases.contains(key.checkpoint()));
    List.copyOf(stages.keySet()).forEach(id -> advance(id, actions));
  }

  /**
   * Takes a snapshot that an earlier process of this agent has left on the disk. It is uploaded if
   * its checkpoint still waits for acks. That is safe because a snapshot belongs to an attempt, and
   * not to the process that took it. Call this before the first view.
   *
   * @param uploaded what that process has uploaded of it, or null
   */
  public void inherited(SnapshotId id, @Nullable S uploaded) {
    stages.put(id, Stage.INHERITED);
    if (uploaded != null) {
      stored.put(new Key(id), uploaded);
    }
  }

  /** Notes what a task has restored. Before a rescale, its number may have been another task's. */
  public void restored(long checkpoint, int task, S snapshot) {
    stored.put(new Key(checkpoint, task), snapshot);
  }

  /** Takes a snapshot that is complete on the disk. */
  public void taken(SnapshotId id, Actions<S> actions) {
    stages.put(id, Stage.WAITING);
    advance(id, actions);
  }

  /** Returns whether the snapshot's upload is wanted, and has not ended. */
  public boolean isUploading(SnapshotId id) {
    return stages.get(id) == Stage.UPLOADING;
  }

  /** Takes the result of an upload. It is acknowledged unless it has been cancelled meanwhile. */
  public void uploaded(SnapshotId id, S snapshot, Actions<S> actions) {
    if (stages.remove(id, Stage.UPLOADING)) {
      stored.put(new Key(id), snapshot);
      actions.acknowledge(id, snapshot);
    }
  }

  /** Takes the failure of an upload, and returns whether its checkpoint is to be declined. */
  public boolean failed(SnapshotId id) {
    return stages.remove(id, Stage.UPLOADING);
  }

  /**
   * Returns whether a snapshot must stay on the disk. Those of the newest completed checkpoint stay
   * for restarts. The caller deletes all others after a view, and after {@link #taken}.
   */
  public boolean keeps(SnapshotId id) {
    return !isOver(id) || (view != null && id.checkpointId() == view.getCompletedCheckpoint());
  }

  private void advance(SnapshotId id, Actions<S> actions) {
    if (isOver(id)) {
      stages.remove(id);
      actions.cancel(id);
      return;
    }
    RunningCheckpoint running = running(id.checkpointId());
    if (running == null || isUploading(id) || !running.getAcksWanted()) {
      return;
    }
    S uploaded = stages.get(id) == Stage.INHERITED ? stored.get(new Key(id)) : null;
    if (uploaded == null) {
      stages.put(id, Stage.UPLOADING);
      actions.upload(id, running, stored.get(new Key(running.getBaseCheckpoint(), id.task())));
    } else {
      stages.remove(id);
      actions.acknowledge(id, uploaded);
    }
  }

  private boolean isOver(SnapshotId id) {
    return view != null && (JobAttempts.isOver(view, id.attempt()) || hasEnded(id.checkpointId()));
  }

  /**
   * Checkpoints may end in any order. One that is higher than all announced ones has not ended; its
   * barrier has merely arrived before its view.
   */
  private boolean hasEnded(long checkpoint) {
    return checkpoint <= announced && running(checkpoint) == null;
  }

  private @Nullable RunningCheckpoint running(long checkpoint) {
    for (RunningCheckpoint one :
        view == null ? List.<RunningCheckpoint>of() : view.getRunningList()) {
      if (one.getCheckpointId() == checkpoint) {
        return one;
      }
    }
    return null;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof JobUploads<?> that
        && announced == that.announced
        && stages.equals(that.stages)
        && stored.equals(that.stored)
        && Objects.equals(view, that.view);
  }

  @Override
  public int hashCode() {
    return Objects.hash(announced, stages, stored, view);
  }
}
