package io.cairn.storage.blob;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import org.apache.hadoop.fs.ClusterStorageCapacityExceededException;
import org.apache.hadoop.hdfs.protocol.AlreadyBeingCreatedException;
import org.apache.hadoop.ipc.RemoteException;
import org.apache.hadoop.security.AccessControlException;

/** Translates Hadoop's exceptions into those that {@link BlobStore} documents. */
final class HadoopFailures {

  /**
   * This exception is matched by name, because its class is part of the NameNode's code and not of
   * the HDFS client.
   */
  private static final String RECOVERY_IN_PROGRESS =
      "org.apache.hadoop.hdfs.protocol.RecoveryInProgressException";

  /** This exception is matched by name, because the S3 connector may not be installed. */
  private static final String S3_NO_BUCKET = "org.apache.hadoop.fs.s3a.UnknownStoreException";

  private HadoopFailures() {}

  private static boolean isOf(IOException failure, String type) {
    return failure.getClass().getName().equals(type);
  }

  /**
   * Returns the exception that {@link BlobStore} documents for this failure, or the original
   * exception if there is none.
   */
  static IOException translated(IOException failure, String from, String to) {
    IOException cause = failure;
    if (failure instanceof RemoteException remote) {
      cause = remote.unwrapRemoteException();
    }
    IOException translated = cause;
    if (cause instanceof org.apache.hadoop.fs.FileAlreadyExistsException
        || isBeingWritten(cause)
        || isBeingWritten(failure)) {
      translated = new FileAlreadyExistsException(to);
    } else if (cause instanceof FileNotFoundException) {
      translated = new NoSuchFileException(from);
    } else if (cause instanceof AccessControlException
        || cause instanceof AccessDeniedException
        || isOf(cause, S3_NO_BUCKET)
        || StoreTrouble.behindHdfsMessage(String.valueOf(cause.getMessage())).isPresent()
        || cause instanceof ClusterStorageCapacityExceededException) {
      return new BlobRefusedException(to, cause);
    }
    if (translated != cause) {
      translated.initCause(cause);
    }
    return translated;
  }

  /**
   * Returns whether HDFS reports that the file is still being created. If the file's writer was
   * killed or its call to create the file timed out, HDFS keeps reporting this for a minute. Such a
   * file exists and can be deleted like any other leftover file.
   */
  private static boolean isBeingWritten(IOException failure) {
    return failure instanceof AlreadyBeingCreatedException
        || (failure instanceof RemoteException remote
            && remote.getClassName().equals(RECOVERY_IN_PROGRESS));
  }
}
