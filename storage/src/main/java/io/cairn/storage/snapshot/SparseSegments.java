package io.cairn.storage.snapshot;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the segments of which a job needs only a small share. A segment is deleted only as a whole,
 * so one old file of a kilobyte would keep 127 MiB in the blob store, and a snapshot may refer to
 * hundreds of segments. The uploads therefore copy the remaining blocks out of such <i>sparse</i>
 * segments, a few with each checkpoint.
 *
 * <p>The tasks of a job on one agent share their segments, so no task can tell by itself which are
 * sparse. A <i>survey</i> adds up what their snapshots of one checkpoint need. A wrong result costs
 * only bandwidth or space. This class is thread-safe.
 */
final class SparseSegments {
  /** A survey visits every block of the state, which is too much for each frequent checkpoint. */
  static final int CHECKPOINTS_PER_SURVEY = 16;

  /** Unneeded bytes are tolerated up to the needed ones divided by this number. */
  private static final int TOLERATED_DIVISOR = 4;

  /** They are also tolerated up to a full segment divided by this number, about 1 MiB. */
  private static final int SEGMENT_DIVISOR = 128;

  /** A segment is worth copying below this share, which frees more bytes than it uploads. */
  private static final double SPARSE_SHARE = 1 / 2.0;

  /** The same for a segment of an earlier attempt, whose rest tasks on other agents may need. */
  private static final double SPARSE_INHERITED_SHARE = 1 / 16.0;

  private final long toleratedBytes;
  private final Map<String, Job> jobs = new HashMap<>();

  private static final class Job {
    /** The lengths of the segments that this process has written, as far as they are needed. */
    final Map<String, Long> lengths = new HashMap<>();

    long attempt;
    long surveyed;
    Map<String, Use> survey = new HashMap<>();
    Set<String> sparse = Set.of();
  }

  /** What the snapshots in a survey need of one segment. */
  private static final class Use {
    long bytes;

    /** Where the last of those bytes is. The segment is at least that long. */
    long end;

    /** Whether the surveyed checkpoint has written to the segment, which may still be open. */
    boolean newest;
  }

  SparseSegments(long segmentBytes) {
    this.toleratedBytes = segmentBytes / SEGMENT_DIVISOR;
  }

  /** Returns the segments that the uploads of a checkpoint should stop using. */
  synchronized Set<String> of(SegmentKey key) {
    Job job = jobs.get(key.jobRoot());
    if (job == null) {
      return Set.of();
    }
    if (!job.survey.isEmpty() && key.checkpointId() > job.surveyed) {
      job.sparse = choose(job);
      job.lengths.keySet().retainAll(job.survey.keySet());
      job.survey = new HashMap<>();
    }
    return job.sparse;
  }

  private Set<String> choose(Job job) {
    record Candidate(String segment, double share, long unneededBytes) {}
    List<Candidate> candidates = new ArrayList<>();
    long needed = 0;
    long unneeded = 0;
    for (Map.Entry<String, Use> entry : job.survey.entrySet()) {
      Use use = entry.getValue();
      needed += use.bytes;
      Long known = job.lengths.get(entry.getKey());
      long length = Math.max(use.end, known == null ? 0 : known);
      double share = (double) use.bytes / length;
      boolean sparse = share < (known == null ? SPARSE_INHERITED_SHARE : SPARSE_SHARE);
      if (!use.newest && (sparse || known != null)) {
        unneeded += length - use.bytes;
        if (sparse) {
          candidates.add(new Candidate(entry.getKey(), share, length - use.bytes));
        }
      }
    }
    candidates.sort(Comparator.comparingDouble(Candidate::share));
    Set<String> chosen = new HashSet<>();
    for (Candidate candidate : candidates) {
      if (unneeded > Math.max(toleratedBytes, needed / TOLERATED_DIVISOR)) {
        chosen.add(candidate.segment());
        unneeded -= candidate.unneededBytes();
      }
    }
    return chosen;
  }

  /**
   * Takes note of the snapshots that a group has written.
   *
   * @param lengths the present length of each segment to which the group has written
   */
  synchronized void written(
      SegmentKey key, Map<String, Long> lengths, List<SnapshotIndex> indexes) {
    if (key.isOfSavepoint()) {
      return;
    }
    Job job = jobs.computeIfAbsent(key.jobRoot(), root -> new Job());
    job.attempt = Math.max(job.attempt, key.attempt());
    job.lengths.putAll(lengths);
    if (job.surveyed == 0 || key.checkpointId() >= job.surveyed + CHECKPOINTS_PER_SURVEY) {
      job.surveyed = key.checkpointId();
      job.survey = new HashMap<>();
    } else if (key.checkpointId() != job.surveyed || job.survey.isEmpty()) {
      return;
    }
    lengths.keySet().forEach(segment -> use(job, segment, 0, 0).newest = true);
    for (SnapshotIndex index : indexes) {
      for (SnapshotIndex.StoredFile file : index.files()) {
        file.blocks().forEach(block -> use(job, block.segment(), block.offset(), block.length()));
      }
      if (index.parent() != null) {
        SnapshotIndex.Location parent = index.parent().location();
        use(job, parent.segment(), parent.offset(), parent.length());
      }
    }
  }

  private static Use use(Job job, String segment, long offset, int length) {
    Use use = job.survey.computeIfAbsent(segment, absent -> new Use());
    use.bytes += length;
    use.end = Math.max(use.end, offset + length);
    return use;
  }

  /** Forgets a job whose attempts have all ended, because its tasks may go to other agents. */
  synchronized void endAttempts(String jobRoot, long last) {
    jobs.computeIfPresent(jobRoot, (root, job) -> job.attempt <= last ? null : job);
  }
}
