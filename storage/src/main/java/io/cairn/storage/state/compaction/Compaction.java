package io.cairn.storage.state.compaction;

import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * A compaction whose input files were chosen by Cairn and not by RocksDB.
 *
 * @param inputs the names of the files to merge. RocksDB adds the older files that overlap them,
 *     down to the output level.
 * @param fileBytes the size at which an output file is closed and the next one is begun
 */
public record Compaction(List<String> inputs, int outputLevel, long fileBytes) {

  public Compaction {
    inputs = List.copyOf(inputs);
  }

  /** Runs the compaction on the calling thread, and returns the paths of its output files. */
  public List<String> run(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
    try (CompactionOptions options = new CompactionOptions()) {
      options.setOutputFileSizeLimit(fileBytes);
      return db.compactFiles(options, family, inputs, outputLevel, 0, null);
    }
  }
}
