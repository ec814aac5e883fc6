package io.cairn.process.config;

/**
 * Thrown when a configuration is invalid. The message is one line for the user, in the form {@code
 * FILE:LINE: KEY: what is wrong and what to do}. The process exits with {@link
 * io.cairn.process.ExitCode#USAGE} before it has started anything.
 */
public final class ConfigException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with the complete message for the user. */
  public ConfigException(String line) {
    super(line);
  }
}
