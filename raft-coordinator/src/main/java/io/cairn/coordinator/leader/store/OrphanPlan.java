package io.cairn.coordinator.leader.store;

import java.util.List;
import java.util.stream.Stream;

/**
 * A plan for cleaning up the blob store. It lists the orphans, which are files that will never be
 * needed. It also lists the files that are kept although no checkpoint is known to need them.
 * Creating a plan deletes nothing.
 *
 * <p>A checkpoint consists of a metadata file and of segments, which are the files with the tasks'
 * snapshot data.
 *
 * @param delete the orphans in the order of deletion, with metadata before segments
 * @param keep the files that are kept although the Raft log does not account for them, each with
 *     the reason
 * @param space for each job, the size of its retained segments compared with the size of its state
 */
public record OrphanPlan(List<Orphan> delete, List<Kept> keep, List<JobSpace> space) {
  /** Copies the lists. */
  public OrphanPlan {
    delete = List.copyOf(delete);
    keep = List.copyOf(keep);
    space = List.copyOf(space);
  }

  /** Why a file is an orphan. */
  public enum Why {
    /**
     * The checkpoint for which the segment was written has ended, and no checkpoint refers to the
     * segment. This happens if an upload was abandoned, or if its ack came too late.
     */
    DEAD_UPLOAD,
    /**
     * The metadata belongs to a discarded checkpoint. This happens if a leader crashed, or if a
     * leader wrote the file after the checkpoint had been discarded.
     */
    DEAD_METADATA,
    /** No job uses the library or can come to use it, and no metadata in the store names it. */
    UNUSED_LIBRARY
  }

  /**
   * A file or directory to delete.
   *
   * @param path the path of a segment, of a library or of a checkpoint's directory, below the
   *     store's root
   * @param bytes the size of the file, or of all files in the directory
   * @param detail an explanation for people
   */
  public record Orphan(String path, Why why, long bytes, String detail) {}

  /** A file that is kept for a person to look at. */
  public record Kept(String path, long bytes, String reason) {}

  /**
   * The storage that a job uses.
   *
   * @param job the job's id
   * @param liveBytes the size of all segments that retained or running checkpoints refer to
   * @param stateBytes full size of the newest COMPLETED checkpoint
   */
  public record JobSpace(long job, long liveBytes, long stateBytes) {
    /** Returns how many bytes are stored for each byte of state, or 0 if there is no state. */
    public double amplification() {
      return stateBytes == 0 ? 0 : (double) liveBytes / stateBytes;
    }
  }

  /** Returns this plan, followed by another one. */
  OrphanPlan plus(OrphanPlan other) {
    return new OrphanPlan(
        Stream.concat(delete.stream(), other.delete.stream()).toList(),
        Stream.concat(keep.stream(), other.keep.stream()).toList(),
        Stream.concat(space.stream(), other.space.stream()).toList());
  }

  /** Returns the total size of the orphans. */
  public long bytes() {
    return delete.stream().mapToLong(Orphan::bytes).sum();
  }
}
