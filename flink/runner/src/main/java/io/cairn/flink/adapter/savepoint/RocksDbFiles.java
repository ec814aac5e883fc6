package io.cairn.flink.adapter.savepoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.flink.adapter.state.KeyedStateWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.runtime.state.IncrementalKeyedStateHandle.HandleAndLocalPath;
import org.apache.flink.runtime.state.IncrementalRemoteKeyedStateHandle;
import org.apache.flink.runtime.state.KeyGroupRange;
import org.apache.flink.runtime.state.KeyedBackendSerializationProxy;
import org.apache.flink.runtime.state.metainfo.StateMetaInfoSnapshot;
import org.apache.flink.util.FileUtils;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Imports the database of one subtask of Flink's RocksDB backend. Incremental checkpoints, full
 * checkpoints and native savepoints all consist of such databases. Each state is a column family,
 * whose rows have the bytes of the entries of a canonical savepoint.
 *
 * <p>The files are downloaded, and the copy is opened with the agent's RocksDB, which reads what
 * Flink's forks of RocksDB write. Flink's own classes for a restore need those forks, and a process
 * can load only one RocksDB.
 *
 * <p>Only tasks may load this class, because the client that plans a job may have no RocksDB.
 */
final class RocksDbFiles {
  /** The merge operator with which Flink appends to a list. It puts a comma between elements. */
  private static final String APPENDING = "stringappendtest";

  /** A scan needs one file of each sorted run at a time. Each open file has its index in memory. */
  private static final int MAX_OPEN_FILES = 64;

  private static final int BUFFER_BYTES = 256 << 10;

  private RocksDbFiles() {}

  /**
   * Copies the key groups that a task shares with a database. It needs disk space for the whole
   * database until it returns.
   *
   * @param owned the task's key groups
   * @param scratch a local directory of the task
   */
  static void read(
      IncrementalRemoteKeyedStateHandle handle,
      KeyGroupRange owned,
      KeyedTarget target,
      Path scratch)
      throws IOException {
    Path copy = Files.createTempDirectory(scratch, "flink-rocksdb-");
    Closeable deletion = () -> FileUtils.deleteDirectory(copy.toFile());
    try (deletion) {
      for (HandleAndLocalPath file : SavepointFiles.filesOf(handle)) {
        download(file, copy);
      }
      KeyedBackendSerializationProxy<?> header =
          KeyedTarget.readHeader(handle.getMetaDataStateHandle(), target.loader());
      // After a rescale on Flink, a database may still have old rows outside of its own range.
      copyStates(copy, header, handle.getKeyGroupRange().getIntersection(owned), target);
    } catch (RocksDBException e) {
      throw new IOException(
          "RocksDB cannot read its files, so start from another checkpoint or savepoint: "
              + e.getMessage(),
          e);
    }
  }

  private static void download(HandleAndLocalPath file, Path directory) throws IOException {
    Path local = directory.resolve(file.getLocalPath());
    if (!directory.equals(local.getParent())) {
      throw new IOException("the metadata is damaged: it names the file " + file.getLocalPath());
    }
    byte[] buffer = new byte[BUFFER_BYTES];
    try (InputStream in = file.getHandle().openInputStream();
        OutputStream out = Files.newOutputStream(local)) {
      for (int length; (length = in.read(buffer)) >= 0; ) {
        KeyedStateFile.checkInterrupt();
        out.write(buffer, 0, length);
      }
    }
  }

  private static void copyStates(
      Path directory,
      KeyedBackendSerializationProxy<?> header,
      KeyGroupRange range,
      KeyedTarget target)
      throws IOException, RocksDBException {
    List<KeyedStateWriter.Entries> states = target.declare(header);
    List<ColumnFamilyHandle> families = new ArrayList<>();
    try (DBOptions options = new DBOptions();
        ColumnFamilyOptions ofFamily = new ColumnFamilyOptions();
        Slice end = new Slice(target.prefixOf(range.getEndKeyGroup() + 1));
        ReadOptions scan = new ReadOptions()) {
      options.setMaxOpenFiles(MAX_OPEN_FILES);
      ofFamily.setMergeOperatorName(APPENDING);
      scan.setFillCache(false).setIterateUpperBound(end);
      List<ColumnFamilyDescriptor> names = new ArrayList<>();
      for (StateMetaInfoSnapshot state : header.getStateMetaInfoSnapshots()) {
        names.add(new ColumnFamilyDescriptor(state.getName().getBytes(UTF_8), ofFamily));
      }
      names.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, ofFamily));
      // Closing the database also closes the handles of its column families.
      try (RocksDB db = RocksDB.openReadOnly(options, directory.toString(), names, families)) {
        for (int i = 0; i < states.size(); i++) {
          try (RocksIterator rows = db.newIterator(families.get(i), scan)) {
            rows.seek(target.prefixOf(range.getStartKeyGroup()));
            copyRows(rows, states.get(i));
          }
        }
      }
    }
  }

  private static void copyRows(RocksIterator rows, KeyedStateWriter.Entries state)
      throws IOException, RocksDBException {
    for (; rows.isValid(); rows.next()) {
      KeyedStateFile.checkInterrupt();
      state.add(rows.key(), rows.value());
    }
    // A damaged block ends the iteration just as the last row does.
    rows.status();
  }
}
