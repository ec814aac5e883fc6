package io.cairn.process.logging;

/**
 * The names of the structured fields in JSON log lines. Code passes a field to SLF4J as a key-value
 * pair, or through the MDC if it applies to everything that a thread logs. Plain log lines omit
 * these fields, so the message must mention the same facts.
 */
public final class LogFields {
  /** The id of a job. */
  public static final String JOB = "job";

  /** The id of a checkpoint within its job. */
  public static final String CHECKPOINT = "checkpoint";

  /** The name of a task, as {@code operator/instance}. */
  public static final String TASK = "task";

  /** A Raft term. */
  public static final String TERM = "term";

  private LogFields() {}
}
