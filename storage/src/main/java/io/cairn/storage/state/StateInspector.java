package io.cairn.storage.state;

import io.cairn.storage.library.RocksLibrary;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.state.compaction.CompactionPicker;
import io.cairn.storage.state.database.ChangelogReplay;
import io.cairn.storage.state.database.StateDirectories;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.keyed.TimedRows;
import io.cairn.storage.state.operator.InMemoryOperatorState;
import io.cairn.storage.state.schema.SchemaRows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Inspects the restored keyed state of a task without needing the job's code. It lists the names,
 * schemas and sizes of the states, and their serialized keys. A <i>row</i> is a key-value pair in
 * the task's RocksDB database.
 *
 * <p>The database is opened read-only. The snapshot of a small state contains only the rows and no
 * database files, so a database is first created from those rows. Only one thread may use an
 * instance.
 */
public final class StateInspector implements AutoCloseable {

  /**
   * Matches the schemas of timer states and of states that are grouped by time span. In these
   * states, the key of a row has a timestamp before the record key.
   */
  private static final Pattern TIMED = Pattern.compile("timed<|spans<");

  private final DBOptions options;
  private final RocksDB db;
  private final List<ColumnFamilyHandle> handles;

  private StateInspector(DBOptions options, RocksDB db, List<ColumnFamilyHandle> handles) {
    this.options = options;
    this.db = db;
    this.handles = handles;
  }

  /**
   * The description of one keyed state.
   *
   * @param schema the recorded kind and type of the state
   * @param bytes the total size of the state's files
   * @param rows the number of rows
   */
  public record Found(String name, String schema, long bytes, long rows) {}

  /** A serialized key and its key group. */
  public record FoundKey(int keyGroup, Bytes key) {}

  /** Returns whether a restored directory contains any keyed state. */
  public static boolean hasKeyedState(Path directory) throws IOException {
    InMemoryOperatorState.rowsToFiles(directory);
    return Files.isDirectory(directory.resolve(StateDirectories.DATABASE));
  }

  /**
   * Opens the state that was restored into a directory.
   *
   * @throws IOException if the directory has no keyed state, or its files are damaged
   */
  public static StateInspector open(Path directory) throws IOException {
    RocksLibrary.load();
    InMemoryOperatorState.rowsToFiles(directory);
    ChangelogReplay.apply(StateDirectories.database(directory));
    String path = directory.resolve(StateDirectories.DATABASE).toString();
    DBOptions options = new DBOptions();
    try (Options listing = new Options();
        ColumnFamilyOptions family = StateResources.optionsForReading()) {
      family.setNumLevels(CompactionPicker.LEVELS);
      List<ColumnFamilyDescriptor> families = new ArrayList<>();
      for (byte[] name : RocksDB.listColumnFamilies(listing, path)) {
        families.add(new ColumnFamilyDescriptor(name, family));
      }
      List<ColumnFamilyHandle> handles = new ArrayList<>();
      RocksDB db = RocksDB.openReadOnly(options, path, families, handles);
      return new StateInspector(options, db, handles);
    } catch (RocksDBException e) {
      options.close();
      throw new IOException("cannot read the state in " + path + ": " + e.getMessage(), e);
    }
  }

  /** Returns all states, sorted by name. */
  public List<Found> states() throws IOException {
    try {
      List<Found> found = new ArrayList<>();
      for (ColumnFamilyHandle handle : handles) {
        if (Arrays.equals(handle.getName(), RocksDB.DEFAULT_COLUMN_FAMILY)) {
          continue;
        }
        String name = new String(handle.getName(), StandardCharsets.UTF_8);
        found.add(new Found(name, schemaOf(name), bytesOf(handle.getName()), rowsOf(handle)));
      }
      found.sort((a, b) -> a.name().compareTo(b.name()));
      return found;
    } catch (RocksDBException e) {
      throw new IOException("cannot read the states: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the first record keys of a state, in key group order. Each key normally appears once.
   * In a timer state or a state that is grouped by time span, a key may appear once per timestamp.
   *
   * @throws IOException if the state does not exist or cannot be read
   */
  public List<FoundKey> keys(String state, int limit) throws IOException {
    List<FoundKey> keys = new ArrayList<>();
    boolean timed = isTimed(state);
    try (RocksIterator rows = db.newIterator(family(state))) {
      byte[] last = {};
      for (rows.seekToFirst(); rows.isValid() && keys.size() < limit; rows.next()) {
        ByteBuffer row = ByteBuffer.wrap(rows.key());
        int group = row.getShort() & 0xffff;
        row.position(timed ? TimedRows.TIME_END : row.position());
        byte[] key = new byte[row.getInt()];
        row.get(key);
        if (keys.isEmpty() || !Arrays.equals(key, last)) {
          keys.add(new FoundKey(group, Bytes.copyOf(key)));
          last = key;
        }
      }
      rows.status();
      return keys;
    } catch (RocksDBException | RuntimeException e) {
      throw new IOException("cannot read the keys of state " + state + ": " + e, e);
    }
  }

  /**
   * Returns whether the keys of the state's rows have a timestamp between the key group and the
   * record key.
   */
  private boolean isTimed(String state) throws IOException {
    try {
      return TIMED.matcher(schemaOf(state)).lookingAt();
    } catch (RocksDBException e) {
      throw new IOException("cannot read the states: " + e.getMessage(), e);
    }
  }

  private String schemaOf(String state) throws RocksDBException {
    byte[] schema = db.get(("schema/" + state).getBytes(StandardCharsets.UTF_8));
    return schema == null ? "unknown" : readable(schema);
  }

  private ColumnFamilyHandle family(String state) throws IOException {
    byte[] name = state.getBytes(StandardCharsets.UTF_8);
    try {
      for (ColumnFamilyHandle handle : handles) {
        if (Arrays.equals(handle.getName(), name)) {
          return handle;
        }
      }
    } catch (RocksDBException e) {
      throw new IOException("cannot read the states: " + e.getMessage(), e);
    }
    throw new IOException("there is no state \"" + state + "\"");
  }

  /** Counts the rows, because RocksDB's estimate includes each overwritten one. */
  private long rowsOf(ColumnFamilyHandle family) throws RocksDBException {
    try (RocksIterator rows = db.newIterator(family)) {
      long count = 0;
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        count++;
      }
      rows.status();
      return count;
    }
  }

  private long bytesOf(byte[] family) {
    long bytes = 0;
    for (LiveFileMetaData file : db.getLiveFilesMetaData()) {
      bytes += Arrays.equals(file.columnFamilyName(), family) ? file.size() : 0;
    }
    return bytes;
  }

  private static String readable(byte[] schema) {
    return SchemaRows.schema(new String(schema, StandardCharsets.UTF_8))
        .replaceAll("\\p{Cntrl}", "?");
  }

  @Override
  public void close() {
    handles.forEach(ColumnFamilyHandle::close);
    db.close();
    options.close();
  }
}
