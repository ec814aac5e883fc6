package io.cairn.agent.snapshot;

import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.protocol.v1.TaskCopy;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far one copy of the {@link Copier} is behind its task, and when the copy next needs
 * work. A copy holds the snapshot files of one task that runs on another agent. All times are
 * milliseconds of one monotonic clock. This class is not thread-safe.
 */
final class CopyProgress {
  /**
   * How long a copy is kept after the leader has stopped asking for it. After a rescale, the copies
   * of the new tasks take most of their files from the copies of the old tasks.
   */
  static final long LINGER_MILLIS = 60_000;

  /**
   * The pause after a failure. A newer checkpoint ends the pause, because a new snapshot often
   * removes the cause of the failure.
   */
  static final long RETRY_MILLIS = 1_000;

  static final long NEVER = Long.MAX_VALUE;

  /** A snapshot that the leader has asked for. */
  record Wanted(long checkpointId, String root, SnapshotHandle handle) {}

  private @Nullable Wanted wanted;
  private long copiedCheckpoint;
  private long missingBytes;
  private String trouble = "";
  private boolean busy;
  private long dueMillis = NEVER;

  /** The arrival time of the leader's oldest request that has not been met yet. */
  private long behindSinceMillis = NEVER;

  /** The arrival time of the first request since the current step of copying began. */
  private long supersededMillis = NEVER;

  /** Returns the snapshot to copy, or null if the copy is not wanted. */
  @Nullable Wanted wanted() {
    return wanted;
  }

  /** Returns when the copy needs its next step, or is to be deleted if it is not wanted. */
  long dueMillis() {
    return busy ? NEVER : dueMillis;
  }

  void want(Wanted snapshot, long now) {
    if (snapshot.equals(wanted)) {
      return;
    }
    if (copiedCheckpoint == 0 && missingBytes == 0) {
      missingBytes = snapshot.handle().getStateBytes();
    }
    wanted = snapshot;
    dueMillis = Math.min(dueMillis, now);
    behindSinceMillis = Math.min(behindSinceMillis, now);
    supersededMillis = Math.min(supersededMillis, now);
  }

  /** Notes that the copy is not wanted any more, and is to be deleted at the given time. */
  void release(long deleteAtMillis) {
    dueMillis = wanted == null ? Math.min(dueMillis, deleteAtMillis) : deleteAtMillis;
    wanted = null;
    behindSinceMillis = NEVER;
    trouble = "";
  }

  void workBegins() {
    busy = true;
    supersededMillis = NEVER;
  }

  /** Records a step towards the given snapshot, which may no longer be the wanted one. */
  void advanced(Wanted towards, long missing, long now) {
    busy = false;
    trouble = "";
    missingBytes = missing;
    if (missing == 0) {
      copiedCheckpoint = towards.checkpointId();
    }
    if (wanted != null) {
      boolean done = missing == 0 && towards.equals(wanted);
      dueMillis = done ? NEVER : now;
      if (missing == 0) {
        behindSinceMillis = done ? NEVER : supersededMillis;
      }
    }
  }

  /**
   * Records a failed step. If a newer snapshot is wanted by now, the failure is not reported,
   * because the blob store may simply have deleted the older one.
   */
  void failed(Wanted towards, String why, long now) {
    busy = false;
    if (towards.equals(wanted)) {
      trouble = why;
      dueMillis = now + RETRY_MILLIS;
    }
  }

  /** Records that the copy's files are gone. Returns whether the copy is wanted again by now. */
  boolean deleted() {
    busy = false;
    copiedCheckpoint = 0;
    missingBytes = wanted == null ? 0 : wanted.handle().getStateBytes();
    return wanted != null;
  }

  TaskCopy report(CopyId id, long now) {
    return TaskCopy.newBuilder()
        .setTask(id.task())
        .setCheckpointId(copiedCheckpoint)
        .setBehindMillis(behindSinceMillis == NEVER ? 0 : now - behindSinceMillis)
        .setMissingBytes(missingBytes)
        .setTrouble(trouble)
        .build();
  }
}
