package io.cairn.coordinator.store;

import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.ObjectStore;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Writes, publishes and deletes the metadata files of checkpoints in the blob store. A file is
 * first written as {@code _metadata.pending}. Publishing renames it to {@code _metadata}, which is
 * the name that a restore reads.
 *
 * <p>The current leader or a former one may repeat any method at any time with the same arguments.
 * Repeating a write is safe because the bytes depend only on the replicated state. Repeating a
 * deletion is safe because the log has already marked the files as no longer needed. This class is
 * thread-safe, and its methods block on the store.
 */
public final class MetadataFiles {
  /**
   * How many times a write is tried without a pause. If it keeps failing, another leader is writing
   * the same file, and the caller tries again later.
   */
  private static final int WRITE_ATTEMPTS = 3;

  /**
   * The size limit of {@link #written}. When it is reached, the map is cleared, and each file that
   * was in it must then be read back and verified before it is published.
   */
  private static final int MAX_WRITTEN = 1_000;

  private final BlobStore store;

  /** The pending files that this instance wrote, whose content therefore need not be read back. */
  private final ConcurrentHashMap<String, MetadataStamp> written = new ConcurrentHashMap<>();

  public MetadataFiles(BlobStore store) {
    this.store = store;
  }

  /**
   * Writes these bytes durably to {@code _metadata.pending}.
   *
   * <p>If the file already exists with different content, a crashed writer has left it behind, and
   * it is replaced. Replacing it is safe because nothing reads the file until the Raft log has
   * recorded the file's length and checksum.
   */
  public void writePending(String checkpointDirectory, byte[] bytes) throws IOException {
    String path = StorePaths.pending(checkpointDirectory);
    for (int attempt = 0; attempt < WRITE_ATTEMPTS; attempt++) {
      try {
        WholeFiles.write(store, path, bytes);
        if (written.size() >= MAX_WRITTEN) {
          written.clear();
        }
        written.put(path, MetadataCodec.stampOf(bytes));
        return;
      } catch (FileAlreadyExistsException e) {
        if (!WholeFiles.isListedAsEmpty(store, path)
            && Arrays.equals(WholeFiles.read(store, path), bytes)) {
          return;
        }
        store.delete(path);
      }
    }
    throw new IOException(path + " still reappeared after " + WRITE_ATTEMPTS + " deletions");
  }

  /**
   * Renames the pending file to {@code _metadata}. The file must have the length and checksum that
   * the Raft log records. If the pending file was lost or damaged, it is written again first.
   *
   * @param again supplies the bytes if the pending file must be written again
   * @throws IOException if the store fails, or if {@code _metadata} exists with other content; such
   *     a file is left unchanged
   */
  public void publish(String checkpointDirectory, MetadataStamp stamp, Supplier<byte[]> again)
      throws IOException {
    String pending = StorePaths.pending(checkpointDirectory);
    String metadata = StorePaths.metadata(checkpointDirectory);
    boolean own = written.remove(pending, stamp);
    if (ObjectStore.isFlat(store)
        ? writeWhole(checkpointDirectory, stamp, again.get(), own)
        : own && rename(pending, metadata)) {
      return;
    }
    boolean ready = matches(pending, stamp);
    if (!ready && !store.exists(metadata)) {
      byte[] bytes = again.get();
      if (!stamp.equals(MetadataCodec.stampOf(bytes))) {
        throw new IOException(
            pending + " is lost, and its rebuilt content does not match the checksum in the log");
      }
      writePending(checkpointDirectory, bytes);
      ready = true;
    }
    if (ready && rename(pending, metadata)) {
      return;
    }
    if (!matches(metadata, stamp)) {
      throw new IOException(
          metadata
              + " does not match the checksum in the log; it is left unchanged for inspection");
    }
  }

  /**
   * Writes {@code _metadata} to a store whose files appear whole, and which would rename by a copy.
   * Returns false if the bytes are not the right ones, or if the file exists with others.
   *
   * @param hasPending whether this instance has written the pending file. One of a former leader
   *     goes with the checkpoint
   */
  private boolean writeWhole(
      String directory, MetadataStamp stamp, byte[] bytes, boolean hasPending) throws IOException {
    if (!stamp.equals(MetadataCodec.stampOf(bytes))) {
      return false;
    }
    try {
      WholeFiles.write(store, StorePaths.metadata(directory), bytes);
    } catch (FileAlreadyExistsException e) {
      return false;
    }
    if (hasPending) {
      deleteAll(List.of(StorePaths.pending(directory)));
    }
    return true;
  }

  /**
   * Replaces a {@code _metadata} that is known to be of no use. It is deleted only after its
   * replacement has been read back, and a restore accepts the pending file meanwhile.
   */
  public void replace(String checkpointDirectory, MetadataStamp stamp, byte[] bytes)
      throws IOException {
    if (!stamp.equals(MetadataCodec.stampOf(bytes))) {
      throw new IOException("its rebuilt content does not match the checksum in the log");
    }
    writePending(checkpointDirectory, bytes);
    if (!matches(StorePaths.pending(checkpointDirectory), stamp)) {
      throw new IOException("its replacement cannot be read back");
    }
    store.delete(StorePaths.metadata(checkpointDirectory));
    publish(checkpointDirectory, stamp, () -> bytes);
  }

  /** Renames the file. Returns false if another leader has published it or is about to. */
  private boolean rename(String pending, String metadata) throws IOException {
    try {
      // COMMIT POINT: from here on a restore may read this checkpoint.
      store.publish(pending, metadata);
      return true;
    } catch (FileAlreadyExistsException | NoSuchFileException e) {
      return false;
    }
  }

  /** Tells all readers that these checkpoints of a job must never be restored. */
  public void mark(String jobDirectory, GivenUp ids) throws IOException {
    try {
      WholeFiles.write(store, StorePaths.mark(jobDirectory, ids), new byte[0]);
    } catch (FileAlreadyExistsException e) {
      // The name is all that a mark says.
    }
  }

  /**
   * Deletes a checkpoint's directory. The file {@code _metadata} is deleted first, so that a
   * half-deleted checkpoint is never restored.
   */
  public void deleteCheckpoint(String checkpointDirectory) throws IOException {
    if (!store.deletesTreesAtOnce()) {
      store.delete(StorePaths.metadata(checkpointDirectory));
    }
    store.deleteTree(checkpointDirectory);
  }

  /** Deletes checkpoints that are no savepoints. A flat store needs one request for all of them. */
  public void deleteCheckpoints(List<String> directories) throws IOException {
    if (ObjectStore.isFlat(store)) {
      deleteAll(
          directories.stream()
              .flatMap(one -> Stream.of(StorePaths.metadata(one), StorePaths.pending(one)))
              .toList());
      return;
    }
    for (String directory : directories) {
      deleteCheckpoint(directory);
    }
  }

  /** Deletes files, and ignores those that are already gone. */
  public void deleteAll(List<String> paths) throws IOException {
    ObjectStore.deleteAll(store, paths);
  }

  /** Returns whether the file exists and has the length and checksum that the log records. */
  public boolean matches(String path, MetadataStamp stamp) throws IOException {
    byte[] found = WholeFiles.read(store, path);
    // The checksum in the log does not cover the last four bytes, where the file stores its own
    // checksum. So those bytes are checked separately.
    return found != null
        && stamp.equals(MetadataCodec.stampOf(found))
        && MetadataCodec.endsWithItsChecksum(found);
  }
}
