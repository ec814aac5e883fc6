package io.cairn.storage.state.compaction;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;

/**
 * Describes a <i>live</i> SST file, which is a file that RocksDB's manifest lists.
 *
 * @param name the file's name in the database's directory
 * @param family the name of the column family
 * @param rows the number of entries including deletions, or 0 if RocksDB has not read that number
 * @param compacting whether a compaction is reading the file
 * @param smallest the smallest key, which may be the start of a range tombstone
 * @param largest the largest key, which may be the end of a range tombstone
 */
@SuppressWarnings("ArrayRecordComponent")
public // Nothing changes the keys or compares these records.
record SstFile(
    String name,
    String family,
    int level,
    long bytes,
    long rows,
    long deletions,
    boolean compacting,
    byte[] smallest,
    byte[] largest) {

  public static final String SUFFIX = ".sst";

  /** Returns the number in the file's name. A file that was flushed later has a higher one. */
  long number() {
    return Long.parseLong(name.substring(0, name.length() - SUFFIX.length()));
  }

  /** Returns the live files of all column families. */
  public static List<SstFile> live(RocksDB db) {
    return db.getLiveFilesMetaData().stream().map(SstFile::of).toList();
  }

  /** Returns the live files of one column family. */
  public static List<SstFile> live(RocksDB db, String family) {
    return live(db).stream().filter(file -> file.family.equals(family)).toList();
  }

  /** Returns the size of all SST files in the directory of a database that is not open. */
  public static long bytesIn(Path directory) {
    File[] files = directory.toFile().listFiles((parent, name) -> name.endsWith(SUFFIX));
    return files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
  }

  private static SstFile of(LiveFileMetaData file) {
    return new SstFile(
        file.fileName().substring(file.fileName().lastIndexOf('/') + 1),
        new String(file.columnFamilyName(), StandardCharsets.UTF_8),
        file.level(),
        file.size(),
        file.numEntries(),
        file.numDeletions(),
        file.beingCompacted(),
        file.smallestKey(),
        file.largestKey());
  }
}
