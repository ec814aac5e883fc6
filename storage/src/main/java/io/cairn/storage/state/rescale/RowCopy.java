package io.cairn.storage.state.rescale;

import io.cairn.api.KeyGroupRange;
import io.cairn.storage.state.database.StateDatabase;
import io.cairn.storage.state.database.StateDirectories;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.SstFileWriter;

/**
 * Moves keyed state in a rescale by copying each <i>row</i>, which is a key-value pair in RocksDB.
 * This is the slow fallback for when RocksDB cannot import the old tasks' files as they are.
 *
 * <p>It reads the rows from the old tasks' databases in order, writes them to SST files, and
 * ingests those files into the new task's database. It runs on a single thread.
 */
final class RowCopy {

  /** The size of the SST files. They are large so that few are needed. */
  private static final long FILE_BYTES = 64L << 20;

  private static final long READ_AHEAD_BYTES = 2L << 20;

  private final StateDatabase target;
  private final List<StateDatabase> old;
  private final RescaleRequest request;
  private final List<StatePart> parts;

  private RowCopy(
      StateDatabase target,
      List<StateDatabase> old,
      List<StatePart> parts,
      RescaleRequest request) {
    this.target = target;
    this.old = old;
    this.parts = parts;
    this.request = request;
  }

  /** Implements {@link FamilyMove#move}. */
  static void move(List<StatePart> parts, RescaleRequest request)
      throws IOException, RocksDBException {
    List<StateDatabase> old = new ArrayList<>();
    try (StateDatabase target =
        StateDatabase.openWithoutCompaction(
            StateDirectories.database(request.target()), request.settings())) {
      PartSchemas schemas = new PartSchemas(target.schemas());
      SortedSet<String> states = new TreeSet<>();
      for (StatePart part : parts) {
        StateSettings settings = request.settings().withRange(part.range());
        StateDatabase database =
            StateDatabase.openWithoutCompaction(
                StateDirectories.database(part.directory()), settings);
        old.add(database);
        schemas.take(database.schemas(), part.range());
        states.addAll(database.stateHandles().keySet());
      }
      Path files = request.target().resolve("copied");
      Files.createDirectory(files);
      for (String state : states) {
        new RowCopy(target, old, parts, request).copy(state, files);
      }
      StateDirectories.deleteAll(files);
      target.flush();
    } finally {
      old.forEach(StateDatabase::close);
    }
  }

  private void copy(String state, Path directory) throws RocksDBException {
    List<String> written = new ArrayList<>();
    try (FileSequence files = new FileSequence(directory.resolve(state), written)) {
      for (int i = 0; i < old.size(); i++) {
        ColumnFamilyHandle handle = old.get(i).stateHandles().get(state);
        if (handle != null) {
          KeyGroupRange range = KeyGroups.common(parts.get(i).range(), request.settings().range());
          copyRange(old.get(i), handle, range, files);
        }
      }
    }
    if (!written.isEmpty()) {
      try (IngestExternalFileOptions options = new IngestExternalFileOptions().setMoveFiles(true)) {
        target.db().ingestExternalFile(target.handle(state), written, options);
      }
    }
  }

  private static void copyRange(
      StateDatabase from, ColumnFamilyHandle handle, KeyGroupRange range, FileSequence files)
      throws RocksDBException {
    try (Slice end = new Slice(CurrentKey.groupPrefix(range.last() + 1));
        ReadOptions options =
            new ReadOptions()
                .setIterateUpperBound(end)
                .setFillCache(false)
                .setReadaheadSize(READ_AHEAD_BYTES);
        RocksIterator row = from.db().newIterator(handle, options)) {
      for (row.seek(CurrentKey.groupPrefix(range.first())); row.isValid(); row.next()) {
        files.put(row.key(), row.value());
      }
      row.status();
    }
  }

  /** Writes rows, which must arrive in ascending order, to a sequence of SST files. */
  private final class FileSequence implements AutoCloseable {
    private final Path prefix;
    private final List<String> written;
    private final EnvOptions env = new EnvOptions();
    private final Options options = new Options(target.dbOptions(), target.familyOptions());
    private @Nullable SstFileWriter writer;

    FileSequence(Path prefix, List<String> written) {
      this.prefix = prefix;
      this.written = written;
    }

    void put(byte[] key, byte[] value) throws RocksDBException {
      SstFileWriter to = writer;
      if (to == null) {
        to = new SstFileWriter(env, options);
        writer = to;
        String file = prefix + "-" + written.size() + ".sst";
        to.open(file);
        written.add(file);
      }
      to.put(key, value);
      if (to.fileSize() >= FILE_BYTES) {
        finish();
      }
    }

    private void finish() throws RocksDBException {
      if (writer != null) {
        SstFileWriter full = writer;
        writer = null;
        try (full) {
          full.finish();
        }
      }
    }

    @Override
    public void close() throws RocksDBException {
      try {
        finish();
      } finally {
        options.close();
        env.close();
      }
    }
  }
}
