package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps the segments of one restore open, so that each segment is opened only once. A
 * <i>segment</i> is a large file in the blob store that holds snapshot data. This class is
 * thread-safe.
 *
 * <p>The number of open segments is bounded, because a snapshot can refer to only a limited number
 * of segments. An open segment holds a network connection only while it is being read.
 */
final class SegmentInputs implements AutoCloseable {

  private final BlobStore store;
  private final String jobRoot;
  private final Map<String, BlobInput> open = new HashMap<>();

  SegmentInputs(BlobStore store, String jobRoot) {
    this.store = store;
    this.jobRoot = jobRoot;
  }

  /** Returns the segment's full path in the blob store. */
  String path(String segment) {
    return jobRoot + "/" + segment;
  }

  /**
   * Returns the shared input of a segment. It is opened with {@link BlobStore#openSealed}, so reads
   * may skip the blob store's own checksums. The caller must not close the input.
   */
  synchronized BlobInput get(String segment) throws IOException {
    BlobInput input = open.get(segment);
    if (input == null) {
      input = store.openSealed(path(segment));
      open.put(segment, input);
    }
    return input;
  }

  /** Opens a separate input that verifies the store's own checksums. The caller must close it. */
  BlobInput openChecked(String segment) throws IOException {
    return store.open(path(segment));
  }

  @Override
  public synchronized void close() throws IOException {
    for (BlobInput input : open.values()) {
      input.close();
    }
    open.clear();
  }
}
