package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobPath;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A request to restore the files of a stored snapshot into a local directory.
 *
 * @param jobRoot the job's directory in the blob store
 * @param task the task's name for error messages, such as {@code count/3}
 * @param snapshot the description of the snapshot to restore
 * @param target the directory to restore into, which must be empty or not exist
 * @param localCopy the directory of a snapshot on the local disk, or null if there is none. If a
 *     needed file is in that directory and has the right checksum, it is not downloaded. The
 *     restore may hard-link the local files but never changes them.
 */
public record RestoreRequest(
    String jobRoot, String task, StoredSnapshot snapshot, Path target, @Nullable Path localCopy) {

  /** Checks that the job's root is a valid path. */
  public RestoreRequest {
    BlobPath.check(jobRoot);
  }
}
