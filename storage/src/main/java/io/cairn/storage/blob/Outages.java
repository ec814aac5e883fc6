package io.cairn.storage.blob;

import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.hadoop.ipc.RemoteException;

/** Recognizes the failures by which the client of a store says that the store is unavailable. */
final class Outages {
  /** The most causes of an exception that are examined, in case they form a cycle. */
  static final int MAX_CAUSES = 16;

  /** These classes are matched by name, because they belong to servers or to optional clients. */
  private static final Set<String> CLASSES =
      Set.of(
          "SafeModeException",
          "StandbyException",
          "RetriableException",
          "BlockMissingException",
          "Replication$SingleReplicaException",
          "NoHttpResponseException",
          "ConnectionClosedException",
          "ConnectTimeoutException",
          "ApiCallTimeoutException",
          "ApiCallAttemptTimeoutException");

  /** HDFS has no classes for a NameNode that ends during a call, or for absent DataNodes. */
  private static final List<String> MESSAGES =
      List.of(
          "End of File Exception between local host",
          "could only be written to 0 of",
          "are bad. Aborting",
          "Unable to create new block");

  private Outages() {}

  /** Returns a failure that names the outage, or the failure itself if it has another cause. */
  static IOException explained(IOException failure) {
    Optional<StoreTrouble> limit =
        StoreTrouble.behindHdfsMessage(String.valueOf(failure.getMessage()));
    if (limit.isPresent() && failure instanceof BlobRefusedException refusal) {
      return limit.get().marking(new BlobRefusedException(refusal, limit.get().cause()));
    }
    return failure instanceof BlobRefusedException || !isOutage(failure)
        ? failure
        : trouble(failure)
            .marking(
                new IOException(trouble(failure).cause() + ": " + failure.getMessage(), failure));
  }

  static boolean isOutage(IOException failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      String name =
          cause instanceof RemoteException remote
              ? String.valueOf(remote.getClassName())
              : cause.getClass().getName();
      if (cause instanceof SocketException
          || cause instanceof SocketTimeoutException
          || cause instanceof UnknownHostException
          || CLASSES.contains(name.substring(name.lastIndexOf('.') + 1))
          || MESSAGES.stream().anyMatch(String.valueOf(cause.getMessage())::contains)) {
        return true;
      }
      cause = cause.getCause();
    }
    return false;
  }

  /** Returns the kind of an outage. */
  static StoreTrouble trouble(IOException outage) {
    Throwable cause = outage;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      if (cause instanceof UnknownHostException) {
        return StoreTrouble.UNKNOWN_HOST;
      }
      cause = cause.getCause();
    }
    return StoreTrouble.UNAVAILABLE;
  }
}
