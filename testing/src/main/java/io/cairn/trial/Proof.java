package io.cairn.trial;

import io.cairn.api.Internal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a {@link JobTrial} that has passed: the job committed the same output in every run.
 * Its {@code toString} gives the numbers of records, runs and failures.
 */
public final class Proof {
  private final Runs.Settings settings;
  private final List<String> output;
  private final int runs;
  private final int failures;
  private final boolean singleTasks;

  Proof(Runs.Settings settings, List<String> output, int runs, int failures, boolean singleTasks) {
    this.settings = settings;
    this.output = output;
    this.runs = runs;
    this.failures = failures;
    this.singleTasks = singleTasks;
  }

  /** Returns the number of records that the job committed in each run. */
  public int records() {
    return output.size();
  }

  /**
   * Returns whether the trial had to give each operator a single task. It does so if the output
   * depends on the order in which the records of parallel tasks arrive.
   */
  @Internal
  public boolean isOfOneTaskEach() {
    return singleTasks;
  }

  /**
   * Compares the trial's output with the output of a run outside the trial, such as a run on a
   * cluster.
   *
   * @param arguments the job's arguments in that run, which say where its output is
   * @return a description of the difference in a few lines, or empty if there is none
   */
  @Internal
  public Optional<String> differs(Map<String, String> arguments) throws Exception {
    Difference difference = Difference.between(output, settings.output(arguments));
    return difference.isNone() ? Optional.empty() : Optional.of(difference.describe());
  }

  /**
   * Returns the job's arguments for a run outside the trial, with a new place for its output.
   *
   * @param run the number of the run, starting at 1
   * @param directory the output directory, which is used if the job writes files
   */
  @Internal
  public Map<String, String> argumentsOf(int run, Path directory) {
    return settings.of(run, directory);
  }

  @Override
  public String toString() {
    return "the same %,d records in %,d runs with %,d failures%s"
        .formatted(
            output.size(), runs, failures, singleTasks ? ", one task for each operator" : "");
  }
}
