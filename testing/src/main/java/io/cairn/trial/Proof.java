package io.cairn.trial;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a {@link JobTrial} has shown: the job's output does not depend on failures. */
public final class Proof {
  private final Runs.Settings settings;
  private final List<String> output;
  private final int runs;
  private final int failures;
  private final boolean alone;

  Proof(Runs.Settings settings, List<String> output, int runs, int failures, boolean alone) {
    this.settings = settings;
    this.output = output;
    this.runs = runs;
    this.failures = failures;
    this.alone = alone;
  }

  /** How many records the job commits. */
  public int records() {
    return output.size();
  }

  /** Whether each operator had one task: with several, the output depends on who is first. */
  public boolean isOfOneTaskEach() {
    return alone;
  }

  /**
   * Compares what the job has committed elsewhere, as on a cluster.
   *
   * @param arguments those of that run, which say where it is
   * @return how it differs, in some lines; empty if it does not
   */
  public Optional<String> differs(Map<String, String> arguments) throws Exception {
    Difference difference = Difference.between(output, settings.output(arguments));
    return difference.isNone() ? Optional.empty() : Optional.of(difference.told());
  }

  /**
   * The arguments for a further run, with a new place for its output.
   *
   * @param run its number, from 1
   * @param directory is that place, if the job writes files
   */
  public Map<String, String> argumentsOf(int run, Path directory) {
    return settings.of(run, directory);
  }

  @Override
  public String toString() {
    return "the same %,d records in %,d runs with %,d failures%s"
        .formatted(output.size(), runs, failures, alone ? ", one task for each operator" : "");
  }
}
