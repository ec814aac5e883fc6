package io.cairn.cli.wanted;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of every command that gives a job another version. */
public class ChangeOptions {
  @Option(
      names = "--dry-run",
      description = "Say what would be done, and run the checks, but change no job.")
  private boolean dryRun;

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

  @Option(
      names = "--probation",
      paramLabel = "SECONDS",
      description =
          "How long the new version waits for input before it is accepted without any. The"
              + " cluster has a default, and waits at most for half of the timeout.")
  private @Nullable Integer probationSeconds;

  @Option(names = "--no-wait", description = "Return once the cluster has accepted the change.")
  private boolean noWait;

  public boolean dryRun() {
    return dryRun;
  }

  public boolean checks() {
    return !noCheck;
  }

  public boolean waits() {
    return !noWait;
  }

  public int timeoutSeconds() {
    if (timeoutSeconds < 1 || timeoutSeconds > 86_400) {
      throw new CliException(
          ExitCode.USAGE, "--timeout should be 1 to 86400 seconds, but is " + timeoutSeconds);
    }
    return timeoutSeconds;
  }

  public Optional<Duration> probation() {
    if (probationSeconds != null
        && (probationSeconds < 0 || probationSeconds >= timeoutSeconds())) {
      throw new CliException(
          ExitCode.USAGE,
          "--probation should be 0 to %d seconds, so that it ends before --timeout, but is %d"
              .formatted(timeoutSeconds() - 1, probationSeconds));
    }
    return Optional.ofNullable(probationSeconds).map(Duration::ofSeconds);
  }
}
