package io.cairn.agent.snapshot;

import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.storage.snapshot.SnapshotMirror;
import java.io.IOException;
import java.util.Collection;

/**
 * The place where the {@link Copier} keeps its copies. A copy holds the snapshot files of one task
 * that runs on another agent. Implementations are thread-safe. The copier never has two calls for
 * the same copy running at once.
 */
public interface CopyDisk {
  /** Returns the copies that are on the disk. It does not block. */
  Collection<CopyId> copies();

  /** Returns whether tasks of this job are being restored on this agent. It does not block. */
  boolean isRestoring(long jobId);

  /**
   * Brings a copy one bounded step closer to a snapshot, and creates the copy if necessary.
   *
   * @param root the directory in the blob store to which the handle's paths are relative
   */
  SnapshotMirror.Progress advance(CopyId copy, String root, SnapshotHandle handle)
      throws IOException;

  /** Deletes a copy. */
  void delete(CopyId copy) throws IOException;
}
