package io.cairn.trial;

import io.cairn.api.DeadLetter;
import io.cairn.api.EventClock;
import io.cairn.api.JobPlan;
import io.cairn.api.KeyBy;
import io.cairn.api.OperatorCode;
import io.cairn.api.Serializer;
import io.cairn.testing.OperatorRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs one operator in isolation, on the records that it has read in the job. */
final class OperatorReplay {
  /**
   * How far processing time advances at the end of a replay. No later timer can have fired in the
   * job, because that is the time limit of an attempt.
   */
  private static final long LAST_TIMER_MILLIS = Runs.TIME_LIMIT.toMillis();

  private final Supplier<OperatorCode> code;
  private final String operator;
  private final Map<Port, Serializer<?>> serializers;
  private final List<Samples.Timed> records;

  /** All replays begin at the same processing time, so that they set the same timers. */
  private final long startMillis = System.currentTimeMillis();

  /**
   * What an operator has done in a replay.
   *
   * @param emitted the records of all its outputs
   * @param timers a description of each timer that has fired
   */
  record Results(List<Sample> emitted, List<Sample> timers) {}

  private OperatorReplay(Supplier<JobPlan> newPlan, int node, Samples samples) {
    JobPlan plan = newPlan.get();
    this.code = () -> newPlan.get().nodes().get(node).code();
    this.operator = plan.nodes().get(node).id();
    this.serializers = Port.serializers(plan);
    this.records = samples.inputOf(operator);
  }

  /**
   * Prepares the replay of a node, or returns nothing for a source, a sink or a bare operator.
   *
   * @param newPlan defines the job again; like a restart, that creates new instances of the job's
   *     functions
   */
  static Optional<OperatorReplay> of(Supplier<JobPlan> newPlan, int node, Samples samples) {
    OperatorCode code = newPlan.get().nodes().get(node).code();
    return code instanceof OperatorCode.OfOperator<?, ?>
            || code instanceof OperatorCode.OfKeyed<?, ?, ?>
        ? Optional.of(new OperatorReplay(newPlan, node, samples))
        : Optional.empty();
  }

  /** Returns the class of the operator's code. */
  Class<?> codeClass() {
    OperatorCode now = code.get();
    return now instanceof OperatorCode.OfKeyed<?, ?, ?> keyed
        ? keyed.code().get().getClass()
        : ((OperatorCode.OfOperator<?, ?>) now).code().get().getClass();
  }

  /** Returns what the operator does without a failure. */
  Results withoutFailure() throws Exception {
    return inOrder(false);
  }

  /**
   * Returns what the operator does if it fails once, and is restored from a checkpoint that was
   * taken halfway through the input.
   */
  Results withFailure() throws Exception {
    return inOrder(true);
  }

  private Results inOrder(boolean fails) throws Exception {
    int middle = records.size() / 2;
    Recorder recorder = new Recorder();
    try (OperatorRun<Object, Object> run = open(recorder)) {
      process(run, 0, middle);
      // A timer that is set again after the restart thus gets another time.
      run.advanceTo(startMillis + 1);
      if (fails) {
        run.checkpoint();
        Results saved = recorder.results();
        process(run, middle, middle + (records.size() - middle) / 2);
        recorder.reset(saved);
        run.fail();
      }
      process(run, middle, records.size());
      return finish(run, recorder);
    }
  }

  /** Returns what the operator does if the watermark stays behind all records. */
  Results unordered(boolean reversed) throws Exception {
    Recorder recorder = new Recorder();
    try (OperatorRun<Object, Object> run = open(recorder)) {
      for (int i = 0; i < records.size(); i++) {
        Samples.Timed record = records.get(reversed ? records.size() - 1 - i : i);
        run.processAt(record.sample().record(), record.timestampMillis());
      }
      return finish(run, recorder);
    }
  }

  private void process(OperatorRun<Object, Object> run, int from, int to) throws Exception {
    for (Samples.Timed record : records.subList(from, to)) {
      if (EventClock.isKnown(record.watermark())) {
        run.timeReaches(record.watermark());
      }
      run.processAt(record.sample().record(), record.timestampMillis());
    }
  }

  /** Fires the remaining timers, which closes all windows, and ends the input. */
  private Results finish(OperatorRun<Object, Object> run, Recorder recorder) throws Exception {
    run.advanceTo(startMillis + LAST_TIMER_MILLIS);
    run.timeReaches(Long.MAX_VALUE);
    run.endOfInput();
    return recorder.results();
  }

  @SuppressWarnings("unchecked") // the records are those that the operator reads in the job
  private OperatorRun<Object, Object> open(Recorder recorder) throws Exception {
    CodeProxy.Watchers by =
        new CodeProxy.Watchers(operator, new KillSwitch(), List.of(recorder), false);
    Supplier<OperatorCode> watched = () -> CodeProxy.watch(code.get(), by);
    OperatorRun<Object, Object> run;
    if (code.get() instanceof OperatorCode.OfKeyed<?, ?, ?> keyed) {
      KeyBy<Object, Object> keyBy = (KeyBy<Object, Object>) keyed.keyBy();
      run =
          OperatorRun.<Object, Object, Object>ofKeyed(
              () -> ((OperatorCode.OfKeyed<Object, Object, Object>) watched.get()).code().get(),
              keyBy.selector(),
              keyBy.serializer());
    } else {
      run =
          OperatorRun.of(
              () -> ((OperatorCode.OfOperator<Object, Object>) watched.get()).code().get());
    }
    run.advanceTo(startMillis);
    return run;
  }

  /** Copies each record when it is emitted, because the operator may reuse the object. */
  private final class Recorder implements Probe {
    private final List<Sample> emitted = new ArrayList<>();
    private final List<Sample> timers = new ArrayList<>();

    @Override
    public void emitting(Task task, Port port, Object record) {
      // The text of a dead letter may contain an identity hash code, so only its reason is kept.
      emitted.add(
          port.isOfDeadLetters()
              ? Sample.of(
                  "rejected: " + (record instanceof DeadLetter dead ? dead.reason() : record))
              : Sample.of(record, serializers.get(port)));
    }

    @Override
    public void firing(Task task, String timer, long atMillis) {
      timers.add(Sample.of((timer.isEmpty() ? "timer" : timer) + " at " + atMillis));
    }

    Results results() {
      return new Results(List.copyOf(emitted), List.copyOf(timers));
    }

    void reset(Results saved) {
      emitted.subList(saved.emitted().size(), emitted.size()).clear();
      timers.subList(saved.timers().size(), timers.size()).clear();
    }
  }
}
