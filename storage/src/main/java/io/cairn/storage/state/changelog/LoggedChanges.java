package io.cairn.storage.state.changelog;

import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.state.database.ChangeRecorder;
import io.cairn.storage.state.database.ChangelogFile;
import io.cairn.storage.state.database.StateDirectories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The files of a {@link Changelog}, oldest first. Each barrier with changes adds one.
 *
 * <p>A checkpoint uploads its file into a new segment, which a restore must open and each later
 * handle must name. Small files are therefore merged, eight at a time, as the digits of an octal
 * counter are carried. This class is not thread-safe.
 */
final class LoggedChanges {
  private static final int MERGED_AT_ONCE = 8;

  private final Path directory;
  private final UUID writer;
  private final List<Entry> entries = new ArrayList<>();

  /** The number of the next interval. It is never used again, so a name identifies its content. */
  private long next = 1;

  /** The number of files before the barrier of the next materialization. No merge crosses it. */
  private int marked;

  private record Entry(SnapshotFile file, long first, long last) {
    long intervals() {
      return last - first + 1;
    }
  }

  LoggedChanges(Path directory, UUID writer) {
    this.directory = directory;
    this.writer = writer;
  }

  /** Returns where the changes until the next barrier are to be recorded. */
  Path nextFile() {
    return directory.resolve(ChangelogFile.name(next, next));
  }

  /** Adds the recording that was made into the {@link #nextFile}. */
  void add(ChangeRecorder.Recording recording) {
    if (recording.length() > 0) {
      entries.add(entry(next, next, recording.length(), recording.crc32c()));
      next++;
    }
  }

  private Entry entry(long first, long last, long length, int crc32c) {
    String name = ChangelogFile.name(first, last);
    return new Entry(new SnapshotFile(name, writer, length, crc32c, true), first, last);
  }

  List<SnapshotFile> files() {
    return entries.stream().map(Entry::file).toList();
  }

  int count() {
    return entries.size();
  }

  long bytes() {
    return bytesOf(entries);
  }

  private static long bytesOf(List<Entry> some) {
    return some.stream().mapToLong(entry -> entry.file().length()).sum();
  }

  /** Notes that the next materialization holds all changes so far. */
  void mark() {
    marked = entries.size();
  }

  /** Deletes the files up to the {@link #mark}. */
  void deleteMarked() {
    delete(entries.subList(0, marked));
    marked = 0;
  }

  /** Forgets all files. The caller deletes their directory. */
  void clear() {
    entries.clear();
    marked = 0;
  }

  private void delete(List<Entry> some) {
    some.forEach(entry -> StateDirectories.tryToDelete(directory.resolve(entry.file().name())));
    some.clear();
  }

  /** Merges the newest files as far as that gives a file of at most the given size. */
  void merge(long maxBytes) throws IOException {
    while (entries.size() - marked >= MERGED_AT_ONCE) {
      List<Entry> newest = entries.subList(entries.size() - MERGED_AT_ONCE, entries.size());
      long intervals = newest.get(0).intervals();
      if (bytesOf(newest) > maxBytes
          || newest.stream().anyMatch(entry -> entry.intervals() != intervals)) {
        return;
      }
      Entry merged = joined(newest);
      delete(newest);
      entries.add(merged);
    }
  }

  private Entry joined(List<Entry> some) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream((int) bytesOf(some));
    out.write(ChangelogFile.magic());
    for (Entry entry : some) {
      Path path = directory.resolve(entry.file().name());
      byte[] content = Files.readAllBytes(path);
      // The new checksum would otherwise vouch for damage.
      if (checksum(content) != entry.file().crc32c()) {
        throw new CorruptSnapshotException(path.toString(), 0, "", "its checksum has changed");
      }
      out.write(
          content, ChangelogFile.MAGIC.length(), content.length - ChangelogFile.MAGIC.length());
    }
    byte[] all = out.toByteArray();
    Entry merged =
        entry(some.get(0).first(), some.get(some.size() - 1).last(), all.length, checksum(all));
    Files.write(directory.resolve(merged.file().name()), all, StandardOpenOption.CREATE_NEW);
    return merged;
  }

  private static int checksum(byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(content);
    return (int) crc.getValue();
  }
}
