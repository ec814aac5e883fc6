package io.cairn.cli.client;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import picocli.CommandLine.Option;

/**
 * The option {@code --timeout}, which sets how long a command waits for a slow change to finish.
 */
public final class WaitOption {
  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "How long to wait (default ${DEFAULT-VALUE}).")
  private int seconds;

  public int seconds() {
    if (seconds < 0) {
      throw new CliException(
          ExitCode.USAGE, "--timeout should be 0 or more seconds, but is " + seconds);
    }
    return seconds;
  }
}
