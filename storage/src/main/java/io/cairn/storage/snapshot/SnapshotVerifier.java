package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks whether stored snapshots could be restored, without writing any files. An instance
 * remembers what it has checked, so use a new one for each checkpoint. Only one thread may use an
 * instance.
 *
 * <p>A snapshot's files are stored in pieces, called <i>blocks</i>. The snapshot's <i>index</i>
 * lists the locations of these blocks. Blocks and indexes are the entries of <i>segments</i>, which
 * are large files in the blob store. A very small snapshot is instead stored <i>inline</i>, which
 * means inside its {@link StoredSnapshot}.
 */
public final class SnapshotVerifier {

  /** How thorough the check is. */
  public enum Depth {
    /** Verifies the index, and checks that each segment exists and is long enough. */
    SIZES,
    /**
     * Also verifies every block and every file of the snapshot. Afterwards, {@link #verifyRest} can
     * check the remaining bytes of the segments.
     */
    BLOCKS
  }

  private final BlobStore store;
  private final Depth depth;
  private final Map<String, Seen> seen = new TreeMap<>();

  /**
   * What is known about one segment: the name of a task that uses it, and the offsets of its
   * entries that have already been verified.
   */
  private record Seen(String task, Set<Long> offsets) {}

  /** Creates a verifier that reads from the given store. */
  public SnapshotVerifier(BlobStore store, Depth depth) {
    this.store = store;
    this.depth = depth;
  }

  /**
   * A summary of a snapshot that passed the check.
   *
   * @param files the number of files
   * @param blocks the number of blocks, which is 0 for an inline snapshot
   * @param stateBytes the total length of the files
   * @param storedBytes for each segment, how many of its bytes belong to the snapshot. Both the
   *     snapshot's blocks and its index are counted.
   */
  public record Verified(int files, int blocks, long stateBytes, Map<String, Long> storedBytes) {
    /** Copies the map. */
    public Verified {
      storedBytes = Map.copyOf(storedBytes);
    }
  }

  /**
   * Checks one snapshot.
   *
   * @param jobRoot the job's directory in the blob store. Segment paths are relative to it.
   * @param task the task's name for error messages, such as {@code count/3}
   * @throws CorruptSnapshotException if a restore of the snapshot would fail. The exception names
   *     the file, the offset and the task.
   * @throws IOException if the store cannot be read right now. The snapshot may still be intact.
   */
  public Verified verify(String jobRoot, String task, StoredSnapshot snapshot) throws IOException {
    if (snapshot.isInline()) {
      return new Verified(1, 0, snapshot.inline().length(), Map.of());
    }
    SnapshotIndex index = StoredIndexes.read(store, jobRoot, snapshot, task);
    Map<String, Long> ends = new HashMap<>();
    Map<String, Long> bytes = new HashMap<>();
    int blocks = claimAll(ends, bytes, snapshot, index);
    for (Map.Entry<String, Long> end : ends.entrySet()) {
      if (!snapshot.segments().contains(end.getKey())) {
        throw new CorruptSnapshotException(
            jobRoot + "/" + snapshot.segment(),
            snapshot.indexOffset(),
            task,
            "the snapshot's index needs " + end.getKey() + ", which its handle does not list");
      }
      checkLength(jobRoot + "/" + end.getKey(), task, end.getValue());
    }
    if (depth == Depth.BLOCKS) {
      checkBlocks(jobRoot, task, index.files());
      remember(jobRoot, task, snapshot, index);
    }
    return new Verified(index.files().size(), blocks, snapshot.stateBytes(), bytes);
  }

  /**
   * Checks the parts of the segments that {@link #verify} has not read. These are the headers, the
   * footers and the data of other snapshots. Only the segments that the verified snapshots use are
   * checked. Damage in these parts does not prevent restoring the verified snapshots.
   *
   * @return one exception per damaged segment, naming the segment and a task that uses it
   */
  public List<CorruptSnapshotException> verifyRest() throws IOException {
    List<CorruptSnapshotException> damaged = new ArrayList<>();
    for (Map.Entry<String, Seen> one : seen.entrySet()) {
      try {
        Seen known = one.getValue();
        new SegmentVerifier(store).verifyRest(one.getKey(), known.task(), known.offsets());
      } catch (CorruptSnapshotException e) {
        damaged.add(e);
      }
    }
    return damaged;
  }

  private void remember(String jobRoot, String task, StoredSnapshot snapshot, SnapshotIndex index) {
    for (String segment : snapshot.segments()) {
      seen.computeIfAbsent(jobRoot + "/" + segment, path -> new Seen(task, new HashSet<>()));
    }
    note(jobRoot + "/" + snapshot.segment(), snapshot.indexOffset());
    for (SnapshotIndex.StoredFile file : index.files()) {
      file.blocks().forEach(block -> note(jobRoot + "/" + block.segment(), block.offset()));
    }
  }

  private void note(String path, long offset) {
    Seen known = seen.get(path);
    if (known != null) {
      known.offsets().add(offset);
    }
  }

  /** Returns how long one of a snapshot's segments must be at least. This reads the index. */
  public static long neededLength(
      BlobStore store, String jobRoot, StoredSnapshot snapshot, String segment) throws IOException {
    Map<String, Long> ends = new HashMap<>();
    claimAll(ends, new HashMap<>(), snapshot, StoredIndexes.read(store, jobRoot, snapshot, ""));
    return ends.getOrDefault(segment, 0L);
  }

  /** Notes the end and the bytes of all entries that a snapshot needs, and counts its blocks. */
  private static int claimAll(
      Map<String, Long> ends,
      Map<String, Long> bytes,
      StoredSnapshot snapshot,
      SnapshotIndex index) {
    claim(ends, bytes, snapshot.segment(), snapshot.indexOffset(), snapshot.indexLength());
    if (index.parent() != null) {
      SnapshotIndex.Location parent = index.parent().location();
      claim(ends, bytes, parent.segment(), parent.offset(), parent.length());
    }
    int blocks = 0;
    for (SnapshotIndex.StoredFile file : index.files()) {
      blocks += file.blocks().size();
      for (SnapshotIndex.Block block : file.blocks()) {
        claim(ends, bytes, block.segment(), block.offset(), block.length());
      }
    }
    return blocks;
  }

  private static void claim(
      Map<String, Long> ends, Map<String, Long> bytes, String segment, long offset, int length) {
    ends.merge(segment, offset + length, Math::max);
    bytes.merge(segment, (long) length, Long::sum);
  }

  private void checkLength(String path, String task, long needed) throws IOException {
    try (BlobInput in = store.open(path)) {
      if (in.length() < needed) {
        throw new CorruptSnapshotException(
            path, in.length(), task, "the file ends here, " + needed + " bytes are needed");
      }
    } catch (NoSuchFileException e) {
      CorruptSnapshotException corrupt =
          new CorruptSnapshotException(path, 0, task, "the file is missing");
      corrupt.initCause(e);
      throw corrupt;
    }
  }

  private void checkBlocks(String jobRoot, String task, List<SnapshotIndex.StoredFile> files)
      throws IOException {
    try (SegmentInputs segments = new SegmentInputs(store, jobRoot)) {
      ParallelFiles.forEach(files, () -> new BlockReader(segments, task)::check);
    }
  }
}
