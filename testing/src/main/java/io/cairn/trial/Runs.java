package io.cairn.trial;

import io.cairn.agent.snapshot.Directories;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.local.LocalAttempt;
import io.cairn.local.LocalJobException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Runs the job, each time into a place of its own. */
final class Runs implements AutoCloseable {
  /** As often as it goes: the more cuts there are, the more can go wrong between them. */
  private static final Duration CHECKPOINT_EVERY = Duration.ofMillis(1);

  /** For one attempt. Whoever writes a test waits no longer for an input that has no end. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Job job;
  private final Settings settings;
  private final Path directory;
  private int runs;
  private boolean alone;

  /**
   * What the job is given.
   *
   * @param ofEachRun arguments that each run has for itself, by the run's number
   * @param committed reads its output
   * @param compared what counts of a record
   */
  record Settings(
      Map<String, String> arguments,
      Map<String, IntFunction<String>> ofEachRun,
      CommittedRecords committed,
      Function<String, String> compared) {

    /** What of the output of a run counts. */
    /** The arguments of a run; files that it writes are in {@code directory}. */
    Map<String, String> of(int run, Path directory) {
      Map<String, String> all = new TreeMap<>(arguments);
      ofEachRun.forEach(
          (name, place) -> {
            String given = place.apply(run);
            all.put(name, given.isEmpty() ? directory.toUri().toString() : given);
          });
      return all;
    }

    List<String> output(Map<String, String> given) throws Exception {
      return committed.read(given).stream().map(compared).toList();
    }
  }

  /**
   * What became of a run.
   *
   * @param struck the failures that there were, in their order
   * @param calls of the last attempt, by method
   * @param failed why the job could not go on; empty: it came to its end
   */
  record Outcome(
      List<String> output, List<Strike> struck, Map<Strike.Call, Long> calls, String failed) {}

  Runs(Job job, Settings settings) throws IOException {
    this.job = job;
    this.settings = settings;
    this.directory = Files.createTempDirectory("cairn-trial-");
  }

  /** From now on each operator has one task, so that records meet in one order. */
  void letOperatorsBeAlone() {
    alone = true;
  }

  boolean areOperatorsAlone() {
    return alone;
  }

  /** The job as it is run. */
  JobDefinition definition() {
    return defined(JobArguments.of(arguments(0)));
  }

  private JobDefinition defined(JobArguments given) {
    JobDefinition defined = JobDefinition.of(job, given);
    return alone
        ? defined.withParallelism(Collections.nCopies(defined.plan().nodes().size(), 1))
        : defined;
  }

  private Map<String, String> arguments(int run) {
    return settings.of(run, directory.resolve("run-" + run).resolve("output"));
  }

  /**
   * Runs it; after each failure another attempt goes on from the newest checkpoint.
   *
   * @param strikes one for each attempt; those after them are left in peace
   */
  Outcome run(List<Strike> strikes, Samples samples) throws Exception {
    Started run = start(CHECKPOINT_EVERY, samples);
    List<Strike> struck = new ArrayList<>();
    Optional<String> end = Optional.empty();
    for (long restored = 0; end.isEmpty(); ) {
      Optional<Strike> next =
          struck.size() < strikes.size()
              ? Optional.of(strikes.get(struck.size()))
              : Optional.empty();
      try (LocalAttempt attempt = new LocalAttempt(run.it(), struck.size() + 1, restored)) {
        run.moments().begin(next, next.isPresent() || strikes.isEmpty(), attempt::kill);
        end = end(attempt, run.moments());
        restored = attempt.newestCheckpoint();
      }
      if (end.isEmpty()) {
        struck.add(next.orElseThrow());
      }
    }
    return new Outcome(run.output(), struck, run.moments().counted(), end.get());
  }

  /**
   * What others see of a run that has no checkpoint but that of the end, which fails.
   *
   * @param strike in that checkpoint
   */
  List<String> withoutCheckpoint(Strike strike) throws Exception {
    Started run = start(PATIENCE, Samples.none());
    try (LocalAttempt attempt = new LocalAttempt(run.it(), 1, 0)) {
      run.moments().begin(Optional.of(strike), false, attempt::kill);
      return end(attempt, run.moments()).isEmpty() ? run.output() : List.of();
    }
  }

  /** A run with its own place. */
  private record Started(LocalAttempt.Run it, Moments moments, Settings settings) {
    List<String> output() throws Exception {
      return settings.output(it.arguments().asMap());
    }
  }

  private Started start(Duration checkpointEvery, Samples samples) {
    int run = ++runs;
    JobArguments given = JobArguments.of(arguments(run));
    Moments moments = new Moments();
    JobDefinition watched =
        defined(given)
            .withCode(
                (operator, code) ->
                    Watched.watch(code, new Watched.By(operator, moments, samples)));
    String name = UUID.randomUUID().toString();
    Path files = directory.resolve("run-" + run);
    return new Started(
        new LocalAttempt.Run(name, watched, given, files, checkpointEvery), moments, settings);
  }

  /** Why the attempt has ended, empty if there is no more to do; nothing if it was struck. */
  private static Optional<String> end(LocalAttempt attempt, Moments moments)
      throws InterruptedException {
    attempt.start();
    try {
      attempt.awaitEnd(PATIENCE);
      return Optional.of("");
    } catch (LocalJobException e) {
      return moments.hasStruck() ? Optional.empty() : Optional.of(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public void close() throws IOException {
    Directories.delete(directory);
  }
}
