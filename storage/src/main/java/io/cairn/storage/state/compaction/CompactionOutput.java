package io.cairn.storage.state.compaction;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Watches the directory of a database, to find what compactions have written since the last
 * snapshot. RocksDB lists the output of a compaction only when the whole compaction has ended. This
 * class is not thread-safe.
 */
final class CompactionOutput {

  /** The last eight bytes of a complete SST file in RocksDB's block-based format. */
  static final long SST_MAGIC = 0x88e241b785f4cff7L;

  /**
   * The most files that one call deletes. Deleting a file takes milliseconds, and the task's next
   * barrier may be waiting.
   */
  private static final int MAX_DELETED_AT_ONCE = 2;

  private final Path directory;
  private Map<String, SstFile> live = new HashMap<>();

  /** The files that compactions have replaced. RocksDB may not have deleted them yet. */
  private final Set<String> replaced = new HashSet<>();

  /** The replaced files that nothing can read any more. */
  private final Set<String> unused = new HashSet<>();

  /** The size of each file at the last snapshot. */
  private Map<String, Long> atSnapshot = new HashMap<>();

  /** The files that the last snapshot uploaded ahead. */
  private Set<String> ahead = Set.of();

  private long unfinishedBytes;
  private long flushedBeforeBarrier;
  private long flushedSinceBarrier;

  /** Begins to watch. The given live files count as part of the last snapshot. */
  CompactionOutput(Path directory, List<SstFile> files) {
    this.directory = directory;
    for (SstFile file : files) {
      live.put(file.name(), file);
      atSnapshot.put(file.name(), file.bytes());
    }
  }

  /** Takes note of the files that are live now. */
  void observe(List<SstFile> files) {
    Map<String, SstFile> now = new HashMap<>();
    for (SstFile file : files) {
      now.put(file.name(), file);
      if (live.remove(file.name()) == null && file.level() == 0) {
        flushedSinceBarrier += file.bytes();
      }
    }
    replaced.addAll(live.keySet());
    live = now;
  }

  /**
   * Takes note of a checkpoint barrier. At a barrier the task is not reading, and no earlier
   * snapshot is being taken. Nothing can therefore still use a file that has been replaced.
   */
  void barrier() {
    flushedBeforeBarrier += flushedSinceBarrier;
    flushedSinceBarrier = 0;
    unused.addAll(replaced);
  }

  /**
   * Deletes some files that were replaced before the last barrier. RocksDB keeps such files until
   * every compaction that was running has ended, and a throttled compaction can run for hours.
   *
   * <p>RocksDB also keeps these files open, so their space is freed only if they are truncated. A
   * file that a snapshot still links to must stay whole, and is tried again after the next barrier.
   */
  void deleteUnused() throws IOException {
    Iterator<String> names = unused.iterator();
    for (int deleted = 0; deleted < MAX_DELETED_AT_ONCE && names.hasNext(); ) {
      String name = names.next();
      names.remove();
      Path file = directory.resolve(name);
      try {
        if (hasOtherLinks(file)) {
          continue;
        }
        try (FileChannel content = FileChannel.open(file, StandardOpenOption.WRITE)) {
          Files.delete(file);
          content.truncate(0);
        }
        deleted++;
      } catch (NoSuchFileException e) {
        // RocksDB has deleted and closed the file itself.
      }
      replaced.remove(name);
    }
  }

  private static boolean hasOtherLinks(Path file) throws IOException {
    return (int) Files.getAttribute(file, "unix:nlink") > 1;
  }

  /**
   * Returns the bytes that have been flushed since the barrier of the last snapshot.
   *
   * @param cutting whether a snapshot is being taken. What its barrier flushes counts only for the
   *     time after that snapshot.
   */
  long flushedBytes(boolean cutting) {
    return flushedBeforeBarrier + (cutting ? 0 : flushedSinceBarrier);
  }

  /** Returns the size of the files that the last snapshot left to a later one. */
  long unfinishedBytes() {
    return unfinishedBytes;
  }

  /**
   * Returns the bytes that compactions have written since the last snapshot. Files that have
   * already been replaced do not count.
   */
  long writtenBytes() throws IOException {
    long bytes = 0;
    for (Map.Entry<String, Long> file : sizes().entrySet()) {
      SstFile listed = live.get(file.getKey());
      if (listed == null || listed.level() > 0) {
        bytes += file.getValue() - atSnapshot.getOrDefault(file.getKey(), 0L);
      }
    }
    return bytes;
  }

  /**
   * Adds hard links to a snapshot for the complete compaction output files that the snapshot lacks.
   * Returns the names of these files. The counts of bytes start anew from this snapshot.
   *
   * <p>Slow compactions complete a file only every few snapshots, but several of them can do so at
   * the same time. If they have written no more than one file's size since the last snapshot, this
   * snapshot takes only about that much, and leaves the other new files to the next ones.
   *
   * @param linked the names of the files that the snapshot has already
   * @param fileBytes the size of a compaction's output files
   */
  Set<String> linkInto(Path target, Set<String> linked, long fileBytes) throws IOException {
    long allowedBytes = writtenBytes() <= fileBytes ? fileBytes : Long.MAX_VALUE;
    Set<String> added = new HashSet<>();
    atSnapshot = sizes();
    flushedBeforeBarrier = 0;
    unfinishedBytes = 0;
    for (Map.Entry<String, Long> file : atSnapshot.entrySet()) {
      String name = file.getKey();
      if (linked.contains(name)) {
        continue;
      }
      try {
        boolean known = ahead.contains(name);
        if (known || (allowedBytes > 0 && isComplete(directory.resolve(name)))) {
          Files.createLink(target.resolve(name), directory.resolve(name));
          added.add(name);
          allowedBytes -= known ? 0 : file.getValue();
        } else {
          unfinishedBytes += file.getValue();
        }
      } catch (NoSuchFileException e) {
        // RocksDB has deleted the file, so no later snapshot will need it.
      }
    }
    ahead = Set.copyOf(added);
    return added;
  }

  /** Returns the size of each SST file in the directory that has not been replaced. */
  private Map<String, Long> sizes() throws IOException {
    Set<String> names = new HashSet<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory)) {
      found.forEach(path -> names.add(path.getFileName().toString()));
    }
    replaced.retainAll(names);
    Map<String, Long> sizes = new HashMap<>();
    for (String name : names) {
      if (name.endsWith(SstFile.SUFFIX) && !replaced.contains(name)) {
        SstFile listed = live.get(name);
        // The length of a file that RocksDB has just deleted is 0.
        sizes.put(
            name, listed != null ? listed.bytes() : directory.resolve(name).toFile().length());
      }
    }
    return sizes;
  }

  /** Returns whether RocksDB has written the file's footer, which is its last part. */
  private static boolean isComplete(Path file) throws IOException {
    try (FileChannel in = FileChannel.open(file)) {
      ByteBuffer end = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
      long at = in.size() - Long.BYTES;
      return at > 0 && in.read(end, at) == Long.BYTES && end.getLong(0) == SST_MAGIC;
    }
  }
}
