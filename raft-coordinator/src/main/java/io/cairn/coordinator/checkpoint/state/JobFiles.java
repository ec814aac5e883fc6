package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.snapshot.SegmentPath;
import io.cairn.coordinator.checkpoint.snapshot.SegmentSet;
import io.cairn.coordinator.checkpoint.value.Editable;
import org.pcollections.TreePMap;

/**
 * Tracks which segments of a job are needed and which may be deleted. A segment is a file in the
 * blob store that holds snapshot data of tasks. It is <em>live</em> while a checkpoint refers to
 * it, and <em>condemned</em> afterwards. A condemned segment never becomes live again.
 *
 * @param holders for each live segment, the number of checkpoints that refer to it; derived from
 *     the checkpoints
 * @param condemned the segments that are to be deleted
 * @param missing the live segments that the leader has found to be lost or damaged
 */
@Editable
public record JobFiles(
    TreePMap<SegmentPath, Integer> holders, SegmentSet condemned, SegmentSet missing)
    implements JobFilesEdit.With {
  /** The files of a job without checkpoints. */
  public static final JobFiles EMPTY =
      new JobFiles(TreePMap.empty(), SegmentSet.EMPTY, SegmentSet.EMPTY);

  /** Rebuilds the reference counts from the checkpoints, when a Raft snapshot is read. */
  public static JobFiles of(Iterable<CheckpointState> checkpoints, SegmentSet condemned) {
    JobFiles files = new JobFiles(TreePMap.empty(), condemned, SegmentSet.EMPTY);
    for (CheckpointState checkpoint : checkpoints) {
      for (SegmentPath path : checkpoint.segments().all()) {
        files = files.plusHolder(path);
      }
    }
    return files;
  }

  /** Returns whether a checkpoint refers to the segment. */
  public boolean isLive(SegmentPath path) {
    return holders.containsKey(path);
  }

  /** Counts one more checkpoint that refers to the segment. */
  public JobFiles plusHolder(SegmentPath path) {
    return new JobFiles(holders.plus(path, holders.getOrDefault(path, 0) + 1), condemned, missing);
  }

  /**
   * Releases the segments of a checkpoint. Those that no other checkpoint refers to are condemned.
   */
  public JobFiles minusHolders(SegmentSet released) {
    TreePMap<SegmentPath, Integer> left = holders;
    SegmentSet doomed = condemned;
    SegmentSet lost = missing;
    for (SegmentPath path : released.all()) {
      int count = left.getOrDefault(path, 1);
      if (count > 1) {
        left = left.plus(path, count - 1);
      } else {
        left = left.minus(path);
        doomed = doomed.plus(path);
        lost = lost.minus(path);
      }
    }
    return new JobFiles(left, doomed, lost);
  }

  /** Returns whether any of these segments is missing. */
  public boolean lacks(SegmentSet some) {
    for (SegmentPath path : missing.all()) {
      if (some.contains(path)) {
        return true;
      }
    }
    return false;
  }
}
