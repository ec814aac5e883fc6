package io.cairn.trial;

import io.cairn.agent.snapshot.Directories;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.OperatorCode;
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
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Runs the job of a {@link JobTrial} any number of times. Each run writes its output to a new
 * place.
 *
 * <p>A <em>kill</em> is a task failure that the trial injects. A run consists of one or more
 * <em>attempts</em>: after each kill, a new attempt resumes from the newest checkpoint.
 */
final class Runs implements AutoCloseable {
  /** Checkpoints are taken as often as possible, because each one can reveal a mistake. */
  private static final Duration CHECKPOINT_EVERY = Duration.ofMillis(1);

  /** The time limit for one attempt. It ends the trial of a job whose input is unbounded. */
  private static final Duration TIME_LIMIT = Duration.ofMinutes(1);

  private final Job job;
  private final Settings settings;
  private final Path directory;
  private int runs;
  private boolean singleTasks;

  /**
   * The configuration of a trial.
   *
   * @param ofEachRun the arguments that differ between runs, as functions of the run's number
   * @param committed reads the output of a run
   * @param compared returns the part of a record's text that is compared
   */
  record Settings(
      Map<String, String> arguments,
      Map<String, IntFunction<String>> ofEachRun,
      CommittedRecords committed,
      Function<String, String> compared) {

    /**
     * Returns the job's arguments for a run. If the job writes files, {@code directory} becomes its
     * output directory.
     */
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
   * The result of a run.
   *
   * @param killed the kills that took place, in their order
   * @param calls how often each method was called in the last attempt
   * @param failed why the job failed, or empty if it ran to its end
   */
  record Outcome(
      List<String> output, List<Kill> killed, Map<Kill.Call, Long> calls, String failed) {}

  Runs(Job job, Settings settings) throws IOException {
    this.job = job;
    this.settings = settings;
    this.directory = Files.createTempDirectory("cairn-trial-");
  }

  /** Gives each operator one task in all later runs, so that parallel tasks cannot race. */
  void useParallelismOne() {
    singleTasks = true;
  }

  boolean usesParallelismOne() {
    return singleTasks;
  }

  /** Defines the job again, so that the result shares no objects with an earlier definition. */
  JobDefinition definition() {
    return defined(JobArguments.of(arguments(0)));
  }

  Class<?> jobClass() {
    return job.getClass();
  }

  private JobDefinition defined(JobArguments given) {
    JobDefinition defined = JobDefinition.of(job, given);
    return singleTasks
        ? defined.withParallelism(Collections.nCopies(defined.plan().nodes().size(), 1))
        : defined;
  }

  private Map<String, String> arguments(int run) {
    return settings.of(run, directory.resolve("run-" + run).resolve("output"));
  }

  /**
   * Runs the job to its end. After each kill, a new attempt resumes from the newest checkpoint.
   *
   * @param kills the kills to inject, one per attempt and in order; once they are used up, no more
   *     attempts are killed
   */
  Outcome run(List<Kill> kills, Samples samples) throws Exception {
    Started run = start(CHECKPOINT_EVERY, samples, operator -> false);
    List<Kill> killed = new ArrayList<>();
    Optional<String> end = Optional.empty();
    for (long restored = 0; end.isEmpty(); ) {
      Optional<Kill> next =
          killed.size() < kills.size() ? Optional.of(kills.get(killed.size())) : Optional.empty();
      try (LocalAttempt attempt = attempt(run, killed.size() + 1, restored)) {
        run.killSwitch().begin(next, next.isPresent() || kills.isEmpty(), attempt::kill);
        end = end(attempt, run.killSwitch());
        restored = attempt.newestCheckpoint();
      }
      if (end.isEmpty()) {
        killed.add(next.orElseThrow());
      }
    }
    return new Outcome(output(run), killed, run.killSwitch().counted(), end.get());
  }

  /**
   * Returns the records that one sink makes visible before any checkpoint has completed. The run
   * takes only the final checkpoint, and is killed during it. The job's other sinks get no records.
   *
   * @param kill names the sink, and the call during that checkpoint at which it is killed
   */
  List<String> withoutCheckpoint(Kill kill) throws Exception {
    String sink = kill.call().operator();
    Started run = start(TIME_LIMIT, Samples.none(), operator -> !operator.equals(sink));
    try (LocalAttempt attempt = attempt(run, 1, 0)) {
      run.killSwitch().begin(Optional.of(kill), false, attempt::kill);
      return end(attempt, run.killSwitch()).isEmpty() ? output(run) : List.of();
    }
  }

  /** A run that has been given its directory and its arguments. */
  private record Started(
      String name,
      JobArguments arguments,
      Path directory,
      Duration checkpointEvery,
      KillSwitch killSwitch,
      BiFunction<String, OperatorCode, OperatorCode> proxies) {}

  private Started start(Duration checkpointEvery, Samples samples, Predicate<String> dropsWrites) {
    int run = ++runs;
    KillSwitch killSwitch = new KillSwitch();
    return new Started(
        UUID.randomUUID().toString(),
        JobArguments.of(arguments(run)),
        directory.resolve("run-" + run),
        checkpointEvery,
        killSwitch,
        (operator, code) ->
            CodeProxy.watch(
                code,
                new CodeProxy.Watchers(operator, killSwitch, samples, dropsWrites.test(operator))));
  }

  /**
   * Prepares an attempt. As an agent would, this method defines the job again, so that whatever the
   * job's functions have kept in their fields is lost.
   */
  private LocalAttempt attempt(Started run, long attempt, long restored) throws IOException {
    JobDefinition definition = defined(run.arguments()).withCode(run.proxies());
    return new LocalAttempt(
        new LocalAttempt.Run(
            run.name(), definition, run.arguments(), run.directory(), run.checkpointEvery()),
        attempt,
        restored);
  }

  private List<String> output(Started run) throws Exception {
    return settings.output(run.arguments().asMap());
  }

  /**
   * Runs an attempt. If the job has finished, the optional holds an empty string. If the job has
   * failed, it holds the reason. If the attempt was killed on purpose, it holds no value.
   */
  private static Optional<String> end(LocalAttempt attempt, KillSwitch killSwitch)
      throws InterruptedException {
    attempt.start();
    try {
      attempt.awaitEnd(TIME_LIMIT);
      return Optional.of("");
    } catch (LocalJobException e) {
      return killSwitch.hasKilled()
          ? Optional.empty()
          : Optional.of(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public void close() throws IOException {
    Directories.delete(directory);
  }
}
