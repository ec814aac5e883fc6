package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import java.util.List;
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
public record JobFiles(
    TreePMap<SegmentPath, Integer> holders, SegmentSet condemned, SegmentSet missing) {
  /** The files of a job without checkpoints. */
  public static final JobFiles EMPTY =
      new JobFiles(TreePMap.empty(), SegmentSet.EMPTY, SegmentSet.EMPTY);

  /** Counts the holders of each segment. */
  static JobFiles of(Iterable<CheckpointState> checkpoints) {
    JobFiles files = EMPTY;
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
  JobFiles plusHolder(SegmentPath path) {
    return new JobFiles(holders.plus(path, holders.getOrDefault(path, 0) + 1), condemned, missing);
  }

  /**
   * Releases the segments of a checkpoint. Those that no other checkpoint refers to are condemned.
   */
  JobFiles minusHolders(SegmentSet released) {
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

  /** Releases the segments of a checkpoint, and condemns none of them. */
  JobFiles orphaning(SegmentSet released) {
    JobFiles next = minusHolders(released);
    return new JobFiles(next.holders, condemned, next.missing);
  }

  JobFiles minusDeleted(List<SegmentPath> deleted) {
    SegmentSet left = condemned;
    for (SegmentPath path : deleted) {
      left = left.minus(path);
    }
    return new JobFiles(holders, left, missing);
  }

  /** Replaces the missing segments by those of the list that are live. */
  JobFiles missing(List<SegmentPath> lost) {
    SegmentSet needed = SegmentSet.EMPTY;
    for (SegmentPath path : lost) {
      needed = isLive(path) ? needed.plus(path) : needed;
    }
    return new JobFiles(holders, condemned, needed);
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
