package io.cairn.trial;

import io.cairn.agent.code.JobClassPath;
import io.cairn.api.Job;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tests that a job commits the same output with and without failures.
 *
 * <p>The whole job runs in the process of the test. It first runs without failures, to find the
 * expected output. It then runs ten more times while its tasks are killed at random moments and
 * restored from checkpoints. In further runs the job is rescaled, and inputs that meet at an
 * operator arrive one after the other. Each run writes to a directory of its own, and every run
 * must commit the same records, in any order. Every serializer must give back what it was given. If
 * the job is a public class with a constructor without parameters, a second process runs it too,
 * and must compute the same keys. To test a change of the job, see {@link #upgradeFrom(Job)}.
 *
 * <pre>{@code
 * JobTrial.of(new WordCount()).set("input", Path.of("data/words.txt")).check();
 * }</pre>
 *
 * <p>If the output differs, the error names some of the records, the failure that causes the
 * difference, and the random seed that reproduces that failure. Where it can, it also names the
 * source, operator, stateless step or sink that is likely to be wrong.
 *
 * <p>The job's input must be bounded. A few thousand records reveal as many mistakes as a million.
 * Dead letters are compared too, if the job writes them to files below its output directory.
 */
public final class JobTrial {
  private static final Logger log = LoggerFactory.getLogger(JobTrial.class);
  private static final int SEEDS = 10;
  private static final int MOST_FAILURES = 4;

  private final Job job;
  private final Map<String, String> arguments = new TreeMap<>();
  private final Map<String, IntFunction<String>> ofEachRun = new TreeMap<>();
  private CommittedRecords committed = new FileLines("output");
  private Function<String, String> compared = record -> record;
  private long firstSeed = 1;
  private int seeds = SEEDS;
  private boolean inOneProcess;

  private JobTrial(Job job) {
    this.job = job;
    ofEachRun.put("output", run -> "");
  }

  /**
   * Returns a trial of a job. Unless you configure something else, the job must write files to the
   * directory that its argument {@code output} names.
   */
  public static JobTrial of(Job job) {
    return new JobTrial(job);
  }

  /** Sets an argument of the job, as {@code --set} does for {@code cairn job submit}. */
  public JobTrial set(String name, String value) {
    arguments.put(name, value);
    return this;
  }

  /**
   * Sets an argument to the URI of a file or a directory. A relative path is resolved against the
   * working directory.
   */
  public JobTrial set(String name, Path place) {
    return set(name, place.toAbsolutePath().toUri().toString());
  }

  /** Names the argument that holds the job's output directory. The default is {@code output}. */
  public JobTrial outputArgument(String name) {
    ofEachRun.clear();
    ofEachRun.put(name, run -> "");
    committed = new FileLines(name);
    return this;
  }

  /**
   * Configures the trial for a job that writes to a topic, a table or another {@link
   * io.cairn.api.ReadableOutput}. Each run writes to a new topic or table, which is removed
   * afterwards.
   *
   * @param argument the name of the job's argument that names the topic or table
   * @param model an existing topic or table that serves as the template for the structure of the
   *     new ones; the template is not changed
   */
  public JobTrial outputLike(String argument, String model) {
    ConnectorOutputs places = new ConnectorOutputs(job, arguments, argument, model);
    return committedBy(argument, places, places);
  }

  /**
   * Configures the trial for output that the test reads itself.
   *
   * @param argument the name of the job's argument that says where the job writes
   * @param place takes the number of a run, and returns the value of that argument for the run; no
   *     two runs may get the same value
   * @param records reads the committed output of a run
   */
  public JobTrial committedBy(
      String argument, IntFunction<String> place, CommittedRecords records) {
    ofEachRun.clear();
    ofEachRun.put(argument, place);
    committed = records;
    return this;
  }

  /**
   * Applies a function to the text of each record, and compares only the function's results. Use
   * this method to remove the parts that may differ between runs, such as the current time.
   */
  public JobTrial comparing(Function<String, String> relevant) {
    compared = relevant;
    return this;
  }

  /** Sets the number of runs with failures. The default is 10. */
  public JobTrial runs(int count) {
    seeds = count;
    return this;
  }

  /**
   * Limits the trial to a single run with failures, which uses the given seed. Use this method to
   * reproduce an error, with the seed that the error message names.
   */
  public JobTrial seed(long seed) {
    firstSeed = seed;
    seeds = 1;
    return this;
  }

  /**
   * Leaves out the run in a second process. Use this method if the job's sources work only in the
   * process of the test.
   */
  public JobTrial inOneProcess() {
    inOneProcess = true;
    return this;
  }

  /**
   * Returns a trial of the upgrade from an old version to this trial's job. It has the arguments
   * and the output that have been configured so far, and injects no failures.
   */
  public UpgradeTrial upgradeFrom(Job old) {
    return new UpgradeTrial(job, settings(), new OldVersion.InTest(old));
  }

  /**
   * Does the same as {@link #upgradeFrom(Job)} with an old version in a jar. The jar is loaded as
   * on an agent, so its classes may have the same names as those of the new version.
   *
   * @param libraries further jars that the old version needs
   */
  public UpgradeTrial upgradeFrom(Path jar, Path... libraries) {
    JobClassPath jars = new JobClassPath(jar, List.of(libraries));
    return new UpgradeTrial(job, settings(), new OldVersion.InJar(jars));
  }

  Runs.Settings settings() {
    return new Runs.Settings(
        new TreeMap<>(arguments), new TreeMap<>(ofEachRun), committed, compared);
  }

  /**
   * Runs the trial.
   *
   * @return a summary of the runs
   * @throws AssertionError if the runs have not all committed the same output. It is also thrown if
   *     the job has failed by itself, has committed nothing, or has a serializer that loses data.
   */
  public Proof check() throws Exception {
    Runs.Settings settings = settings();
    try (Runs runs = new Runs(job, settings)) {
      List<String> notes = new ArrayList<>();
      Baseline baseline = Baseline.find(runs, notes);
      baseline.checkSuspicions(runs);
      notes.addAll(MergeCheck.check(runs.plan(), baseline.samples()));
      List<Integer> failures = new ArrayList<>();
      for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
        failures.add(runWithKills(runs, baseline, seed));
      }
      RescaleCheck rescales = new RescaleCheck(runs, baseline);
      rescales.check();
      notes.addAll(rescales.notes());
      if (!inOneProcess) {
        new ProcessCheck(runs, baseline).check().ifPresent(notes::add);
      }
      Proof proof =
          new Proof(
              settings,
              baseline.outcome().output(),
              new Proof.Faults(failures, rescales.rescales()),
              notes,
              runs.usesParallelismOne(),
              rescales::safeRescale);
      log.info("{}", proof);
      proof.notes().forEach(note -> log.warn("{}", note));
      return proof;
    }
  }

  /** Runs the job with the kills that a seed chooses, and returns how many of them struck. */
  private static int runWithKills(Runs runs, Baseline baseline, long seed) throws Exception {
    Runs.Outcome outcome = runs.run(kills(new Random(seed), baseline.outcome().calls()), List.of());
    Optional<String> wrong =
        outcome.failed().isEmpty()
            ? baseline.wrong(outcome)
            : Optional.of("the job cannot recover from a failure: " + outcome.failed());
    if (wrong.isPresent()) {
      Finding finding = Finding.of("seed %d: %s".formatted(seed, wrong.get()));
      throw new Diagnosis(runs, baseline).explain(finding, outcome).error();
    }
    return outcome.killed().size();
  }

  /**
   * Randomly chooses the calls to the job's code at which tasks are killed during a run. Each
   * method is equally likely to be chosen, however often it is called.
   */
  private static List<Kill> kills(Random random, Map<Kill.Call, Long> calls) {
    List<Kill.Call> all = List.copyOf(calls.keySet());
    List<Kill> kills = new ArrayList<>();
    int count = 1 + random.nextInt(MOST_FAILURES);
    for (int i = 0; i < count; i++) {
      Kill.Call call = all.get(random.nextInt(all.size()));
      // After each kill the job resumes from a checkpoint, so fewer calls remain.
      long left = Math.max(1, calls.getOrDefault(call, 1L) / (i + 1));
      kills.add(new Kill(call, 1 + (long) (random.nextDouble() * left), random.nextBoolean()));
    }
    return kills;
  }
}
