package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@linkplain AckRecord records} of one segment from its end backwards, and only as far
 * as it is asked to. It does not see what is appended after its first read. A segment that has been
 * deleted has no further records. Only one thread may use an instance, and its methods block.
 */
public final class AckRecords {
  /** One read of this size usually holds the last record and the segment's footer. */
  private static final int WINDOW_BYTES = 64 << 10;

  private final BlobStore store;
  private final String path;
  private final byte[] ending;
  private final boolean isOpen;

  /** The records that have been read, the newest first. */
  private final List<AckRecord> found = new ArrayList<>();

  /** The number of bytes at the start of the segment that have not been searched. */
  private long unread = Long.MAX_VALUE;

  /** Prepares to read a segment, whose path is relative to the job's directory. */
  public AckRecords(BlobStore store, String jobRoot, String segment) {
    this.store = store;
    this.path = jobRoot + "/" + segment;
    this.ending = AckRecord.ending(segment);
    this.isOpen = StoredSnapshot.isOpenSegment(segment);
  }

  /** Returns the last record, or null if the segment has none. */
  public @Nullable AckRecord last() throws IOException {
    readWhile(found::isEmpty);
    return found.isEmpty() ? null : found.get(0);
  }

  /**
   * Returns the records of a checkpoint.
   *
   * @throws CorruptSnapshotException if one of them, or a later one, is damaged
   */
  public List<AckRecord> of(long checkpointId) throws IOException {
    readWhile(() -> found.isEmpty() || found.get(found.size() - 1).checkpointId() >= checkpointId);
    return found.stream().filter(one -> one.checkpointId() == checkpointId).toList();
  }

  private void readWhile(BooleanSupplier wanted) throws IOException {
    if (unread == 0 || !wanted.getAsBoolean()) {
      return;
    }
    try (BlobInput in = store.open(path)) {
      unread = Math.min(unread, in.length());
      while (unread > 0 && wanted.getAsBoolean()) {
        searchWindow(in);
      }
    } catch (IOException e) {
      if (store.exists(path)) {
        throw e;
      }
      unread = 0;
    }
  }

  /** Reads the last record in the window before the searched bytes, or passes that window. */
  private void searchWindow(BlobInput in) throws IOException {
    long from = Math.max(0, unread - WINDOW_BYTES);
    byte[] window = read(in, from, (int) (unread - from));
    int at = window.length - ending.length;
    while (at >= Integer.BYTES
        && (window[at] != ending[0]
            || !Arrays.equals(window, at, at + ending.length, ending, 0, ending.length))) {
      at--;
    }
    if (at < Integer.BYTES) {
      // The next window overlaps this one, because an ending may lie across their border.
      unread = from == 0 ? 0 : from + Integer.BYTES + ending.length;
      return;
    }
    int end = at - Integer.BYTES;
    int length = ByteBuffer.wrap(window).getInt(end);
    long start = from + end - length;
    var origin = new SealedBytes.Origin(path, from + end, "");
    if (length < 0 || start < 0 || length > StoredSnapshot.MAX_INDEX_BYTES) {
      throw origin.corrupt(0, "the stored acks cannot have " + length + " bytes");
    }
    byte[] sealed =
        length <= end ? Arrays.copyOfRange(window, end - length, end) : read(in, start, length);
    found.add(AckRecord.decode(sealed, new SealedBytes.Origin(path, start, "")));
    unread = isOpen ? start : 0; // Any other segment has one record.
  }

  private static byte[] read(BlobInput in, long position, int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readFully(position, bytes, 0, length);
    return bytes;
  }
}
