package io.cairn.cli.admin;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that {@code cairn job apply} and {@code cairn job upgrade} share. */
final class ApplyOptions {
  @Option(
      names = "--dry-run",
      description = "Say what would be done, and run the checks, but change no job.")
  private boolean dryRun;

  @Option(
      names = "--drop-state",
      paramLabel = "OPERATOR[/STATE]",
      description =
          "Let the new version start without the states of OPERATOR. With /STATE, drop only that"
              + " one state. May be repeated.")
  private List<String> dropState = new ArrayList<>();

  @Option(
      names = "--no-check",
      description =
          "Do not check the new version against the job's state and its servers first, for"
              + " example while a server is down.")
  private boolean noCheck;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "600",
      description =
          "How long the new version may take until its first checkpoint, before the old version"
              + " goes on (default ${DEFAULT-VALUE}).")
  private int timeoutSeconds;

  @Option(names = "--no-wait", description = "Return once the cluster has accepted the change.")
  private boolean noWait;

  boolean dryRun() {
    return dryRun;
  }

  List<String> dropState() {
    return List.copyOf(dropState);
  }

  boolean checks() {
    return !noCheck;
  }

  boolean waits() {
    return !noWait;
  }

  int timeoutSeconds() {
    if (timeoutSeconds < 1 || timeoutSeconds > 86_400) {
      throw new CliException(
          ExitCode.USAGE, "--timeout should be 1 to 86400 seconds, but is " + timeoutSeconds);
    }
    return timeoutSeconds;
  }
}
