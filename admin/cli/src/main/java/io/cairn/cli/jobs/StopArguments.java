package io.cairn.cli.jobs;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;

/**
 * Resolves an ambiguity in the arguments of {@code cairn job stop}.
 *
 * <p>The option {@code --savepoint} may be followed by a name, but need not be. In {@code cairn job
 * stop --savepoint flights}, picocli parses {@code flights} as the savepoint's name. But the
 * command needs a job, so {@code flights} must be the job's name.
 *
 * @param savepoint the savepoint's name. An empty string selects the default name, and null means
 *     that the option is not given.
 */
record StopArguments(String job, @Nullable String savepoint) {
  private static final String SAVEPOINT = "--savepoint";

  /**
   * Returns the job and the savepoint that the user meant.
   *
   * @throws MissingParameterException if no job is given
   */
  static StopArguments of(CommandLine stop, @Nullable String job, @Nullable String savepoint) {
    if (job != null) {
      return new StopArguments(job, savepoint);
    }
    // The form '--savepoint=flights' is not ambiguous, and always names the savepoint.
    List<String> typed = stop.getParseResult().originalArgs();
    if (savepoint != null && !savepoint.isEmpty() && typed.contains(SAVEPOINT)) {
      return new StopArguments(savepoint, "");
    }
    ArgSpec missing = stop.getCommandSpec().positionalParameters().get(0);
    throw new MissingParameterException(
        stop, missing, "Missing required parameter: '" + missing.paramLabel() + "'");
  }
}
