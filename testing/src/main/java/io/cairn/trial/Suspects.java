package io.cairn.trial;

import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.api.OperatorCode;
import io.cairn.testing.OperatorRun;
import io.cairn.testing.SourceContract;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Looks for the operator that makes the output differ: each is run alone, twice, with what it has
 * read in the job. The first that does not repeat itself is the likely reason, as those behind it
 * get other records from then on.
 */
final class Suspects {
  /** Who writes the time into a record writes whole seconds at the coarsest, mostly. */
  private static final long CLOCK_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1_050);

  private static final int MOST_OF_A_SOURCE = 2_000;

  private final JobDefinition job;
  private final Samples samples;

  Suspects(JobDefinition job, Samples samples) {
    this.job = job;
    this.samples = samples;
  }

  /** What is wrong with the first that is to blame, in a sentence; empty: none is known. */
  Optional<String> reason() {
    for (JobPlan.Node node : job.plan().nodes()) {
      Optional<String> found = node.code().match(new Look(node.id()));
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** At one operator. */
  private final class Look implements OperatorCode.Cases<Optional<String>> {
    private final String operator;

    Look(String operator) {
      this.operator = operator;
    }

    @Override
    public <T> Optional<String> source(OperatorCode.OfSource<T> source) {
      try {
        SourceContract.check(source.code(), MOST_OF_A_SOURCE);
        return Optional.empty();
      } catch (AssertionError e) {
        return Optional.of(
            "source '%s' does not go on where the checkpoint was: %s"
                .formatted(operator, e.getMessage()));
      } catch (Exception e) {
        return Optional.empty(); // it needs more than a test has
      }
    }

    @Override
    public <T, R> Optional<String> operator(OperatorCode.OfOperator<T, R> one) {
      return twice(() -> OperatorRun.<T, R>of(one.code()), one.code().get().getClass());
    }

    @Override
    public <K, T, R> Optional<String> keyed(OperatorCode.OfKeyed<K, T, R> keyed) {
      return twice(
          () ->
              OperatorRun.<K, T, R>ofKeyed(
                  keyed.code(), keyed.keyBy().selector(), keyed.keyBy().serializer()),
          keyed.code().get().getClass());
    }

    /** Sinks are looked at in whole runs: only there it is seen what others see. */
    @Override
    public <T> Optional<String> sink(OperatorCode.OfSink<T> sink) {
      return Optional.empty();
    }

    private <T, R> Optional<String> twice(Repeated.Maker<T, R> maker, Class<?> code) {
      @SuppressWarnings("unchecked") // what came to this operator
      List<T> records = (List<T>) samples.of(operator);
      Repeated<T, R> run = new Repeated<>(maker, records);
      Statics statics = Statics.of(code);
      try {
        List<String> first = run.straight();
        Optional<String> kept = statics.changed();
        if (kept.isPresent()) {
          return Optional.of(
              "operator '%s' keeps something in %s, which is in no checkpoint: let it be state"
                  .formatted(operator, kept.get()));
        }
        LockSupport.parkNanos(CLOCK_STEP_NANOS);
        Optional<String> other = Repeated.difference(first, run.straight());
        if (other.isPresent()) {
          return Optional.of(
              ("operator '%s' does not say the same of the same records: %s; it may read the clock,"
                      + " draw random numbers, or depend on the order of a hash map")
                  .formatted(operator, other.get()));
        }
        return Repeated.difference(first, run.withFailure())
            .map(
                differs ->
                    ("operator '%s' does not go on as it was after a restart: %s; what it keeps in"
                            + " a field is to be state")
                        .formatted(operator, differs));
      } catch (Exception e) {
        return Optional.empty(); // it needs more than a test has
      }
    }
  }
}
