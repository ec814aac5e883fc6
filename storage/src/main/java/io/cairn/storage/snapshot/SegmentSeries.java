package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a group of snapshots to a sequence of <i>segments</i>, which are large files in the blob
 * store. The files of each snapshot are written in pieces, called <i>blocks</i>. Each snapshot also
 * has an <i>index</i>, which lists the locations of its blocks. Only one thread may use an
 * instance, and that thread must finish by calling {@link #close} or {@link #remove}.
 *
 * <p>A full segment is made durable in the background while the next one is written. Writing a
 * single large file would be slower. HDFS divides a file into chunks of its own, and starts a new
 * chunk only after the previous one is on disk.
 */
final class SegmentSeries implements SegmentTarget {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentSeries.class);

  /**
   * The maximum number of new segments for one snapshot. A snapshot may refer to 512 segments in
   * total. This limit is far lower, because that total also includes the segments that the snapshot
   * reuses from older checkpoints.
   */
  static final int MAX_SEGMENTS = 64;

  private final BlobStore store;
  private final SegmentKey key;
  private final SegmentOutput.Gate gate;
  private final Executor closers;

  /**
   * The lengths of the segments that this series has begun to close, by their paths, whether or not
   * closing succeeded.
   */
  private final Map<String, Long> closed = new LinkedHashMap<>();

  private final long leastBytes;
  private long segmentBytes;
  private long writtenBefore;
  private SegmentOutput current;
  private CompletableFuture<Void> closing = CompletableFuture.completedFuture(null);

  /**
   * Starts the first segment. A new segment is started whenever one reaches {@code segmentBytes}.
   */
  SegmentSeries(
      BlobStore store, SegmentKey key, long segmentBytes, SegmentOutput.Gate gate, Executor closers)
      throws IOException {
    this.store = store;
    this.key = key;
    this.gate = gate;
    this.closers = closers;
    this.leastBytes = segmentBytes;
    this.segmentBytes = segmentBytes;
    this.current = next();
  }

  private SegmentOutput next() throws IOException {
    String path = key.newSegmentPath("");
    BlobOutput out = ObjectStore.createUnique(store, blobPath(path));
    try {
      return new SegmentOutput(path, out, gate);
    } catch (IOException | RuntimeException e) {
      out.abort();
      throw e;
    }
  }

  private String blobPath(String path) {
    return key.jobRoot() + "/" + path;
  }

  /** Returns the number of bytes written to all segments so far. */
  @Override
  public long position() {
    return writtenBefore + current.position();
  }

  /**
   * Announces the size of the next snapshot. If that snapshot would need more than {@link
   * #MAX_SEGMENTS} segments, the segments are made larger. This also applies when most of the
   * snapshot is reused, because a large state must not end up in too many small segments.
   */
  @Override
  public void expect(long bytes) {
    segmentBytes = Math.max(leastBytes, bytes / MAX_SEGMENTS);
  }

  /** Writes a block, after starting a new segment if the current one is full. */
  @Override
  public SnapshotIndex.Block appendBlock(byte[] content, int length) throws IOException {
    if (current.position() >= segmentBytes) {
      writtenBefore += current.position();
      closeInBackground();
      current = next();
    }
    var entry = current.append(SegmentFormat.Kind.BLOCK, content, length);
    return new SnapshotIndex.Block(current.path(), entry.offset(), length, entry.crc32c());
  }

  /** Writes an index into the {@link #lastSegment last segment}. */
  @Override
  public SegmentFormat.Entry appendIndex(byte[] content) throws IOException {
    return current.append(SegmentFormat.Kind.INDEX, content, content.length);
  }

  @Override
  public void appendAcks(byte[] content) throws IOException {
    awaitClosing();
    var unused = current.append(SegmentFormat.Kind.ACKS, content, content.length);
  }

  /**
   * Returns the path of the segment that was written last, relative to the job's directory in the
   * blob store.
   */
  @Override
  public String lastSegment() {
    return current.path();
  }

  @Override
  public Map<String, Long> lengths() {
    return closed;
  }

  /** Closes the last segment and waits until all segments are durable. */
  @Override
  public void close() throws IOException {
    closeInBackground();
    awaitClosing();
  }

  /**
   * Starts closing the current segment. It first waits until the previous segment is closed, so
   * that at most two segments are open.
   */
  private void closeInBackground() throws IOException {
    SegmentOutput full = current;
    full.finish();
    awaitClosing();
    closed.put(full.path(), full.position());
    closing =
        CompletableFuture.runAsync(
            () -> {
              try {
                full.close();
              } catch (IOException e) {
                throw new CompletionException(e);
              }
            },
            closers);
  }

  private void awaitClosing() throws IOException {
    try {
      closing.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw e;
    }
  }

  /** Tries to delete all segments of this series. It may be called at any time. */
  @Override
  public void remove() {
    closing.handle((done, failure) -> null).join();
    current.abort();
    // The last segment goes first, so that no acks outlive their data.
    List<String> paths = new ArrayList<>(closed.keySet());
    Collections.reverse(paths);
    for (String path : paths) {
      try {
        store.delete(blobPath(path));
      } catch (IOException e) {
        LOG.warn("could not remove {}, left as an orphan: {}", blobPath(path), e.toString());
      }
    }
  }
}
