package io.cairn.trial;

/**
 * Thrown to abort a call to the job's code when a {@link JobTrial} kills the calling task. The
 * exception has no stack trace, because the kill is intentional.
 */
final class KillException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  KillException(Kill kill) {
    super("killed on purpose: " + kill, null, false, false);
  }
}
