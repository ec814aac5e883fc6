package io.cairn.coordinator.protocol.snapshot;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.Hashed;
import org.jspecify.annotations.Nullable;

/**
 * One task's progress in a checkpoint. An instance is also called a row, because a checkpoint holds
 * one for each task.
 *
 * @param task the task's number in the job
 * @param phase the phase of its snapshot
 * @param localLogged whether the Raft log recorded the phase LOCAL (the snapshot is on the agent's
 *     disk) at some time before the task's ack
 * @param handle the location of the snapshot; present if and only if the phase is ACKED
 * @param stats the snapshot's metrics, or {@link SnapshotStats#NONE} before the ack
 * @param sinceWallMillis when the task entered this phase, or 0 for ACKED; it is only displayed,
 *     and is not part of the state's hash
 */
public record TaskProgress(
    int task,
    SnapshotPhase phase,
    boolean localLogged,
    @Nullable SnapshotHandle handle,
    SnapshotStats stats,
    long sinceWallMillis)
    implements Hashed {
  /**
   * The partial hash with which the hash of every row begins. It is mutable, so it must be copied
   * before use. Computing it only once saves time, because every replica hashes a row for every
   * ack.
   */
  private static final Hash64 KIND = Hash64.of("progress");

  /** Checks that the handle is present if and only if the phase is ACKED. */
  public TaskProgress {
    if ((phase == SnapshotPhase.ACKED) != (handle != null)) {
      throw new IllegalArgumentException(
          "a task's snapshot must have a handle if and only if it is ACKED");
    }
  }

  /** Creates a row without the time at which the task entered its phase. */
  public TaskProgress(
      int task,
      SnapshotPhase phase,
      boolean localLogged,
      @Nullable SnapshotHandle handle,
      SnapshotStats stats) {
    this(task, phase, localLogged, handle, stats, 0);
  }

  /** Returns whether the snapshot is durable in the blob store. */
  public boolean isAcked() {
    return phase == SnapshotPhase.ACKED;
  }

  @Override
  public long stateHash() {
    Hash64 hash = KIND.copy().add(task).add(phase.code()).add(localLogged);
    hash.add(stats.alignMillis()).add(stats.localMillis());
    hash.add(stats.uploadMillis()).add(stats.uploadedBytes()).add(handle != null);
    if (stats.underReplicatedFiles() > 0) {
      hash.add(stats.underReplicatedFiles());
    }
    if (handle != null) {
      handle.addTo(hash);
    }
    return hash.end();
  }
}
