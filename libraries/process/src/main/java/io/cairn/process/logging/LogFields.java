package io.cairn.process.logging;

/**
 * The names of the structured fields in JSON log lines. To add a field to one line, code passes it
 * to SLF4J as a key-value pair. To add a field to everything that a thread logs, code puts it into
 * SLF4J's MDC. Plain-text log lines omit these fields, so the message must mention the same facts.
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
