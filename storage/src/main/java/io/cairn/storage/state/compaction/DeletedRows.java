package io.cairn.storage.state.compaction;

import io.cairn.api.KeyGroupRange;
import io.cairn.storage.state.rows.CurrentKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Status;

/**
 * Finds the column families that need a <i>purge</i>, which is a full compaction for the sake of
 * their deleted rows.
 *
 * <p>A deleted row leaves the disk only when a compaction merges it with its tombstone. Ordinary
 * compactions are caused by flushes, so a state that is no longer written to would keep its deleted
 * and expired rows for ever. A family is therefore purged in two cases:
 *
 * <ul>
 *   <li>Its files have not changed between two checks, and a quarter of its rows are deleted. A
 *       family that is being written to is left to the ordinary compactions, which cost less.
 *   <li>It has any tombstone, and its oldest files are older than {@link #MAX_AGE}.
 * </ul>
 *
 * <p>Only the task thread that owns the state store may use this class.
 */
public final class DeletedRows {

  public static final int SNAPSHOTS_PER_CHECK = 10;

  /** This is also the age at which RocksDB rewrites the files that it compacts itself. */
  public static final Duration MAX_AGE = Duration.ofDays(30);

  private static final Duration AGE_CHECK_INTERVAL = Duration.ofHours(1);

  /** A purge is worth its cost if it frees the family's size divided by this number. */
  private static final int DELETED_DIVISOR = 4;

  /** A family below the size of an output file divided by this number, 1 MiB, is not worth it. */
  private static final int SMALLEST_FAMILY_DIVISOR = 16;

  /** The number of key groups in which range deletions are measured. Each costs one seek. */
  private static final int SAMPLED_GROUPS = 16;

  /** The most tombstones that one of those seeks passes, so that it cannot hold the task up. */
  private static final int MAX_SKIPPED_ENTRIES = 10_000;

  private static final String VERSION = "rocksdb.current-super-version-number";

  private final RocksDB db;
  private final Path directory;
  private final CompactionSettings settings;
  private Map<String, Seen> seen = Map.of();
  private int snapshots;
  private long nextAgeCheckNanos = System.nanoTime();

  /**
   * What the last check has found in a family.
   *
   * @param version a number that changes with each flush and compaction
   * @param examined whether that version is known to have few deleted rows
   */
  private record Seen(long version, boolean examined) {}

  public DeletedRows(RocksDB db, Path directory, CompactionSettings settings) {
    this.db = db;
    this.directory = directory;
    this.settings = settings;
  }

  /** Counts a snapshot, and returns those of the given families that need a purge now. */
  public List<ColumnFamilyHandle> atSnapshot(List<ColumnFamilyHandle> families)
      throws RocksDBException {
    snapshots = (snapshots + 1) % SNAPSHOTS_PER_CHECK;
    if (snapshots != 0) {
      return List.of();
    }
    boolean checksAge = System.nanoTime() - nextAgeCheckNanos >= 0;
    if (checksAge) {
      nextAgeCheckNanos = System.nanoTime() + AGE_CHECK_INTERVAL.toNanos();
    }
    List<ColumnFamilyHandle> due = new ArrayList<>();
    Map<String, Seen> now = new HashMap<>();
    @Nullable List<SstFile> live = null; // Listing thousands of files takes milliseconds.
    for (ColumnFamilyHandle family : families) {
      String name = new String(family.getName(), StandardCharsets.UTF_8);
      long version = db.getLongProperty(family, VERSION);
      Seen before = seen.get(name);
      boolean quiet = before != null && before.version() == version;
      boolean examined = new Seen(version, true).equals(before);
      if (checksAge || (quiet && !examined)) {
        live = live == null ? SstFile.live(db) : live;
        List<SstFile> files = live.stream().filter(file -> file.family().equals(name)).toList();
        if (files.stream().noneMatch(SstFile::compacting)) {
          boolean needed = needsPurge(family, files, quiet && !examined);
          examined = quiet && !needed;
          if (needed) {
            due.add(family);
          }
        }
      }
      now.put(name, new Seen(version, examined));
    }
    seen = now;
    return due;
  }

  private boolean needsPurge(ColumnFamilyHandle family, List<SstFile> files, boolean quiet)
      throws RocksDBException {
    if (files.stream().allMatch(file -> file.deletions() == 0)) {
      return false;
    }
    long bytes = files.stream().mapToLong(SstFile::bytes).sum();
    return isOld(files)
        || (quiet
            && bytes >= settings.fileBytes() / SMALLEST_FAMILY_DIVISOR
            && (hasManyTombstones(files) || hasLargeDeletedRanges(family)));
  }

  /** A file's age counts from the time when it was written or downloaded to this disk. */
  private boolean isOld(List<SstFile> files) {
    SstFile oldest = files.stream().max(Comparator.comparingInt(SstFile::level)).orElseThrow();
    long writtenMillis = directory.resolve(oldest.name()).toFile().lastModified();
    // The time of a file that a compaction has just deleted is 0.
    return writtenMillis > 0 && System.currentTimeMillis() - writtenMillis > MAX_AGE.toMillis();
  }

  /** Estimates the number of values in the files that RocksDB has not counted from their size. */
  private static boolean hasManyTombstones(List<SstFile> files) {
    long tombstones = 0;
    long values = 0;
    long countedBytes = 0;
    long uncountedBytes = 0;
    for (SstFile file : files) {
      tombstones += file.deletions();
      values += file.rows() - file.deletions();
      countedBytes += file.rows() > file.deletions() ? file.bytes() : 0;
      uncountedBytes += file.rows() == 0 ? file.bytes() : 0;
    }
    double all = values * (1 + (double) uncountedBytes / Math.max(1, countedBytes));
    return tombstones * DELETED_DIVISOR >= all;
  }

  /**
   * Measures what range tombstones hide. Windows, timers and blocks are deleted oldest first, so
   * those rows lie between the start of a key group and its first remaining row.
   */
  private boolean hasLargeDeletedRanges(ColumnFamilyHandle family) throws RocksDBException {
    KeyGroupRange range = settings.range();
    byte[] end = CurrentKey.groupPrefix(range.last() + 1);
    long deleted = 0;
    int group = range.first();
    try (Slice bound = new Slice(end);
        ReadOptions options =
            new ReadOptions()
                .setIterateUpperBound(bound)
                .setFillCache(false)
                .setMaxSkippableInternalKeys(MAX_SKIPPED_ENTRIES);
        RocksIterator rows = db.newIterator(family, options)) {
      for (int seeks = 0; seeks < SAMPLED_GROUPS && group <= range.last(); seeks++) {
        byte[] start = CurrentKey.groupPrefix(group);
        rows.seek(start);
        rows.status();
        byte[] first = rows.isValid() ? rows.key() : end;
        deleted += bytesBetween(family, start, first);
        group = Math.min(range.last(), ByteBuffer.wrap(first).getChar()) + 1;
      }
    } catch (RocksDBException e) {
      if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
        throw e;
      }
    }
    byte[] from = CurrentKey.groupPrefix(range.first());
    return deleted > 0
        && deleted * DELETED_DIVISOR >= bytesBetween(family, from, CurrentKey.groupPrefix(group));
  }

  private long bytesBetween(ColumnFamilyHandle family, byte[] from, byte[] until) {
    try (Slice start = new Slice(from);
        Slice limit = new Slice(until)) {
      List<Range> ranges = List.of(new Range(start, limit));
      return db.getApproximateSizes(family, ranges, SizeApproximationFlag.INCLUDE_FILES)[0];
    }
  }
}
