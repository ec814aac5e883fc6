package io.cairn.localcluster;

import java.util.List;

/**
 * Signals that a process of a local cluster did not start, or ended unexpectedly. The message
 * includes the last lines of the process's log.
 */
public final class ChildFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message ends with the given log lines. */
  public ChildFailedException(String what, List<String> logTail) {
    super(what + logTail.stream().map(line -> "\n    " + line).reduce("", String::concat));
  }
}
