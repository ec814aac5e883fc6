package io.cairn.storage.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a task's snapshot is stored <i>inline</i> instead of being uploaded. An inline
 * snapshot is stored inside its <i>handle</i>, which is the {@link StoredSnapshot} that describes
 * it in the checkpoint's metadata. A snapshot is stored inline if it consists only of a small
 * operator state file.
 */
final class InlineSnapshots {

  private InlineSnapshots() {}

  /** Returns whether a snapshot is small enough. */
  static boolean fits(LocalSnapshot local) {
    if (local.files().size() != 1) {
      return false;
    }
    SnapshotFile file = local.files().get(0);
    return file.name().equals(LocalSnapshot.TASK_STATE_FILE)
        && file.length() > 0
        && file.length() <= StoredSnapshot.MAX_INLINE_BYTES;
  }

  /**
   * Returns a handle that contains the whole snapshot, or null if the snapshot must be uploaded.
   */
  static @Nullable StoredSnapshot tryInline(UploadRequest request) throws IOException {
    LocalSnapshot local = request.local();
    if (!fits(local)) {
      return null;
    }
    SnapshotFile file = local.files().get(0);
    Path path = local.directory().resolve(file.name());
    byte[] content;
    try (InputStream in = local.open(file)) {
      content = in.readAllBytes();
    }
    int crc = Crc32c.of(content);
    if (content.length != file.length() || crc != file.crc32c()) {
      throw new CorruptSnapshotException(
          path.toString(), 0, request.task(), Crc32c.mismatch(file.crc32c(), crc));
    }
    return StoredSnapshot.ofInline(Bytes.copyOf(content));
  }
}
