package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobStore;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Reads parts of the files of stored snapshots, without restoring them. It fetches only the blocks
 * that hold the requested bytes, and verifies each of them. Only one thread may use an instance.
 */
public final class SnapshotReader implements Closeable {
  /**
   * The most blocks in one request, which make 1 MiB. Each open file keeps that much in memory, and
   * a scan of one state has at most about 100 open files.
   */
  private static final int MAX_BLOCKS_AHEAD = 4;

  private final BlobStore store;
  private final String jobRoot;
  private final BlockCopies copies;
  private final SegmentInputs segments;
  private BlockReader blocks;
  private String task = "";
  private long fetchedBytes;
  private LongConsumer progress = bytes -> {};

  /**
   * Creates a reader for the snapshots of one job or savepoint.
   *
   * @param jobRoot the directory against which the paths of segments are resolved
   * @param copies the local copies that are used instead of the store. The caller closes them.
   */
  public SnapshotReader(BlobStore store, String jobRoot, BlockCopies copies) {
    this.store = store;
    this.jobRoot = jobRoot;
    this.copies = copies;
    this.segments = new SegmentInputs(store, jobRoot);
    this.blocks = new BlockReader(segments, task);
  }

  /** Returns the files of a snapshot by name, without those that were uploaded ahead. */
  public Map<String, StoredFile> files(String ofTask, StoredSnapshot snapshot) throws IOException {
    Map<String, StoredFile> files = new LinkedHashMap<>();
    if (snapshot.isInline()) {
      files.put(
          LocalSnapshot.TASK_STATE_FILE, new StoredFile(ofTask, List.of(), snapshot.inline()));
      return files;
    }
    SnapshotIndex index = StoredIndexes.read(store, jobRoot, snapshot, ofTask);
    fetchedBytes += snapshot.indexLength();
    for (SnapshotIndex.StoredFile stored : index.files()) {
      if (stored.file().name().equals(LocalSnapshot.AHEAD_MARKER)) {
        break;
      }
      files.put(stored.file().name(), new StoredFile(ofTask, stored.blocks(), Bytes.EMPTY));
    }
    return files;
  }

  /** Returns a file of no known task. Its first segment takes the task's place in errors. */
  StoredFile file(List<SnapshotIndex.Block> parts) {
    return new StoredFile(parts.get(0).segment(), parts, Bytes.EMPTY);
  }

  /** Returns the number of bytes that were read so far, from the store or from local copies. */
  public long fetchedBytes() {
    return fetchedBytes;
  }

  /** Sets the listener that is told the size of each read. */
  public void onProgress(LongConsumer listener) {
    progress = listener;
  }

  @Override
  public void close() throws IOException {
    segments.close();
  }

  private void fetch(String ofTask, List<SnapshotIndex.Block> run, BlockReader.Sink sink)
      throws IOException {
    if (!ofTask.equals(task)) {
      // This keeps the number of open segments within what one snapshot can refer to.
      segments.close();
      task = ofTask;
      blocks = new BlockReader(segments, task);
    }
    int unused = blocks.read(run, sink);
  }

  private void count(long bytes) {
    fetchedBytes += bytes;
    progress.accept(bytes);
  }

  /** One file of a snapshot. */
  public final class StoredFile {
    private final String ofTask;
    private final List<SnapshotIndex.Block> parts;
    private final Bytes inline;

    /** The position of each block in the file, followed by the length of the file. */
    private final long[] starts;

    private StoredFile(String ofTask, List<SnapshotIndex.Block> parts, Bytes inline) {
      this.ofTask = ofTask;
      this.parts = parts;
      this.inline = inline;
      this.starts = new long[parts.size() + 1];
      for (int i = 0; i < parts.size(); i++) {
        starts[i + 1] = starts[i] + parts.get(i).length();
      }
    }

    /** Returns the length in bytes. */
    public long length() {
      return starts[parts.size()] + inline.length();
    }

    /** Returns an input with its own buffer, which needs no closing. */
    public Input open() {
      return new Input(this);
    }

    /**
     * Copies the file to the local disk, as far as the copies have room. Later reads of it then
     * succeed even if the store has deleted it.
     */
    public void keepCopy() throws IOException {
      List<SnapshotIndex.Block> missing =
          parts.stream().filter(block -> !copies.has(jobRoot, block)).toList();
      long bytes = missing.stream().mapToLong(SnapshotIndex.Block::length).sum();
      if (!copies.hasRoomFor(bytes)) {
        return;
      }
      progress.accept(length() - bytes);
      Iterator<SnapshotIndex.Block> next = missing.iterator();
      fetch(
          ofTask,
          missing,
          content -> {
            count(content.remaining());
            copies.add(jobRoot, next.next(), content);
          });
    }
  }

  /** Reads one file. It fetches more blocks at once while the reads are sequential. */
  public final class Input {
    private final StoredFile file;
    private byte[] window;
    private long windowStart;
    private long windowEnd;
    private int ahead;

    private Input(StoredFile file) {
      this.file = file;
      this.window = file.inline.toByteArray();
      this.windowEnd = window.length;
    }

    /**
     * Returns a range of the file.
     *
     * @throws CorruptSnapshotException if the range is not within the file, or a block is damaged
     *     or missing
     */
    public byte[] read(long position, long length) throws IOException {
      if (position < 0 || length < 0 || length > file.length() - position || length > 1 << 30) {
        throw new CorruptSnapshotException(
            jobRoot, position, file.ofTask, length + " bytes are not within a file of the state");
      }
      byte[] bytes = new byte[(int) length];
      for (int done = 0; done < length; ) {
        long at = position + done;
        if (at < windowStart || at >= windowEnd) {
          load(at);
        }
        int count = (int) Math.min(length - done, windowEnd - at);
        System.arraycopy(window, (int) (at - windowStart), bytes, done, count);
        done += count;
      }
      return bytes;
    }

    private void load(long position) throws IOException {
      int found = Arrays.binarySearch(file.starts, position);
      int first = found >= 0 ? found : -found - 2;
      ahead = file.starts[first] == windowEnd ? Math.min(ahead + 1, MAX_BLOCKS_AHEAD) : 1;
      int end = Math.min(first + ahead, file.parts.size());
      int length = (int) (file.starts[end] - file.starts[first]);
      if (window.length < length) {
        window = new byte[length];
      }
      windowEnd = windowStart;
      ByteBuffer target = ByteBuffer.wrap(window);
      List<SnapshotIndex.Block> run = file.parts.subList(first, end);
      if (!copies.read(jobRoot, run, target)) {
        fetch(file.ofTask, run, target::put);
      }
      windowStart = file.starts[first];
      windowEnd = file.starts[end];
      count(length);
    }
  }
}
