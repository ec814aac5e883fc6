package io.cairn.api;

/**
 * Thrown if a job's definition or one of its arguments is wrong. The message names the mistake and
 * says how to correct it.
 */
public final class JobDefinitionException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public JobDefinitionException(String message) {
    super(message);
  }
}
