package io.cairn.trial;

import io.cairn.agent.Directories;
import io.cairn.api.GraphDescription;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.api.OperatorCode;
import io.cairn.local.LocalAttempt;
import io.cairn.local.LocalJobException;
import io.cairn.storage.state.value.IncompatibleStateException;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
  static final Duration TIME_LIMIT = Duration.ofMinutes(1);

  /** The beginning of {@link Outcome#failed} if the state cannot be divided among other tasks. */
  static final String REFUSED = "the rescale is refused: ";

  private final Job job;
  private final Settings settings;
  private final Path directory;
  private int runs;
  private boolean singleTasks;
  private Optional<LocalJobException> lastFailure = Optional.empty();

  /** The arguments with which the job is defined when it is not going to run. */
  private @Nullable JobArguments ofNoRun;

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
   * @param traffic the records that the operators have emitted; it is empty if kills were planned
   */
  record Outcome(
      List<String> output,
      List<Kill> killed,
      Map<Kill.Call, Long> calls,
      String failed,
      Traffic traffic) {

    /** Returns the index of the operator whose task has failed, if one has. */
    Optional<Integer> failedOperator(JobPlan plan) {
      return IntStream.range(0, plan.nodes().size())
          .filter(node -> failed.startsWith(plan.nodes().get(node).id() + "/"))
          .boxed()
          .findFirst();
    }
  }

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
  JobPlan plan() {
    return defined(ofNoRun()).plan();
  }

  /** Explains the failure of a run by its stack trace, if that shows a well-known mistake. */
  Optional<String> reasonOfFailure(Outcome failed) {
    return lastFailure
        .filter(failure -> failed.failed().equals(failure.getMessage()))
        .flatMap(UnmodifiableCollections::reason);
  }

  Job job() {
    return job;
  }

  /** Returns the directory for the files of all runs. */
  Path directory() {
    return directory;
  }

  /** Returns the arguments with which the job is defined when it is not going to write. */
  Map<String, String> arguments() {
    return ofNoRun().asMap();
  }

  private JobArguments ofNoRun() {
    if (ofNoRun == null) {
      ofNoRun = JobArguments.of(arguments(0));
    }
    return ofNoRun;
  }

  Class<?> jobClass() {
    return job.getClass();
  }

  private JobDefinition defined(JobArguments given) {
    return defined(job, given);
  }

  /** Defines a version of the job, with the parallelism that all runs have. */
  JobDefinition defined(Job version, JobArguments given) {
    JobDefinition defined = JobDefinition.of(version, given);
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
  Outcome run(List<Kill> kills, List<Probe> probes) throws Exception {
    Traffic traffic = new Traffic(plan());
    Started run =
        start(CHECKPOINT_EVERY, kills.isEmpty() ? with(probes, traffic) : probes, any -> false);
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
    return new Outcome(output(run), killed, run.killSwitch().counted(), end.get(), traffic);
  }

  /** Runs the job at full speed and without faults. */
  Outcome plain(Probe... probes) throws Exception {
    return unthrottled(CHECKPOINT_EVERY, List.of(probes));
  }

  /** Runs the job without faults, and lets some tasks begin after the others. */
  Outcome withLateStart(Predicate<Probe.Task> late, Probe... probes) throws Exception {
    return unthrottled(
        LateStart.LONGEST.multipliedBy(2), with(List.of(probes), new LateStart(late)));
  }

  private Outcome unthrottled(Duration checkpointEvery, List<Probe> probes) throws Exception {
    Traffic traffic = new Traffic(plan());
    Started run = start(checkpointEvery, with(probes, traffic), any -> false);
    String failed;
    try (LocalAttempt attempt = attempt(run, 1, 0)) {
      failed = end(attempt, run.killSwitch()).orElseThrow();
    }
    return new Outcome(output(run), List.of(), Map.of(), failed, traffic);
  }

  /**
   * Runs the job in stages, each of which reads an equal share of the input. A stage ends as a
   * rescale does: the sources stop at a checkpoint, and the next stage continues from there.
   *
   * @param stages the parallelism of each operator in each stage
   * @param earlier the traffic of an earlier run, which tells how long the input is
   */
  Outcome inStages(List<List<Integer>> stages, Traffic earlier, List<Probe> probes)
      throws Exception {
    JobPlan plan = plan();
    Traffic traffic = new Traffic(plan);
    SourceGate gate = new SourceGate();
    gate.expect(plan, earlier);
    Started run = start(CHECKPOINT_EVERY, with(with(probes, gate), traffic), any -> false);
    String failed = "";
    try {
      runStages(run, stages, gate);
    } catch (LocalJobException e) {
      lastFailure = Optional.of(e);
      failed = String.valueOf(e.getMessage());
    } catch (IncompatibleStateException e) {
      failed = REFUSED + e.getMessage();
    }
    List<String> output = List.of();
    try {
      output = output(run);
    } catch (IOException | RuntimeException | AssertionError e) {
      // The test's own reader may rely on the job's original parallelism.
      failed = failed.isEmpty() ? "its output cannot be read: " + e : failed;
    }
    return new Outcome(output, List.of(), Map.of(), failed, traffic);
  }

  private void runStages(Started run, List<List<Integer>> stages, SourceGate gate)
      throws IOException, LocalJobException, InterruptedException {
    long restored = 0;
    GraphDescription before = null;
    for (int stage = 1; stage <= stages.size(); stage++) {
      LocalAttempt.Run next =
          run.of(defined(run.arguments()).withParallelism(stages.get(stage - 1)));
      GraphDescription graph = next.job().graph();
      try (LocalAttempt attempt =
          new LocalAttempt(next, stage, restored, before == null ? graph : before)) {
        // The stages differ in length, so that they do not all end where a batch of the job does.
        gate.openUpTo((double) stage / stages.size(), stage - 1);
        attempt.start();
        if (stage < stages.size()) {
          attempt.suspendWhen(gate::isReached, TIME_LIMIT);
        } else {
          attempt.awaitEnd(TIME_LIMIT);
        }
        restored = attempt.newestCheckpoint();
      }
      before = graph;
    }
  }

  private static List<Probe> with(List<Probe> probes, Probe another) {
    List<Probe> all = new ArrayList<>(probes);
    all.add(another);
    return all;
  }

  /**
   * Returns the records that one sink makes visible before any checkpoint has completed. The run
   * takes only the final checkpoint, and is killed during it. The job's other sinks get no records.
   *
   * @param kill names the sink, and the call during that checkpoint at which it is killed
   */
  List<String> withoutCheckpoint(Kill kill) throws Exception {
    String sink = kill.call().operator();
    Started run = start(TIME_LIMIT, List.of(), operator -> !operator.equals(sink));
    try (LocalAttempt attempt = attempt(run, 1, 0)) {
      run.killSwitch().begin(Optional.of(kill), false, attempt::kill);
      return end(attempt, run.killSwitch()).isEmpty() ? output(run) : List.of();
    }
  }

  /** A run that has been given its directory and its arguments. */
  record Started(
      String name,
      JobArguments arguments,
      Path directory,
      Duration checkpointEvery,
      KillSwitch killSwitch,
      List<Probe> probes,
      Predicate<String> dropsWrites) {

    /** Puts the probes and proxies into a definition of the job. */
    LocalAttempt.Run of(JobDefinition job) {
      return of(job, arguments, List.of());
    }

    /** Does the same for a version of the job that has arguments and probes of its own. */
    LocalAttempt.Run of(JobDefinition job, JobArguments given, List<Probe> more) {
      List<Probe> all = Stream.concat(probes.stream(), more.stream()).toList();
      JobDefinition probed = job;
      for (Probe probe : all) {
        probed = probed.withPlan(probe::plan);
      }
      BiFunction<String, OperatorCode, OperatorCode> proxies =
          (id, code) ->
              CodeProxy.watch(
                  code, new CodeProxy.Watchers(id, killSwitch, all, dropsWrites.test(id)));
      return unwatched(probed.withCode(proxies), given);
    }

    LocalAttempt.Run unwatched(JobDefinition job, JobArguments given) {
      return new LocalAttempt.Run(name, job, given, directory, checkpointEvery);
    }
  }

  /** Begins a run whose attempts the caller controls. */
  Started start(List<Probe> probes) {
    return start(CHECKPOINT_EVERY, probes, any -> false);
  }

  private Started start(
      Duration checkpointEvery, List<Probe> probes, Predicate<String> dropsWrites) {
    int run = ++runs;
    KillSwitch killSwitch = new KillSwitch();
    return new Started(
        UUID.randomUUID().toString(),
        JobArguments.of(arguments(run)),
        directory.resolve("run-" + run),
        checkpointEvery,
        killSwitch,
        probes,
        dropsWrites);
  }

  /**
   * Prepares an attempt. As an agent would, this method defines the job again, so that whatever the
   * job's functions have kept in their fields is lost.
   */
  private LocalAttempt attempt(Started run, long attempt, long restored) throws IOException {
    return new LocalAttempt(run.of(defined(run.arguments())), attempt, restored);
  }

  List<String> output(Started run) throws Exception {
    return settings.output(run.arguments().asMap());
  }

  /**
   * Runs an attempt. If the job has finished, the optional holds an empty string. If the job has
   * failed, it holds the reason. If the attempt was killed on purpose, it holds no value.
   */
  private Optional<String> end(LocalAttempt attempt, KillSwitch killSwitch)
      throws InterruptedException {
    attempt.start();
    try {
      attempt.awaitEnd(TIME_LIMIT);
      return Optional.of("");
    } catch (LocalJobException e) {
      if (killSwitch.hasKilled()) {
        return Optional.empty();
      }
      lastFailure = Optional.of(e);
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public void close() throws IOException {
    Directories.delete(directory);
  }
}
