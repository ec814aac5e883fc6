package io.cairn.trial;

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
 * Proves that a job's output is exact when its tasks die. The whole job runs in the process of the
 * test: once without failures, then again and again with failures at random moments, each time into
 * a directory of its own. What is committed must be the same, in any order.
 *
 * <pre>{@code
 * JobTrial.of(new WordCount()).set("input", Path.of("data/words.txt")).check();
 * }</pre>
 *
 * <p>If it is not, the error names records that differ, the failure that is enough for it, the seed
 * that repeats it, and what is likely to be wrong in the job. Its input must have an end, and a few
 * thousand records show as much as a million.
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

  private JobTrial(Job job) {
    this.job = job;
    ofEachRun.put("output", run -> "");
  }

  /** A job that writes files where its argument {@code output} says. */
  public static JobTrial of(Job job) {
    return new JobTrial(job);
  }

  /** Gives the job an argument, as {@code --set} does for {@code cairn job submit}. */
  public JobTrial set(String name, String value) {
    arguments.put(name, value);
    return this;
  }

  /** Gives it a file or a directory, also one that is named from here. */
  public JobTrial set(String name, Path place) {
    return set(name, place.toAbsolutePath().toUri().toString());
  }

  /** Names the argument that says where the job writes its files, if it is not {@code output}. */
  public JobTrial outputArgument(String name) {
    ofEachRun.clear();
    ofEachRun.put(name, run -> "");
    committed = new FileLines(name);
    return this;
  }

  /**
   * For a job that writes to a topic, a table or another {@link io.cairn.api.ReadableOutput}. Each
   * run writes to a new one beside it, which is removed afterwards.
   *
   * @param argument names it
   * @param model one that is there; it stays as it is
   */
  public JobTrial outputLike(String argument, String model) {
    ConnectorPlaces places = new ConnectorPlaces(job, arguments, argument, model);
    return committedBy(argument, places, places);
  }

  /**
   * For output that the test reads itself.
   *
   * @param argument says where the job writes; no two runs may share a place
   * @param place the value of that argument for each run, by its number
   * @param records reads what is there
   */
  public JobTrial committedBy(
      String argument, IntFunction<String> place, CommittedRecords records) {
    ofEachRun.clear();
    ofEachRun.put(argument, place);
    committed = records;
    return this;
  }

  /** Compares only what this makes of a record: one without the time in it, for example. */
  public JobTrial comparing(Function<String, String> part) {
    compared = part;
    return this;
  }

  /** How many runs with failures there are, if not ten. */
  public JobTrial runs(int count) {
    seeds = count;
    return this;
  }

  /** Repeats the failures that an error has named, and no others. */
  public JobTrial seed(long seed) {
    firstSeed = seed;
    seeds = 1;
    return this;
  }

  /**
   * Runs it.
   *
   * @return what it has shown
   * @throws AssertionError if the output was not the same each time
   */
  public Proof check() throws Exception {
    Runs.Settings settings = new Runs.Settings(arguments, ofEachRun, committed, compared);
    try (Runs runs = new Runs(job, settings)) {
      Peace peace = inPeace(runs);
      int failures = 0;
      for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
        Runs.Outcome outcome =
            runs.run(strikes(new Random(seed), peace.outcome().calls()), Samples.none());
        failures += outcome.struck().size();
        Optional<String> wrong = wrong(peace.outcome(), outcome);
        if (wrong.isPresent()) {
          throw new AssertionError(
              "seed %d: %s%s".formatted(seed, wrong.get(), new Verdict(runs, peace).why(outcome)));
        }
      }
      Proof proof =
          new Proof(settings, peace.outcome().output(), seeds, failures, runs.areOperatorsAlone());
      log.info("{}", proof);
      return proof;
    }
  }

  /**
   * The run to which the others are compared.
   *
   * @param samples what its operators have read
   */
  record Peace(Runs.Outcome outcome, Samples samples) {}

  /** Two runs must be the same. If several tasks of an operator forbid that, it has only one. */
  private Peace inPeace(Runs runs) throws Exception {
    Peace first = once(runs);
    if (wrong(first.outcome(), once(runs).outcome()).isEmpty()) {
      return first;
    }
    log.info("the output depends on the order in which records meet: one task for each operator");
    runs.letOperatorsBeAlone();
    Peace alone = once(runs);
    Optional<String> wrong = wrong(alone.outcome(), once(runs).outcome());
    if (wrong.isPresent()) {
      throw new AssertionError(
          "%s%n  it differs without failures, too: from one run to the next%s"
              .formatted(wrong.get(), new Verdict(runs, alone).reasonOrHint()));
    }
    return alone;
  }

  private static Peace once(Runs runs) throws Exception {
    Samples samples = Samples.of(runs.definition());
    Runs.Outcome outcome = runs.run(List.of(), samples);
    if (!outcome.failed().isEmpty()) {
      throw new AssertionError("without any failure of the trial: " + outcome.failed());
    }
    if (outcome.output().isEmpty()) {
      throw new AssertionError(
          "the job has committed nothing where the trial looks, so it proves nothing; see"
              + " outputArgument(…), outputLike(…) and committedBy(…)");
    }
    return new Peace(outcome, samples);
  }

  /** What is wrong with a run, in some lines. */
  static Optional<String> wrong(Runs.Outcome peace, Runs.Outcome outcome) {
    if (!outcome.failed().isEmpty()) {
      return Optional.of("after a failure the job cannot go on: " + outcome.failed());
    }
    Difference difference = Difference.between(peace.output(), outcome.output());
    return difference.isNone()
        ? Optional.empty()
        : Optional.of("the output is not the same" + difference.told());
  }

  /** Each method is as likely as another, however often it is called. */
  private static List<Strike> strikes(Random random, Map<Strike.Call, Long> calls) {
    List<Strike.Call> all = List.copyOf(calls.keySet());
    List<Strike> strikes = new ArrayList<>();
    int count = 1 + random.nextInt(MOST_FAILURES);
    for (int i = 0; i < count; i++) {
      Strike.Call call = all.get(random.nextInt(all.size()));
      // What is behind the last checkpoint does not come again.
      long left = Math.max(1, calls.getOrDefault(call, 1L) / (i + 1));
      strikes.add(new Strike(call, 1 + (long) (random.nextDouble() * left), random.nextBoolean()));
    }
    return strikes;
  }
}
