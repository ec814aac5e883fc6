package io.cairn.storage.state.value;

import java.io.IOException;
import org.rocksdb.RocksDBException;

/**
 * Thrown when local state cannot be read or written, because the disk or a serializer has failed.
 * All changes to the task's state since the last snapshot are then unreliable, so the task must be
 * restored.
 */
public final class StateAccessException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates an exception from a description of the failed operation and its cause. */
  public StateAccessException(String message, Throwable cause) {
    super(message + reason(cause), cause);
  }

  /**
   * Returns the message of a RocksDB error, rearranged so that the actual reason comes first.
   * RocksDB puts the reason last, as in {@code While appending to file: PATH: No space left on
   * device}.
   *
   * <p>For any other exception, this method returns an empty string. It does not even call {@code
   * getMessage}, because the exception may come from a job, and that call would then run the job's
   * code.
   */
  private static String reason(Throwable cause) {
    if (cause instanceof IOException && cause.getCause() instanceof RocksDBException inner) {
      return reason(inner);
    }
    if (!(cause instanceof RocksDBException) || cause.getMessage() == null) {
      return "";
    }
    String all = cause.getMessage();
    int end = all.lastIndexOf(": ");
    String what = end < 0 ? all : all.substring(end + 2);
    String hint = what.startsWith("Too many open files") ? ", raise the limit (ulimit -n)" : "";
    return ": " + what + hint + (end < 0 ? "" : " (" + all.substring(0, end) + ")");
  }
}
