package io.cairn.trial;

import io.cairn.api.Internal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The result of a {@link JobTrial} that has passed: the job committed the same output in every run.
 * Its {@code toString} gives the numbers of records, runs, failures and rescales. Its {@link
 * #notes} say what the trial has not shown.
 */
public final class Proof {
  private final Runs.Settings settings;
  private final List<String> output;
  private final Faults faults;
  private final List<String> notes;
  private final boolean singleTasks;
  private final Supplier<Map<String, Integer>> safeRescale;

  /**
   * The faults that the job has survived.
   *
   * @param failures the number of kills that struck in each run for which kills were planned
   */
  record Faults(List<Integer> failures, int rescales) {}

  Proof(
      Runs.Settings settings,
      List<String> output,
      Faults faults,
      List<String> notes,
      boolean singleTasks,
      Supplier<Map<String, Integer>> safeRescale) {
    this.settings = settings;
    this.output = output;
    this.faults = faults;
    this.notes = List.copyOf(notes);
    this.singleTasks = singleTasks;
    this.safeRescale = safeRescale;
  }

  /**
   * Returns one sentence for each thing that the trial could not show, such as a rescale that it
   * has left out. A test that demands a complete trial can assert that the list is empty.
   */
  public List<String> notes() {
    List<String> all = new ArrayList<>(notes);
    if (failures() == 0) {
      all.add("no task was killed in any run, so the trial proves nothing about failures");
    }
    return List.copyOf(all);
  }

  private int failures() {
    return faults.failures().stream().mapToInt(Integer::intValue).sum();
  }

  /**
   * Returns a new parallelism for those operators whose rescale must not change the output of a run
   * outside the trial. This method replays operators, and may take some seconds.
   */
  @Internal
  public Map<String, Integer> safeRescale() {
    return safeRescale.get();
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
    OutputDifference difference = OutputDifference.between(output, settings.output(arguments));
    return difference.isNone()
        ? Optional.empty()
        : Optional.of("the output is not the same" + difference.describe());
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
    String rescales = faults.rescales() == 1 ? "1 rescale" : faults.rescales() + " rescales";
    int unstruck = Collections.frequency(faults.failures(), 0);
    return "the same %,d records in %,d runs with %,d failures%s%s%s"
        .formatted(
            output.size(),
            faults.failures().size(),
            failures(),
            faults.rescales() == 0 ? "" : ", and after " + rescales,
            singleTasks ? ", one task for each operator" : "",
            unstruck == 0
                ? ""
                : "; no fault struck in %d of the runs, and such a run proves nothing"
                    .formatted(unstruck));
  }
}
