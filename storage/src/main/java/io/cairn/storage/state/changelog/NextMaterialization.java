package io.cairn.storage.state.changelog;

import io.cairn.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link Materialization} that is made in the background, and then uploaded ahead in slices, one
 * with each snapshot.
 *
 * <p>Nothing reports whether a slice has arrived. Each snapshot lists all slices so far, and its
 * upload adds those that its base lacks. An aborted checkpoint therefore only makes the next one
 * larger. One thread at a time may slice, and any thread may call the other methods.
 */
final class NextMaterialization {
  private static final Logger LOG = LoggerFactory.getLogger(NextMaterialization.class);
  private static final int BUFFER_BYTES = 64 << 10;

  private final Path directory;
  private final KeyedFiles files;
  private final CompletableFuture<Optional<Materialization>> made = new CompletableFuture<>();
  private volatile boolean cancelled;

  /** The table files that the present materialization lacks, and that snapshots list as a whole. */
  private final List<SnapshotFile> listed = new ArrayList<>();

  /** The other new table files. Snapshots list the first {@link #partBytes} of the first one. */
  private final Deque<SnapshotFile> unlisted = new ArrayDeque<>();

  private final CRC32C partCrc = new CRC32C();
  private long partBytes;

  NextMaterialization(Path directory, KeyedFiles files) {
    this.directory = directory;
    this.files = files;
  }

  /** Waits for the flush, and finds the files that the present materialization lacks. */
  void make(Materialization present) {
    Optional<Materialization> result = Optional.empty();
    try {
      Files.createDirectories(directory);
      KeyedFiles.Linked linked = files.linkInto(directory, this::checkNotCancelled);
      Set<SnapshotFile> needed = Set.copyOf(present.needed());
      Set<SnapshotFile> ahead = Set.copyOf(present.ahead());
      Stream.concat(linked.needed().stream(), linked.ahead().stream())
          .filter(file -> file.immutable() && !needed.contains(file))
          .forEach(file -> (ahead.contains(file) ? listed : unlisted).add(file));
      result = Optional.of(Materialization.of(directory, linked));
    } catch (CancellationException e) {
      // The store has been closed, or takes a snapshot with a flush.
    } catch (IOException | RuntimeException e) {
      // If the cause remains, that flush fails too, and declines the checkpoint or fails the task.
      LOG.warn("cannot materialize {}, so the next barrier flushes: {}", directory, e.toString());
    } finally {
      files.cancel();
      made.complete(result);
    }
  }

  private void checkNotCancelled() {
    if (cancelled) {
      throw new CancellationException("the materialization in " + directory + " was cancelled");
    }
  }

  /** Returns the materialization, if it has been made by now. */
  Optional<Materialization> result() {
    return made.getNow(Optional.empty());
  }

  boolean hasFailed() {
    return made.isDone() && result().isEmpty();
  }

  /** Returns the bytes that no snapshot has listed yet. There must be a {@link #result}. */
  long unlistedBytes() {
    return unlisted.stream().mapToLong(SnapshotFile::length).sum() - partBytes;
  }

  /** Adds a slice of less than the {@link #unlistedBytes}, and returns all slices so far. */
  List<SnapshotFile> slice(long bytes) throws IOException {
    long left = bytes;
    while (unlisted.element().length() - partBytes <= left) {
      left -= unlisted.element().length() - partBytes;
      listed.add(unlisted.remove());
      partBytes = 0;
      partCrc.reset();
    }
    List<SnapshotFile> all = new ArrayList<>(listed);
    if (left > 0) {
      extendPart(left);
      all.add(unlisted.element().part(partBytes, (int) partCrc.getValue()));
    }
    return all;
  }

  private void extendPart(long bytes) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    try (RandomAccessFile in =
        new RandomAccessFile(directory.resolve(unlisted.element().name()).toFile(), "r")) {
      in.seek(partBytes);
      for (long end = partBytes + bytes; partBytes < end; ) {
        int length = (int) Math.min(buffer.length, end - partBytes);
        in.readFully(buffer, 0, length);
        partCrc.update(buffer, 0, length);
        partBytes += length;
      }
    }
  }

  /** Ends the work in the background, which takes a few milliseconds, and waits for that. */
  void cancel() {
    cancelled = true;
    files.cancel();
    var unused = made.join();
  }
}
