package io.cairn.storage.blob;

import java.io.IOException;
import java.util.regex.Pattern;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FsStatus;
import org.apache.hadoop.fs.Path;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether an HDFS write failed because the disks are full. The NameNode reports the same
 * error for full disks and for unreachable DataNodes. To tell the two cases apart, this class asks
 * the NameNode how much space is left.
 */
final class HdfsSpace {
  /** Matches the NameNode's error when DataNodes are running but none of them accepts a block. */
  private static final Pattern NO_NODE =
      Pattern.compile(
          "could only be written to 0 of .*There are [1-9][0-9]* datanode\\(s\\) running");

  private HdfsSpace() {}

  /** Returns an exception to throw if the disks are full, or null if the write may be retried. */
  static @Nullable BlobRefusedException refusal(FileSystem files, Path file, IOException failure) {
    if (!NO_NODE.matcher(String.valueOf(failure.getMessage())).find()) {
      return null;
    }
    try {
      FsStatus status = files.getStatus(file);
      // A NameNode that has just become active does not know the capacity of its DataNodes yet, and
      // reports 0. That does not mean that the disks are full.
      boolean known = status.getCapacity() > 0;
      if (known && status.getRemaining() < files.getDefaultBlockSize(file)) {
        IOException full =
            new IOException(
                "the DataNodes' disks are full: "
                    + status.getRemaining()
                    + " of "
                    + status.getCapacity()
                    + " bytes are left",
                failure);
        return new BlobRefusedException(file.toString(), full);
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
    return null;
  }
}
