package io.cairn.statereader.rows;

import io.cairn.api.bare.Rows;
import io.cairn.storage.snapshot.Bytes;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SnapshotReader;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.CompletenessCheck;
import io.cairn.storage.state.TaskStateFile;
import io.cairn.storage.state.database.ChangelogFile;
import io.cairn.storage.state.schema.SchemaRows;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The rows and the operator state in the snapshot of one task. Opening it reads only the list of
 * files and RocksDB's manifest. Only one thread may use an instance.
 */
public final class StoredRows implements CompletenessCheck.Snapshot {
  /** The column family with the schemas and other metadata. */
  public static final String METADATA = Manifest.DEFAULT_FAMILY;

  /** As a limit for values, this asks for a cursor that knows their sizes and may omit them. */
  public static final int SIZES_ONLY = 0;

  private static final String DATABASE = "db/";

  private final String task;
  private final Map<String, SnapshotReader.StoredFile> files;
  private final Map<String, Manifest.Family> live;
  private final List<String> changelog;
  private final Map<String, List<Map.Entry<Bytes, Bytes>>> small;

  /** The changelog by family id. A reader of many tasks may have no room for all changelogs. */
  private SoftReference<Map<Integer, FamilyChanges>> changes = new SoftReference<>(null);

  /** Opens the snapshot of the task with the given name. */
  public StoredRows(SnapshotReader reader, String task, StoredSnapshot snapshot)
      throws IOException {
    this.task = task;
    this.files = reader.files(task, snapshot);
    this.changelog = ChangelogFile.inOrder(files.keySet());
    if (files.containsKey(DATABASE + "CURRENT")) {
      String manifest = new String(whole(DATABASE + "CURRENT"), StandardCharsets.UTF_8).strip();
      this.live = Manifest.read(file(DATABASE + manifest));
      this.small = Map.of();
    } else {
      this.live = Map.of();
      this.small = taskState().families();
    }
  }

  /** Returns the metadata of a table of a bare operator, for each range of key groups. */
  public List<byte[]> tableMetadata(String family) throws IOException {
    String rows = SchemaRows.TABLE_METADATA + family;
    byte[] from = (rows + '/').getBytes(StandardCharsets.UTF_8);
    byte[] until = (rows + (char) ('/' + 1)).getBytes(StandardCharsets.UTF_8);
    List<byte[]> all = new ArrayList<>();
    for (RowCursor cursor = rows(METADATA, from, until, Rows.MAX_METADATA_BYTES); cursor.next(); ) {
      all.add(cursor.value());
    }
    return all;
  }

  /**
   * Checks that the snapshot has every file that RocksDB's manifest lists, and every state that its
   * task had.
   *
   * @throws CorruptSnapshotException if a restore would fail for one of these reasons
   */
  public void checkComplete() throws IOException {
    var unused = filesByLevel();
    CompletenessCheck.check(this, task);
  }

  @Override
  public Optional<byte[]> smallFile(String name) throws IOException {
    return files.containsKey(name) ? Optional.of(whole(name)) : Optional.empty();
  }

  @Override
  public Set<String> families() {
    return live.keySet();
  }

  @Override
  public void forEachRow(String family, BiConsumer<byte[], byte[]> visitor) throws IOException {
    byte[] afterAllKeyGroups = {-1};
    for (RowCursor all = rows(family, new byte[0], afterAllKeyGroups, Integer.MAX_VALUE);
        all.next(); ) {
      visitor.accept(all.key(), all.value());
    }
  }

  /** Reads the task's operator state. */
  public SortedMap<String, TaskStateFile.Entry> operatorState() throws IOException {
    return taskState().entries();
  }

  /**
   * Returns the size of the files that hold a column family. A small state has no files of its own,
   * so the size of its rows is returned.
   */
  public long storedBytes(String family) throws IOException {
    long bytes = 0;
    Manifest.Family stored = live.get(family);
    if (stored != null) {
      for (Manifest.LiveFile one : stored.files()) {
        bytes += sst(one).length();
      }
      FamilyChanges changed = changes().get(stored.id());
      bytes += changed == null ? 0 : changed.bytes();
    }
    for (Map.Entry<Bytes, Bytes> row : small.getOrDefault(family, List.of())) {
      bytes += row.getKey().length() + row.getValue().length();
    }
    return bytes;
  }

  /** Returns the files that hold rows, by their level. Compactions replace low levels soonest. */
  public SortedMap<Integer, List<SnapshotReader.StoredFile>> filesByLevel() throws IOException {
    SortedMap<Integer, List<SnapshotReader.StoredFile>> levels = new TreeMap<>();
    List<SnapshotReader.StoredFile> newest = new ArrayList<>();
    newest.add(file(LocalSnapshot.TASK_STATE_FILE));
    for (String name : changelog) {
      newest.add(file(name));
    }
    levels.put(-1, newest);
    for (Manifest.Family family : live.values()) {
      for (Manifest.LiveFile one : family.files()) {
        levels.computeIfAbsent(one.level(), level -> new ArrayList<>()).add(sst(one));
      }
    }
    return levels;
  }

  /**
   * Returns a cursor over the rows of a column family, which is empty if there is no such family.
   *
   * @param from the first key
   * @param until the key at which the cursor ends, exclusive
   * @param maxValueBytes the size above which a row causes a {@link RowTooLargeException}
   */
  public RowCursor.Seekable rows(String family, byte[] from, byte[] until, int maxValueBytes)
      throws IOException {
    Manifest.Family stored = live.get(family);
    RowCursor.Seekable rows =
        stored == null
            ? new Listed(small.getOrDefault(family, List.of()), until)
            : new MergedRuns(stored.files(), one -> new SstTable(sst(one)), until, maxValueBytes);
    FamilyChanges changed = stored == null ? null : changes().get(stored.id());
    if (changed != null) {
      rows = changed.over(rows, until, maxValueBytes);
    }
    rows.skipTo(from);
    return rows;
  }

  private Map<Integer, FamilyChanges> changes() throws IOException {
    Map<Integer, FamilyChanges> known = changes.get();
    if (known != null) {
      return known;
    }
    Map<Integer, FamilyChanges> read = new HashMap<>();
    for (String name : changelog) {
      ChangelogFile.read(
          name,
          whole(name),
          (kind, family, key, value) ->
              read.computeIfAbsent(family, id -> new FamilyChanges()).apply(kind, key, value));
    }
    changes = new SoftReference<>(read);
    return read;
  }

  /** Returns whether any file of the snapshot has a trace of a key. */
  public boolean has(KeyTraces traces) throws IOException {
    for (Map.Entry<String, SnapshotReader.StoredFile> file : files.entrySet()) {
      if (traces.areIn(file.getKey(), file.getValue())) {
        return true;
      }
    }
    return false;
  }

  static IOException unsupported(String what) {
    return new IOException(
        "the state has " + what + ", which this release cannot read: use a newer release");
  }

  private TaskStateFile taskState() throws IOException {
    return TaskStateFile.parse(whole(LocalSnapshot.TASK_STATE_FILE), task);
  }

  private SnapshotReader.StoredFile sst(Manifest.LiveFile one) throws IOException {
    return file(String.format(Locale.ROOT, "%s%06d.sst", DATABASE, one.number()));
  }

  private byte[] whole(String name) throws IOException {
    SnapshotReader.StoredFile file = file(name);
    return file.open().read(0, file.length());
  }

  private SnapshotReader.StoredFile file(String name) throws IOException {
    SnapshotReader.StoredFile file = files.get(name);
    if (file == null) {
      throw new CorruptSnapshotException(name, 0, task, "is missing from the snapshot");
    }
    return file;
  }

  /** A cursor over the rows of a small state, which are in memory. */
  private static final class Listed implements RowCursor.Seekable {
    private final Iterator<Map.Entry<Bytes, Bytes>> rest;
    private final byte[] until;
    private byte[] from = {};
    private byte[] key = {};
    private byte[] value = {};

    Listed(List<Map.Entry<Bytes, Bytes>> rows, byte[] until) {
      this.rest = rows.iterator();
      this.until = until;
    }

    @Override
    public void skipTo(byte[] target) {
      from = target;
    }

    @Override
    public boolean next() {
      while (rest.hasNext()) {
        Map.Entry<Bytes, Bytes> row = rest.next();
        key = row.getKey().toByteArray();
        if (Arrays.compareUnsigned(key, from) >= 0) {
          value = row.getValue().toByteArray();
          return Arrays.compareUnsigned(key, until) < 0;
        }
      }
      return false;
    }

    @Override
    public byte[] key() {
      return key;
    }

    @Override
    public byte[] value() {
      return value;
    }
  }
}
