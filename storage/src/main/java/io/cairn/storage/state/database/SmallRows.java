package io.cairn.storage.state.database;

import io.cairn.storage.library.RocksLibrary;
import io.cairn.storage.snapshot.Bytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * An immutable copy of all rows of a small RocksDB database. A <i>row</i> is a key-value pair. When
 * a task's state is small, its snapshot contains these rows directly, instead of files that RocksDB
 * would first have to write and sync.
 *
 * <p>Even for only twenty rows, writing RocksDB's files takes about ten disk syncs per task. Those
 * files also add up to 8 KiB, which is too large to be sent inside the task's checkpoint
 * acknowledgement.
 *
 * <p>Storing the rows directly has two drawbacks. The task's thread must read all rows at the
 * checkpoint barrier. Also, every checkpoint contains all rows instead of only the changes.
 *
 * @param families all column families, including the default one, each with its rows in key order
 */
public record SmallRows(List<Family> families) {

  /**
   * The maximum size of a state that counts as small. The size includes both the rows and the
   * task's operator state. Reading this much at a barrier blocks the task's thread for a few
   * milliseconds.
   */
  static final int MAX_BYTES = 16 << 10;

  /**
   * The maximum number of old versions and tombstones to skip when looking for the next row. If
   * there are more, the state is not treated as small.
   */
  private static final int MAX_SKIPPED_ENTRIES = 16_384;

  /**
   * The number of bytes that are added to the size of each row's key and value when the state is
   * measured. Without this addition, any number of empty rows would fit within the size limit.
   */
  private static final int ROW_OVERHEAD_BYTES = 2;

  /**
   * The most bytes in files with which a state stays small. A state that has become small has files
   * of a kilobyte or more for each family, and {@link SmallStateCleaning} briefly adds as many.
   */
  private static final long MAX_FILE_BYTES_TO_STAY = 16L * MAX_BYTES;

  private static final String FILE_BYTES = "rocksdb.live-sst-files-size";

  /** A column family and its rows. */
  public record Family(String name, List<Row> rows) {
    public Family {
      rows = List.copyOf(rows);
    }
  }

  /** A row as read from RocksDB, with all merge operations applied. */
  public record Row(Bytes key, Bytes value) {}

  public SmallRows {
    families = List.copyOf(families);
  }

  /**
   * Reads all rows of a database, or returns empty if their total size is too large. Only the task
   * thread that owns the database may call this method.
   *
   * @param room the maximum total size of the rows, in bytes
   * @param wasSmall whether the state was small at the previous barrier
   */
  static Optional<SmallRows> gather(
      RocksDB db, List<ColumnFamilyHandle> handles, int room, boolean wasSmall)
      throws RocksDBException {
    long maxFileBytes = wasSmall ? MAX_FILE_BYTES_TO_STAY : room;
    if (room <= 0 || db.getAggregatedLongProperty(FILE_BYTES) > maxFileBytes) {
      return Optional.empty();
    }
    List<Family> families = new ArrayList<>();
    int left = room;
    try (ReadOptions options = new ReadOptions().setMaxSkippableInternalKeys(MAX_SKIPPED_ENTRIES)) {
      for (ColumnFamilyHandle handle : handles) {
        List<Row> rows = new ArrayList<>();
        try (RocksIterator at = db.newIterator(handle, options)) {
          for (at.seekToFirst(); at.isValid(); at.next()) {
            Row row = new Row(Bytes.copyOf(at.key()), Bytes.copyOf(at.value()));
            left -= row.key().length() + row.value().length() + ROW_OVERHEAD_BYTES;
            if (left < 0) {
              return Optional.empty();
            }
            rows.add(row);
          }
          at.status();
        }
        families.add(new Family(new String(handle.getName(), StandardCharsets.UTF_8), rows));
      }
    } catch (RocksDBException e) {
      if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete) {
        return Optional.empty();
      }
      throw e;
    }
    return Optional.of(new SmallRows(families));
  }

  /** Writes these rows to a new RocksDB database. */
  public void toFiles(Path database) throws IOException {
    RocksLibrary.load();
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try (Options options = new Options().setCreateIfMissing(true);
        WriteOptions writing = new WriteOptions().setDisableWAL(true);
        FlushOptions flushing = new FlushOptions();
        RocksDB db = RocksDB.open(options, database.toString())) {
      for (Family family : families()) {
        handles.add(
            isDefault(family)
                ? db.getDefaultColumnFamily()
                : db.createColumnFamily(new ColumnFamilyDescriptor(utf8(family.name()))));
      }
      putInto(db, handles, writing);
      db.flush(flushing, handles);
      handles.forEach(ColumnFamilyHandle::close);
    } catch (RocksDBException e) {
      throw new IOException("cannot write the state into " + database + ": " + e.getMessage(), e);
    }
  }

  /**
   * Combines the rows of several old tasks in a rescale, keeping only the key groups of the new
   * task.
   *
   * <p>It returns empty if the old tasks have different schemas. It also returns empty if their
   * total number of key groups differs from the number in the new task's settings. The caller must
   * then fall back to merging RocksDB databases. That merge either resolves the difference or
   * reports it as an error.
   *
   * @param parts the rows of the old tasks, in key group order
   * @param wanted the settings of the new task
   */
  public static Optional<SmallRows> join(List<SmallRows> parts, StateSettings wanted) {
    List<Family> schemas =
        parts.stream()
            .flatMap(part -> part.families.stream())
            .filter(SmallRows::isDefault)
            .distinct()
            .toList();
    if (schemas.size() != 1
        || !schemas.get(0).rows().contains(StoredSchemas.keyGroupsRow(wanted.keyGroups()))) {
      return Optional.empty();
    }
    Map<String, List<Row>> states = new TreeMap<>();
    for (SmallRows part : parts) {
      for (Family family : part.families) {
        if (!isDefault(family)) {
          List<Row> rows = states.computeIfAbsent(family.name(), name -> new ArrayList<>());
          family.rows().stream()
              .filter(row -> wanted.range().contains(keyGroup(row)))
              .forEach(rows::add);
        }
      }
    }
    List<Family> joined = new ArrayList<>(schemas);
    states.forEach((name, rows) -> joined.add(new Family(name, rows)));
    return Optional.of(new SmallRows(joined));
  }

  private static int keyGroup(Row row) {
    return Short.toUnsignedInt(ByteBuffer.wrap(row.key().toByteArray()).getShort());
  }

  /** Returns the names of all column families except the default one. */
  List<byte[]> stateNames() {
    return families.stream().filter(f -> !isDefault(f)).map(f -> utf8(f.name())).toList();
  }

  /**
   * Writes all rows into a database that already has the column families.
   *
   * @param handles the handles of the column families, in any order
   */
  void putInto(RocksDB db, List<ColumnFamilyHandle> handles, WriteOptions writing)
      throws RocksDBException {
    try (WriteBatch batch = new WriteBatch()) {
      for (Family family : families) {
        ColumnFamilyHandle to = null;
        for (ColumnFamilyHandle handle : handles) {
          if (new String(handle.getName(), StandardCharsets.UTF_8).equals(family.name())) {
            to = handle;
          }
        }
        if (to == null) {
          throw new IllegalArgumentException("no column family for the rows of " + family.name());
        }
        for (Row row : family.rows()) {
          batch.put(to, row.key().toByteArray(), row.value().toByteArray());
        }
      }
      db.write(writing, batch);
    }
  }

  private static boolean isDefault(Family family) {
    return family.name().equals(new String(RocksDB.DEFAULT_COLUMN_FAMILY, StandardCharsets.UTF_8));
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  public void write(DataOutputStream out) throws IOException {
    writeNumber(families.size(), out);
    for (Family family : families) {
      out.writeUTF(family.name());
      writeNumber(family.rows().size(), out);
      for (Row row : family.rows()) {
        writeBytes(row.key(), out);
        writeBytes(row.value(), out);
      }
    }
  }

  public static SmallRows read(DataInputStream in) throws IOException {
    int count = readNumber(in);
    List<Family> families = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String name = in.readUTF();
      int rows = readNumber(in);
      List<Row> read = new ArrayList<>();
      for (int row = 0; row < rows; row++) {
        Bytes key = readBytes(in);
        read.add(new Row(key, readBytes(in)));
      }
      families.add(new Family(name, read));
    }
    return new SmallRows(families);
  }

  private static void writeBytes(Bytes bytes, DataOutputStream out) throws IOException {
    writeNumber(bytes.length(), out);
    out.write(bytes.toByteArray());
  }

  private static Bytes readBytes(DataInputStream in) throws IOException {
    int length = readNumber(in);
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException("a row ends after " + bytes.length + " of " + length + " bytes");
    }
    return Bytes.copyOf(bytes);
  }

  private static void writeNumber(int number, DataOutputStream out) throws IOException {
    int rest = number;
    for (; rest > 0x7f; rest >>>= 7) {
      out.writeByte(rest | 0x80);
    }
    out.writeByte(rest);
  }

  /** Reads a variable-length integer of at most four bytes, which hold 28 bits. */
  private static int readNumber(DataInputStream in) throws IOException {
    int number = 0;
    for (int shift = 0; shift < 28; shift += 7) {
      int next = in.readUnsignedByte();
      number |= (next & 0x7f) << shift;
      if (next < 0x80) {
        return number;
      }
    }
    throw new IOException("a variable-length integer is longer than four bytes");
  }
}
