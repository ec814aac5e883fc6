package io.cairn.process;

/** The exit codes that all Cairn processes use. */
public final class ExitCode {
  /** The command succeeded. */
  public static final int OK = 0;

  /** The command failed. A line on standard error gives the reason. */
  public static final int FAILED = 1;

  /** The command line, the configuration or an input is invalid. Nothing was started. */
  public static final int USAGE = 2;

  /** The process halted because an invariant was violated ({@code EX_SOFTWARE}). */
  public static final int INTERNAL_FAULT = 70;

  /**
   * A failpoint halted the process to simulate a kill. A failpoint is a place in the code at which
   * a test injects a fault.
   */
  public static final int FAILPOINT = 71;

  /** The process was fenced, because a newer process has registered under the same id. */
  public static final int FENCED = 72;

  /** The process was configured to watch its parent process, and the parent has ended. */
  public static final int PARENT_GONE = 73;

  /** The disk of a running coordinator has failed. A restart works once the disk is fixed. */
  public static final int DISK_FAILED = 74;

  /**
   * A Raft replica's stored data is missing or corrupt. Restarting does not help. The replica must
   * be rebuilt.
   */
  public static final int DATA_DAMAGED = 75;

  /** The coordinator was removed from its cluster. Restarting it does not help. */
  public static final int REMOVED = 76;

  /** The caller is not authenticated or lacks the required role ({@code EX_NOPERM}). */
  public static final int NOT_PERMITTED = 77;

  /** A job has made the agent's process unusable. A new process works. */
  public static final int NEEDS_RESTART = 78;

  private ExitCode() {}
}
