package io.cairn.trial;

import io.cairn.api.JobPlan;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The run without faults, to which the other runs are compared, and what the probes have seen in
 * it.
 */
record Baseline(
    Runs.Outcome outcome,
    Samples samples,
    RoundTrips roundTrips,
    ChangedRecords changedRecords,
    UnkeyedStates states,
    KeyedRecords keyedRecords,
    UsedKeys usedKeys) {
  private static final Logger log = LoggerFactory.getLogger(JobTrial.class);

  /**
   * Runs the job several times without failures, and demands the same output. If the output
   * differs, this method tries again with one task for each operator, and adds a note.
   */
  static Baseline find(Runs runs, List<String> notes) throws Exception {
    Baseline baseline = of(runs);
    ArrivalOrder order = new ArrivalOrder(runs, baseline);
    Optional<ArrivalOrder.Variation> variation = order.findVariation();
    if (variation.isPresent() && runs.plan().tasks() > runs.plan().nodes().size()) {
      log.info("two runs without failures differ; trying again with one task for each operator");
      notes.add(
          "the output is the same only with one task for each operator"
              + order.reason(variation.get().outcome()).map(": "::concat).orElse(""));
      runs.useParallelismOne();
      baseline = of(runs);
      variation = new ArrivalOrder(runs, baseline).findVariation();
    }
    if (variation.isPresent()) {
      Finding finding = Finding.of(variation.get().wrong());
      throw new Diagnosis(runs, baseline).explain(finding, variation.get()).error();
    }
    return baseline;
  }

  /**
   * Runs the job once, with many checkpoints.
   *
   * @throws AssertionError if the job fails, commits nothing, or has a faulty serializer
   */
  private static Baseline of(Runs runs) throws Exception {
    JobPlan plan = runs.plan();
    Samples samples = new Samples(plan);
    RoundTrips trips = new RoundTrips(plan);
    ChangedRecords changed = new ChangedRecords(plan);
    UnkeyedStates states = new UnkeyedStates();
    KeyedRecords keyed = new KeyedRecords();
    UsedKeys used = new UsedKeys();
    Runs.Outcome outcome =
        runs.run(List.of(), List.of(samples, trips, changed, states, keyed, used));
    Optional<String> unstableKey = keyed.mistake(plan);
    if (!outcome.failed().isEmpty()) {
      throw Finding.of("the job fails even without injected faults: " + outcome.failed())
          .because(trips.mistake().or(() -> unstableKey).or(() -> runs.reasonOfFailure(outcome)))
          .error();
    }
    if (trips.mistake().isPresent()) {
      throw Finding.of("a serializer changes the job's data, even without failures")
          .because(trips.mistake())
          .error();
    }
    if (unstableKey.isPresent()) {
      throw Finding.of("the same record does not always get the same key")
          .because(unstableKey)
          .error();
    }
    if (outcome.output().isEmpty()) {
      throw new AssertionError(
          "the job has committed nothing in the place that the trial reads, so the trial"
              + " proves nothing; see outputArgument(…), outputLike(…) and committedBy(…)");
    }
    return new Baseline(outcome, samples, trips, changed, states, keyed, used);
  }

  /** Describes in a few lines what is wrong with a run, or returns nothing if it is correct. */
  Optional<String> wrong(Runs.Outcome other) {
    if (!other.failed().isEmpty()) {
      return Optional.of("the job fails: " + other.failed());
    }
    OutputDifference difference = OutputDifference.between(outcome.output(), other.output());
    return difference.isNone()
        ? Optional.empty()
        : Optional.of("the output is not the same" + difference.describe());
  }

  Traffic traffic() {
    return outcome.traffic();
  }

  /**
   * Looks for mistakes that are the same in every run, so that comparing runs cannot show them. For
   * each suspicion of a probe, it runs the job with that mistake mended. The suspicion is right if
   * the output changes.
   *
   * @throws AssertionError if it does
   */
  void checkSuspicions(Runs runs) throws Exception {
    for (SerializerProbe.Site site : roundTrips.doubts()) {
      check(
          runs.plain(new RepairedSerializer(site)),
          "the serializer loses nothing",
          roundTrips.explain(site));
    }
    Optional<String> changed = changedRecords.mistake();
    if (changed.isPresent()) {
      check(runs.plain(new ChangedRecords.Copying()), "the records are copied", changed.get());
    }
  }

  private void check(Runs.Outcome mended, String cure, String reason) {
    OutputDifference difference = OutputDifference.between(mended.output(), outcome.output());
    if (mended.failed().isEmpty() && !difference.isNone()) {
      throw Finding.of("the output is wrong even without failures" + difference.describe())
          .with("it is compared with a run in which " + cure)
          .because(Optional.of(reason))
          .error();
    }
  }
}
