package io.cairn.storage.state.operator;

import io.cairn.api.OperatorState.Redistribution;
import io.cairn.storage.snapshot.DurableFiles;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SealedBytes;
import io.cairn.storage.state.database.SmallRows;
import io.cairn.storage.state.database.StateDirectories;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the operator state of one task in memory, and reads and writes it as a single file. The
 * state consists of named entries. Each entry is either a list or a <i>blob</i>, which is a single
 * array of bytes.
 *
 * <p>If the task's keyed state is small, a snapshot stores the keyed state in the same file. It is
 * stored as <i>rows</i>, which are the key-value pairs of the task's RocksDB database.
 *
 * <p>Only the task thread that owns the state store may use this class.
 */
public final class InMemoryOperatorState implements OperatorStateStore {

  /**
   * The magic string at the start of a file that contains only blobs. This is the original format,
   * which has no lists.
   */
  private static final String BLOBS_MAGIC = "CRNTASK1";

  private static final String LISTS_MAGIC = "CRNTASK2";

  /** The magic string of a file in which the entries are followed by the rows of keyed state. */
  private static final String ROWS_MAGIC = "CRNTASK3";

  private static final int MAGIC_BYTES = 8;

  /** The minimum size of an entry in the file, which is that of two length fields. */
  private static final int MINIMUM_ENTRY_BYTES = Short.BYTES + Integer.BYTES;

  private final TreeMap<String, OperatorStateEntry> entries = new TreeMap<>();

  /** The size of the entries that count towards {@link #MAX_BYTES}. */
  private int totalBytes;

  private long otherBytes;

  /**
   * The rows of keyed state that were read from the file. They are kept here until they have been
   * moved into a database.
   */
  private Optional<SmallRows> rows = Optional.empty();

  /** Reads the operator state from a file. Returns an empty state if the file does not exist. */
  public static InMemoryOperatorState read(Path file) throws IOException {
    return Files.exists(file)
        ? read(Files.readAllBytes(file), new SealedBytes.Origin(file.toString(), 0, ""))
        : new InMemoryOperatorState();
  }

  /** Reads the operator state from the content of a file. */
  public static InMemoryOperatorState read(byte[] content, SealedBytes.Origin origin)
      throws IOException {
    InMemoryOperatorState state = new InMemoryOperatorState();
    Map<String, OperatorStateEntry> entries =
        switch (magic(content)) {
          case LISTS_MAGIC ->
              SealedBytes.unseal(
                  LISTS_MAGIC, content, origin, in -> readEntries(in, OperatorStateEntry::read));
          case BLOBS_MAGIC ->
              SealedBytes.unseal(
                  BLOBS_MAGIC,
                  content,
                  origin,
                  in -> readEntries(in, InMemoryOperatorState::readBlob));
          // This reads the newest format. A file with an unknown magic string also takes this
          // path, because the resulting error message is the most helpful one.
          default -> SealedBytes.unseal(ROWS_MAGIC, content, origin, state::readEntriesAndRows);
        };
    entries.forEach(state::put);
    return state;
  }

  private static String magic(byte[] content) {
    int length = Math.min(MAGIC_BYTES, content.length);
    return new String(content, 0, length, StandardCharsets.US_ASCII);
  }

  private Map<String, OperatorStateEntry> readEntriesAndRows(DataInputStream in)
      throws IOException {
    Map<String, OperatorStateEntry> read = readEntries(in, OperatorStateEntry::read);
    rows = Optional.of(SmallRows.read(in));
    return read;
  }

  /** Returns the rows of keyed state that the file contained. */
  public Optional<SmallRows> rows() {
    return rows;
  }

  /**
   * Converts a restored small state into a RocksDB database in the same directory, for callers that
   * need database files. It does nothing if the directory holds no small state or already has a
   * database. Calls for the same directory must not run concurrently.
   */
  public static void rowsToFiles(Path directory) throws IOException {
    Path database = StateDirectories.database(directory);
    Optional<SmallRows> rows = read(directory.resolve(LocalSnapshot.TASK_STATE_FILE)).rows();
    if (rows.isPresent() && !Files.exists(database)) {
      rows.get().toFiles(database);
    }
  }

  /** Drops the keyed rows after they have been moved into a database. */
  public void forgetRows() {
    rows = Optional.empty();
  }

  /** Returns the approximate size of the result of {@link #seal}, in bytes. */
  public int bytes() {
    return (int) Math.min(Integer.MAX_VALUE, totalBytes + otherBytes);
  }

  private interface EntryReader {
    OperatorStateEntry read(DataInputStream in) throws IOException;
  }

  private static Map<String, OperatorStateEntry> readEntries(DataInputStream in, EntryReader reader)
      throws IOException {
    Map<String, OperatorStateEntry> read = new TreeMap<>();
    int count = SealedBytes.readCount(in, MINIMUM_ENTRY_BYTES);
    for (int i = 0; i < count; i++) {
      read.put(in.readUTF(), reader.read(in));
    }
    return read;
  }

  private static OperatorStateEntry readBlob(DataInputStream in) throws IOException {
    byte[] bytes = new byte[SealedBytes.readCount(in, 1)];
    in.readFully(bytes);
    return OperatorStateEntry.blob(bytes);
  }

  /** Writes the file. The caller must sync its directory to make the file's name durable. */
  public void write(Path file) throws IOException {
    DurableFiles.writeUnnamed(file, seal());
  }

  /** Returns the current state serialized as the content of a file. */
  public byte[] seal() throws IOException {
    boolean blobsOnly = entries.values().stream().allMatch(OperatorStateEntry::isBlob);
    return SealedBytes.seal(
        blobsOnly ? BLOBS_MAGIC : LISTS_MAGIC, out -> writeEntries(out, blobsOnly));
  }

  /** Returns the current state and the given keyed rows, serialized as the content of a file. */
  public byte[] seal(SmallRows beside) throws IOException {
    return SealedBytes.seal(
        ROWS_MAGIC,
        out -> {
          writeEntries(out, false);
          beside.write(out);
        });
  }

  private void writeEntries(DataOutputStream out, boolean blobsOnly) throws IOException {
    out.writeInt(entries.size());
    for (Map.Entry<String, OperatorStateEntry> entry : entries.entrySet()) {
      out.writeUTF(entry.getKey());
      if (blobsOnly) {
        byte[] bytes = entry.getValue().elements().get(0);
        out.writeInt(bytes.length);
        out.write(bytes);
      } else {
        entry.getValue().write(out);
      }
    }
  }

  /** Returns the entries by name. The caller must not change the map. */
  public Map<String, OperatorStateEntry> entries() {
    return entries;
  }

  @Override
  public byte @Nullable [] get(String name) {
    OperatorStateEntry entry = entries.get(name);
    if (entry != null && !entry.isBlob()) {
      throw new IllegalStateException("operator state " + name + " is a list");
    }
    return entry == null ? null : entry.elements().get(0).clone();
  }

  @Override
  public void put(String name, byte[] bytes) {
    put(name, OperatorStateEntry.blob(bytes));
  }

  @Override
  public @Nullable List<byte[]> getList(String name) {
    OperatorStateEntry entry = entries.get(name);
    if (entry != null && entry.isBlob()) {
      throw new IllegalStateException("operator state " + name + " is not a list");
    }
    return entry == null ? null : entry.copyOfElements();
  }

  @Override
  public void putList(String name, Redistribution redistribution, List<byte[]> elements) {
    put(name, new OperatorStateEntry(redistribution, elements));
  }

  public void put(String name, OperatorStateEntry entry) {
    OperatorStateEntry old = entries.get(name);
    if (name.startsWith(RUNTIME_PREFIX)) {
      otherBytes += size(name, entry) - (old == null ? 0 : size(name, old));
      entries.put(name, entry);
      return;
    }
    long newTotal = totalBytes + size(name, entry) - (old == null ? 0 : size(name, old));
    if (newTotal > MAX_BYTES) {
      throw new IllegalArgumentException(
          "operator state "
              + name
              + ": all entries together would have "
              + newTotal
              + " bytes, at most "
              + MAX_BYTES
              + " are allowed; use keyed state for large data");
    }
    entries.put(name, entry);
    totalBytes = (int) newTotal;
  }

  @Override
  public void remove(String name) {
    OperatorStateEntry old = entries.remove(name);
    if (old != null && name.startsWith(RUNTIME_PREFIX)) {
      otherBytes -= size(name, old);
    } else if (old != null) {
      totalBytes -= (int) size(name, old);
    }
  }

  @Override
  public Set<String> names() {
    return new TreeSet<>(entries.keySet());
  }

  private static long size(String name, OperatorStateEntry entry) {
    return name.length() + entry.size();
  }
}
