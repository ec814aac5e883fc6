package io.cairn.storage.snapshot;

import java.io.ByteArrayInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * A task's snapshot on this machine. It is normally a directory that holds the snapshot's files and
 * a file named {@value #LIST_FILE}, which lists them. A small snapshot can instead be held in
 * memory. The code that took the snapshot is then responsible for persisting it.
 *
 * @param directory the snapshot's directory, either absolute or relative to the working directory.
 *     For an in-memory snapshot, this directory does not exist.
 * @param files the snapshot's files, in the order in which they are listed. Their names are unique.
 * @param content for an in-memory snapshot, the content of its only file, {@value
 *     #TASK_STATE_FILE}. For a snapshot on disk, this is empty.
 */
public record LocalSnapshot(Path directory, List<SnapshotFile> files, Bytes content) {

  /**
   * The maximum size of an in-memory snapshot. This is enough for any keyed state that is small
   * enough to be stored without RocksDB files, including the overhead of its encoding.
   */
  public static final int MAX_BYTES_IN_MEMORY = 64 << 10;

  /** The name of the file that holds the task's operator state. Every snapshot has this file. */
  public static final String TASK_STATE_FILE = "task-state";

  /** The name of the file that lists all the other files. */
  public static final String LIST_FILE = "files.list";

  /**
   * The name of an empty file that divides the list of files. The files after it are <i>uploaded
   * ahead</i>: a compaction or a flush has written them, and only a later snapshot needs them. They
   * spread a large upload over many checkpoints, and a restore does not need them. A snapshot
   * without such files has no marker.
   */
  public static final String AHEAD_MARKER = "uploaded-ahead";

  private static final String MAGIC = "CRNLIST1";

  /**
   * The same format, for a list with a file that {@linkplain SnapshotFile#needsVersion2 needs it}.
   */
  private static final String MAGIC_2 = "CRNLIST2";

  /** Copies the list. */
  public LocalSnapshot {
    files = List.copyOf(files);
  }

  /** Creates a snapshot whose files are on disk. */
  public LocalSnapshot(Path directory, List<SnapshotFile> files) {
    this(directory, files, Bytes.EMPTY);
  }

  /**
   * Creates an in-memory snapshot.
   *
   * @param directory a path that is used only in error messages
   */
  public static LocalSnapshot inMemory(Path directory, Bytes content) {
    byte[] bytes = content.toByteArray();
    SnapshotFile file =
        new SnapshotFile(TASK_STATE_FILE, new UUID(0, 0), bytes.length, Crc32c.of(bytes), false);
    return new LocalSnapshot(directory, List.of(file), content);
  }

  /** Returns whether this snapshot is held in memory instead of in files. */
  public boolean isInMemory() {
    return !content.isEmpty();
  }

  /** Opens one of the snapshot's files for reading. */
  InputStream open(SnapshotFile file) throws IOException {
    return isInMemory()
        ? new ByteArrayInputStream(content.toByteArray())
        : Files.newInputStream(directory.resolve(file.name()));
  }

  /** Opens one of the snapshot's files for reading from a position on. */
  InputStream open(SnapshotFile file, long position) throws IOException {
    InputStream in = open(file);
    try {
      in.skipNBytes(position);
      return in;
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /**
   * Returns the description of a file, reading the whole file to compute its checksum.
   *
   * @param directory the snapshot's directory
   */
  public static SnapshotFile describe(Path directory, String name, UUID writer, boolean immutable)
      throws IOException {
    Path file = directory.resolve(name);
    return new SnapshotFile(name, writer, Files.size(file), Crc32c.of(file), immutable);
  }

  /** Writes a file without syncing it, and returns its description. */
  public static SnapshotFile write(Path directory, String name, UUID writer, byte[] content)
      throws IOException {
    Files.write(directory.resolve(name), content);
    return new SnapshotFile(name, writer, content.length, Crc32c.of(content), false);
  }

  /** Returns this snapshot without the {@link #AHEAD_MARKER} and the files that follow it. */
  public LocalSnapshot withoutFilesAhead() {
    List<SnapshotFile> needed =
        files.stream().takeWhile(file -> !file.name().equals(AHEAD_MARKER)).toList();
    return new LocalSnapshot(directory, needed, content);
  }

  /** Returns the total length in bytes of the files, except those that are uploaded ahead. */
  public long stateBytes() {
    return withoutFilesAhead().files.stream().mapToLong(SnapshotFile::length).sum();
  }

  /** Writes the file list durably into the directory, and atomically replaces any older list. */
  public void writeList() throws IOException {
    DurableFiles.write(directory.resolve(LIST_FILE), sealedList());
  }

  /** Writes the file list into a directory that has none. {@link #sync} makes it durable. */
  public void writeListUnsynced() throws IOException {
    Files.write(directory.resolve(LIST_FILE), sealedList());
  }

  /**
   * Makes a snapshot on disk survive a power loss. Its table files were synced when they were
   * written. Its changelog, and the manifest that goes with one, are not synced, because that would
   * cost more than the snapshot. A restore downloads them if their checksums are wrong. The caller
   * must sync the parent of the snapshot's directory.
   */
  public void sync() throws IOException {
    for (SnapshotFile file : files) {
      if (!file.immutable()) {
        DurableFiles.sync(directory.resolve(file.name()));
      }
    }
    DurableFiles.sync(directory.resolve(LIST_FILE));
    syncDirectories();
  }

  /** Makes the names of the snapshot's files durable. */
  void syncDirectories() throws IOException {
    Set<Path> directories = new TreeSet<>();
    directories.add(directory);
    for (SnapshotFile file : files) {
      Path parent = directory.resolve(file.name()).getParent();
      if (parent != null) {
        directories.add(parent);
      }
    }
    for (Path one : directories) {
      DurableFiles.syncDirectory(one);
    }
  }

  /**
   * Reads the file list of a directory. The files themselves are not checked.
   *
   * @throws java.nio.file.NoSuchFileException if there is no list, which means that the directory
   *     holds no finished snapshot
   * @throws CorruptSnapshotException if the list is damaged
   */
  public static LocalSnapshot readList(Path directory) throws IOException {
    Path list = directory.resolve(LIST_FILE);
    var origin = new SealedBytes.Origin(list.toString(), 0, "");
    byte[] sealed = Files.readAllBytes(list);
    return SealedBytes.unseal(
        SealedBytes.hasMagic(MAGIC, sealed) ? MAGIC : MAGIC_2,
        sealed,
        origin,
        in -> {
          int count = SealedBytes.readCount(in, SnapshotFileCodec.MINIMUM_BYTES);
          List<SnapshotFile> files = new ArrayList<>(count);
          for (int i = 0; i < count; i++) {
            files.add(SnapshotFileCodec.read(in));
          }
          return new LocalSnapshot(directory, files);
        });
  }

  private byte[] sealedList() {
    boolean second = files.stream().anyMatch(SnapshotFile::needsVersion2);
    return SealedBytes.seal(second ? MAGIC_2 : MAGIC, this::writeBody);
  }

  private void writeBody(DataOutputStream out) throws IOException {
    out.writeInt(files.size());
    for (SnapshotFile file : files) {
      SnapshotFileCodec.write(file, out);
    }
  }
}
