package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.OperatorCode;
import io.cairn.api.Serializer;
import io.cairn.api.Step;
import io.cairn.testing.SourceContract;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Looks for the source, operator or stateless step (such as a {@code map}) that makes the output of
 * a job differ between runs. Each candidate is replayed, which means that it is run several times
 * in isolation, on the records that it has read in the job. The search goes from upstream to
 * downstream. It blames the first candidate whose results vary, because everything downstream of it
 * then receives varying input.
 *
 * <p>Code that throws an exception here is not blamed. It may depend on something that only the
 * whole job provides, such as an argument.
 */
final class Suspects {
  /**
   * The pause between two replays. It is just over a second, so that code that reads the clock
   * gives a different result even if it rounds the time to seconds.
   */
  private static final long CLOCK_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1_050);

  private static final int MOST_OF_A_SOURCE = 2_000;

  private final Supplier<JobPlan> newPlan;
  private final JobPlan plan;
  private final Class<?> jobClass;
  private final Samples samples;

  /**
   * Prepares the search.
   *
   * @param newPlan defines the job again; like a restart, that creates new instances of the job's
   *     functions
   * @param jobClass the class of the job, whose static fields are watched
   */
  Suspects(Supplier<JobPlan> newPlan, Class<?> jobClass, Samples samples) {
    this.newPlan = newPlan;
    this.plan = newPlan.get();
    this.jobClass = jobClass;
    this.samples = samples;
  }

  /**
   * Returns a sentence that names the culprit and its mistake, if one is found.
   *
   * @param origin the operator at which the job's records are known to begin to differ. Only that
   *     operator and the steps before it are then replayed.
   */
  Optional<String> reason(Optional<Integer> origin) {
    List<Check> checks = new ArrayList<>();
    for (int node = 0; node < plan.nodes().size(); node++) {
      if (origin.isEmpty() || origin.get() == node) {
        checks.add(checkOperator(node));
      }
      for (int index = 0; index < plan.edges().size(); index++) {
        JobPlan.Edge<?> edge = plan.edges().get(index);
        if (edge.from() == node && (origin.isEmpty() || origin.get() == edge.to())) {
          checks.addAll(checkSteps(index));
        }
      }
    }
    LockSupport.parkNanos(CLOCK_STEP_NANOS);
    return checks.stream().map(Suspects::finish).flatMap(Optional::stream).findFirst();
  }

  /** A candidate that has been replayed once. All candidates share the pause that follows. */
  private interface Check {
    /** Replays the candidate again, and says what is wrong with it. */
    Optional<String> mistake() throws Exception;
  }

  private static Optional<String> finish(Check check) {
    try {
      return check.mistake();
    } catch (Exception e) {
      return Optional.empty();
    }
  }

  private String idOf(int node) {
    return plan.nodes().get(node).id();
  }

  private List<Check> checkSteps(int index) {
    JobPlan.Edge<?> edge = plan.edges().get(index);
    List<Step<?, ?>> steps = EdgeSteps.of(edge).steps();
    List<Sample> records = samples.outputOf(Port.of(plan, edge));
    Supplier<EdgeSteps> newSteps = () -> EdgeSteps.of(newPlan.get().edges().get(index));
    List<Check> checks = new ArrayList<>();
    try {
      for (int step = 0; step < steps.size() && !records.isEmpty(); step++) {
        StaticFields statics = StaticFields.of(jobClass);
        EdgeSteps used = newSteps.get();
        EdgeSteps.Results first = used.run(step, records);
        Optional<String> field = statics.changed();
        StepCheck check = new StepCheck(newSteps, step, records, first.all());
        boolean maps = steps.get(step).kind() == Step.Kind.TRANSFORMS;
        String name =
            "step %d between '%s' and '%s' (%s) "
                .formatted(
                    step + 1,
                    idOf(edge.from()),
                    idOf(edge.to()),
                    maps ? "a map or flatMap" : "a filter or validate");
        checks.add(() -> check.mistake(used, field).map(name::concat));
        records = first.passedOn();
      }
      return checks;
    } catch (Exception e) {
      return checks;
    }
  }

  /**
   * Runs one step again, and compares its results with those of the first replay.
   *
   * @param expected the results of the first replay
   */
  private record StepCheck(
      Supplier<EdgeSteps> newSteps, int step, List<Sample> records, List<Sample> expected) {

    private static final String CURE = "a step must be stateless, so use keyBy and mapWithState";

    /**
     * Says what is wrong with the step, if its results vary.
     *
     * @param used the step instances that ran the first replay
     * @param changedField the static field that the first replay has changed, if any
     */
    Optional<String> mistake(EdgeSteps used, Optional<String> changedField) throws Exception {
      Optional<String> varies = Sample.firstDifference(expected, run(newSteps.get(), records));
      if (varies.isPresent()) {
        return Optional.of(
            changedField
                .map(field -> "keeps state in %s; %s".formatted(field, CURE))
                .orElse(
                    ("gives different results for the same records: %s; it may read the clock, draw"
                            + " random numbers, or keep state in a field of the job")
                        .formatted(varies.get())));
      }
      int middle = records.size() / 2;
      List<Sample> restarted = new ArrayList<>(run(newSteps.get(), records.subList(0, middle)));
      restarted.addAll(run(newSteps.get(), records.subList(middle, records.size())));
      List<Sample> repeated = run(used, records);
      return Sample.firstDifference(expected, restarted)
          .or(() -> Sample.firstDifference(expected, repeated))
          .map(differs -> "keeps state between records: %s; %s".formatted(differs, CURE));
    }

    private List<Sample> run(EdgeSteps steps, List<Sample> some) throws Exception {
      return steps.run(step, some).all();
    }
  }

  /**
   * Begins to check the code of one operator. Sinks are left to {@link Diagnosis}, because only a
   * whole run shows which records a sink makes visible. A bare operator cannot be replayed, because
   * its messages are not sampled.
   */
  private Check checkOperator(int node) {
    if (plan.nodes().get(node).code() instanceof OperatorCode.OfSource<?> source) {
      return () -> checkSource(idOf(node), source);
    }
    try {
      Optional<OperatorReplay> replay = OperatorReplay.of(newPlan, node, samples);
      if (replay.isEmpty()) {
        return Optional::empty;
      }
      StaticFields statics = StaticFields.of(replay.get().codeClass(), jobClass);
      OperatorReplay.Results first = replay.get().withoutFailure();
      Optional<String> field = statics.changed();
      return () ->
          mistake(replay.get(), first, field).map("operator '%s' ".formatted(idOf(node))::concat);
    } catch (Exception e) {
      return Optional::empty;
    }
  }

  private <T> Optional<String> checkSource(String id, OperatorCode.OfSource<T> source)
      throws Exception {
    Serializer<?> results = Port.serializers(plan).get(new Port(id, ""));
    try {
      SourceContract.check(source.code(), MOST_OF_A_SOURCE, record -> Sample.of(record, results));
      return Optional.empty();
    } catch (AssertionError e) {
      return Optional.of(
          "source '%s' does not resume at the position in the checkpoint: %s"
              .formatted(id, e.getMessage()));
    }
  }

  private static Optional<String> mistake(
      OperatorReplay replay, OperatorReplay.Results first, Optional<String> changedField)
      throws Exception {
    if (changedField.isPresent()) {
      return changedField.map(
          "keeps state in %s, which no checkpoint holds; declare it as state"::formatted);
    }
    OperatorReplay.Results second = replay.withoutFailure();
    Optional<String> varies = Sample.differenceInAnyOrder(first.emitted(), second.emitted());
    if (varies.isPresent()) {
      return varies.map(
          ("gives different results for the same records: %s; it may read the clock, draw random"
                  + " numbers, or depend on the order of a hash map")
              ::formatted);
    }
    OperatorReplay.Results restarted = replay.withFailure();
    Optional<String> differs = Sample.differenceInAnyOrder(first.emitted(), restarted.emitted());
    Optional<String> timer = Sample.differenceInAnyOrder(first.timers(), restarted.timers());
    // Timers that are set from the system clock differ between any two replays.
    if (differs.isPresent() && timer.isPresent() && first.timers().equals(second.timers())) {
      return timer.map(
          ("loses, moves or repeats a timer after a restart: %s; if it notes in a field whether or"
                  + " when a timer is set, ask Timer.atMillis() or keep that in keyed state")
              ::formatted);
    }
    Optional<String> fields = replay.changedFields();
    if (fields.isPresent()
        && replay.isKeyed()
        && !Sample.counts(first.emitted())
            .equals(Sample.counts(replay.inSeveralTasks().emitted()))) {
      return Optional.of(
          ("shares %s between all keys of a task, so the results for one key depend on the others;"
                  + " keep what belongs to a key in keyed state%s")
              .formatted(fields.get(), forTimers(first)));
    }
    String cure =
        fields
            .map("it changes %s, which no checkpoint holds; declare that as state"::formatted)
            .orElse("if it keeps something in a field, declare that as state");
    return differs.map(
        how ->
            "gives different results after a restart: %s; %s%s"
                .formatted(how, cure, forTimers(first)));
  }

  private static String forTimers(OperatorReplay.Results results) {
    return results.timers().isEmpty() ? "" : ", also what its timers need";
  }
}
