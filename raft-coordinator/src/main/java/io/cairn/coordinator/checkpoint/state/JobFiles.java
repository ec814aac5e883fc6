package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.snapshot.SegmentPath;
import io.cairn.coordinator.checkpoint.snapshot.SegmentSet;
import io.cairn.coordinator.checkpoint.value.Editable;
import org.pcollections.TreePMap;

/**
 * Which segments of a job are needed and which may be deleted. The two never intersect, and what is
 * condemned never becomes live again.
 *
 * @param holders per live segment, the number of checkpoints that hold it; derived from their
 *     segments
 * @param condemned to be deleted; irrevocable
 * @param missing live segments that the blob store has lost, as far as the leader has looked
 */
@Editable
public record JobFiles(
    TreePMap<SegmentPath, Integer> holders, SegmentSet condemned, SegmentSet missing)
    implements JobFilesEdit.With {
  /** No files. */
  public static final JobFiles EMPTY =
      new JobFiles(TreePMap.empty(), SegmentSet.EMPTY, SegmentSet.EMPTY);

  /** With the holders counted from the checkpoints' segments, when a snapshot is read. */
  public static JobFiles of(Iterable<CheckpointState> checkpoints, SegmentSet condemned) {
    JobFiles files = new JobFiles(TreePMap.empty(), condemned, SegmentSet.EMPTY);
    for (CheckpointState checkpoint : checkpoints) {
      for (SegmentPath path : checkpoint.segments().all()) {
        files = files.plusHolder(path);
      }
    }
    return files;
  }

  /** Whether a checkpoint holds the segment. */
  public boolean isLive(SegmentPath path) {
    return holders.containsKey(path);
  }

  /** One more checkpoint holds the segment. */
  public JobFiles plusHolder(SegmentPath path) {
    return new JobFiles(holders.plus(path, holders.getOrDefault(path, 0) + 1), condemned, missing);
  }

  /** A checkpoint lets go of its segments; those nobody else holds are condemned. */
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

  /** Whether some of these segments are missing. */
  public boolean lacks(SegmentSet some) {
    for (SegmentPath path : missing.all()) {
      if (some.contains(path)) {
        return true;
      }
    }
    return false;
  }
}
