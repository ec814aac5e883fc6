package io.cairn.cli.client;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The option {@code --request-timeout}, which sets how long a command waits for the response to one
 * request.
 */
final class RequestTimeoutOption {
  static final String NAME = "--request-timeout";
  static final String VARIABLE = "CAIRN_REQUEST_TIMEOUT";
  static final int MAX_SECONDS = 3_600;

  /**
   * The default timeout of a call from the command line. It is longer than the 2.9 s that a
   * coordinator needs to report a missing leader. It is short enough that a command ends within 5
   * s, including the start of the JVM.
   */
  static final Duration DEFAULT = Duration.ofMillis(3_300);

  /** The advice that is appended to the error message when no coordinator has responded in time. */
  static final String ADVICE = "; to wait longer, give " + NAME + " SECONDS or set " + VARIABLE;

  @Option(
      names = NAME,
      paramLabel = "SECONDS",
      description = {
        "How long to wait for a coordinator's answer",
        "(default about 4; or set " + VARIABLE + ")."
      })
  private @Nullable String seconds;

  /**
   * Returns the timeout from the option, or else from the environment variable, or else from the
   * configuration file.
   *
   * @throws CliException if the option or the variable is not a valid number of seconds
   */
  Duration find(Map<String, String> environment, Optional<Duration> configured) {
    if (seconds != null) {
      return parse(NAME, seconds);
    }
    String variable = environment.getOrDefault(VARIABLE, "");
    return variable.isBlank() ? configured.orElse(DEFAULT) : parse(VARIABLE, variable.strip());
  }

  private static Duration parse(String source, String text) {
    int number = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    if (number < 1 || number > MAX_SECONDS) {
      throw new CliException(
          ExitCode.USAGE,
          source + " should be 1 to " + MAX_SECONDS + " whole seconds, but is '" + text + "'");
    }
    return Duration.ofSeconds(number);
  }
}
