package io.cairn.trial;

import io.cairn.api.DeadLetter;
import io.cairn.api.EventClock;
import io.cairn.api.JobPlan;
import io.cairn.api.KeyBy;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Operator;
import io.cairn.api.OperatorCode;
import io.cairn.api.Serializer;
import io.cairn.testing.OperatorRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs one operator in isolation, on the records that it has read in the job. */
final class OperatorReplay {
  /**
   * How far processing time advances at the end of a replay. No later timer can have fired in the
   * job, because that is the time limit of an attempt.
   */
  private static final long LAST_TIMER_MILLIS = Runs.TIME_LIMIT.toMillis();

  /** With this many tasks, even a few keys are unlikely to stay together. */
  private static final int SEVERAL_TASKS = 8;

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
    return newInstance().getClass();
  }

  private Object newInstance() {
    OperatorCode now = code.get();
    return now instanceof OperatorCode.OfKeyed<?, ?, ?> keyed
        ? keyed.code().get()
        : ((OperatorCode.OfOperator<?, ?>) now).code().get();
  }

  private Object watched(Class<?> type, CodeProxy.Watchers by, Consumer<Object> made) {
    Object instance = newInstance();
    made.accept(instance);
    return CodeProxy.watch(instance, type, by);
  }

  /** Returns what the operator does without a failure. */
  Results withoutFailure() throws Exception {
    return inOrder(false);
  }

  /**
   * Returns what the operator does if it is restored from a checkpoint that was taken halfway
   * through the input, and from another one a record later. A batch may be empty at one of these
   * checkpoints, but not at both.
   */
  Results withFailure() throws Exception {
    return inOrder(true);
  }

  private Results inOrder(boolean fails) throws Exception {
    int middle = records.size() / 2;
    int next = Math.min(middle + 1, records.size());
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
      process(run, middle, next);
      if (fails) {
        run.checkpoint();
        run.fail();
      }
      process(run, next, records.size());
      return finish(run, recorder);
    }
  }

  boolean isKeyed() {
    return code.get() instanceof OperatorCode.OfKeyed<?, ?, ?>;
  }

  /** Returns what the operator does without a failure if its keys are spread over many tasks. */
  Results inSeveralTasks() throws Exception {
    Recorder recorder = new Recorder();
    try (OperatorRun<Object, Object> run = open(recorder)) {
      run.rescale(SEVERAL_TASKS);
      process(run, 0, records.size() / 2);
      run.advanceTo(startMillis + 1);
      process(run, records.size() / 2, records.size());
      return finish(run, recorder);
    }
  }

  /** Names the fields of the operator that change while it processes its records. */
  Optional<String> changedFields() throws Exception {
    List<Object> made = new ArrayList<>();
    try (OperatorRun<Object, Object> run = open(new Recorder(), made::add)) {
      OperatorFields fields = new OperatorFields(made.get(0));
      // A field may grow with each record, so it is compared only after 1, 3, 7, … records.
      for (int done = 0; done < records.size(); done = 2 * done + 1) {
        process(run, done, Math.min(2 * done + 1, records.size()));
        fields.compare();
      }
      return fields.changed();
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

  private OperatorRun<Object, Object> open(Recorder recorder) throws Exception {
    return open(recorder, any -> {});
  }

  /** Opens the operator, and passes each new instance of its code to {@code made}. */
  @SuppressWarnings("unchecked") // the records are those that the operator reads in the job
  private OperatorRun<Object, Object> open(Recorder recorder, Consumer<Object> made)
      throws Exception {
    CodeProxy.Watchers by =
        new CodeProxy.Watchers(operator, new KillSwitch(), List.of(recorder), false);
    OperatorRun<Object, Object> run;
    if (code.get() instanceof OperatorCode.OfKeyed<?, ?, ?> keyed) {
      KeyBy<Object, Object> keyBy = (KeyBy<Object, Object>) keyed.keyBy();
      run =
          OperatorRun.<Object, Object, Object>ofKeyed(
              () -> (KeyedOperator<Object, Object, Object>) watched(KeyedOperator.class, by, made),
              keyBy.selector(),
              keyBy.serializer());
    } else {
      run = OperatorRun.of(() -> (Operator<Object, Object>) watched(Operator.class, by, made));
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
