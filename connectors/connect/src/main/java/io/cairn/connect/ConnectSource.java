package io.cairn.connect;

import io.cairn.api.InputSplit;
import io.cairn.api.OperatorState;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.connect.RunningConnector.Division;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.jspecify.annotations.Nullable;

/**
 * Runs a connector that reads. It divides its input among its tasks, and may do that anew at any
 * time, so all of them are here, in the first instance: two that ask it may get answers that do not
 * fit. Of the task's thread.
 */
final class ConnectSource<T> implements Source<T> {
  private static final Duration NOTHING_NOW = Duration.ofMillis(5);

  /** So long a task may take to stop: then a new one may begin. */
  private static final Duration STOPPING = Duration.ofSeconds(10);

  /** Older proof that the input is read to its end does not keep the source idle. */
  private static final long OLDEST_PROOF_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** From this format level on, offsets may have entries of Cairn's own, and proof has an age. */
  private static final int LEVEL_OF_PROOF = 7;

  private final Connector connector;
  private final Conversion<T> conversion;
  private final List<Polling> tasks = new ArrayList<>();
  private final List<Polling> leaving = new ArrayList<>();
  private @Nullable Running<T> running;
  private boolean elsewhere;

  /** What the tasks work by, and what they are to work by once the old ones have stopped. */
  private @Nullable Division current;

  private @Nullable Division coming;
  private long leavingSince;

  /** Which task was read last; they take turns. */
  private int turn;

  private record Running<T>(
      RunningConnector connector,
      Map<String, String> settings,
      Offsets offsets,
      OperatorState<SourceOffset> kept,
      Emitter<T> emitter,
      InputSplit split,
      int formatLevel) {}

  ConnectSource(Connector connector, Conversion<T> conversion) {
    this.connector = connector;
    this.conversion = conversion;
  }

  @Override
  public void open(TaskContext context) throws Exception {
    OperatorState<SourceOffset> kept =
        context.operatorState(
            "connect-offsets", SourceOffset.SERIALIZER, OperatorState.Redistribution.UNION);
    elsewhere = context.instance() > 0;
    if (elsewhere) {
      kept.set(List.of());
      return;
    }
    Offsets offsets = new Offsets(kept.get());
    Map<String, String> settings = connector.settings(context.operatorId());
    conversion.open(context, settings);
    Running<T> now =
        new Running<>(
            new RunningConnector(connector, settings, offsets),
            settings,
            offsets,
            kept,
            new Emitter<>(connector, conversion, context, connector.failures(settings)),
            context.inputSplit("connector"),
            context.formatLevel());
    running = now;
    now.connector().begin();
  }

  /** Follows the connector's division of its input. Old tasks stop first: they may hold things. */
  private boolean isDividing(Running<T> now) throws Exception {
    Division wanted = now.connector().takeDivision();
    if (wanted != null && (coming != null || !wanted.equals(current))) {
      coming = wanted;
      leave();
      leavingSince = System.nanoTime();
    }
    Division next = coming;
    if (next == null) {
      return current == null;
    }
    boolean late = System.nanoTime() - leavingSince > STOPPING.toNanos();
    if (!late && !leaving.stream().allMatch(Polling::isOver)) {
      return true;
    }
    end(Duration.ZERO);
    for (Map<String, String> settings : next.tasks()) {
      begin(now, next.taskClass(), settings);
    }
    current = next;
    coming = null;
    return false;
  }

  private void begin(Running<T> now, String taskClass, Map<String, String> settings)
      throws IOException {
    SafeOffsets safe = new SafeOffsets(now.offsets().copy());
    Callable<SourceTask> task = () -> Settings.made(taskClass, SourceTask.class, "the task");
    if (now.connector().readsPostgres()) {
      PostgresTask.Setup setup =
          new PostgresTask.Setup(
              taskClass, safe, now.connector()::validate, now.formatLevel() >= LEVEL_OF_PROOF);
      task = () -> new PostgresTask(setup, settings);
    }
    Failures failures = connector.failures(now.settings());
    Transforms<SourceRecord> transforms;
    try {
      transforms = Transforms.of(now.settings(), connector.isDebezium());
    } catch (RuntimeException e) {
      throw failures.failure("the transforms of " + connector + " cannot start", e);
    }
    Polling polling =
        new Polling(
            new Polling.Start(
                connector.describe() + (tasks.isEmpty() ? "" : " (task " + tasks.size() + ")"),
                task,
                new ConnectTaskContext(settings, safe, now.connector().pluginMetrics()),
                safe,
                conversion::ignores,
                failures),
            transforms);
    tasks.add(polling);
    polling.begin();
  }

  private void leave() {
    tasks.forEach(Polling::leave);
    leaving.addAll(tasks);
    tasks.clear();
  }

  private void end(Duration most) throws InterruptedException {
    for (Polling task : leaving) {
      task.end(most);
    }
    leaving.clear();
  }

  private Running<T> running() {
    Running<T> now = running;
    if (now == null) {
      throw new IllegalStateException("open was not called");
    }
    return now;
  }

  @Override
  public Poll poll(Output<T> out) throws Exception {
    if (elsewhere) {
      return Poll.end();
    }
    Running<T> now = running();
    if (isDividing(now)) {
      now.split().pause(true);
      return Poll.idle(NOTHING_NOW);
    }
    for (int i = tasks.size(); i > 0; i--) {
      turn = (turn + 1) % tasks.size();
      Polling task = tasks.get(turn);
      List<Polling.Item> batch = task.next();
      if (batch != null) {
        now.split().begin();
        for (Polling.Item item : batch) { // all at once: no checkpoint may come between
          now.emitter().emit(item, out);
          now.offsets().passed(item.read());
          task.confirmations().passed(item.read());
        }
        return Poll.more();
      }
    }
    reportIdleness(now);
    return Poll.idle(NOTHING_NOW);
  }

  /** The source is idle only while each of its tasks has lately read its input to the end. */
  private void reportIdleness(Running<T> now) {
    long age = now.connector().trouble().isPresent() ? Long.MAX_VALUE : 0;
    for (Polling task : tasks) {
      OptionalLong at = task.readToEndAt();
      age = Math.max(age, at.isPresent() ? System.nanoTime() - at.getAsLong() : Long.MAX_VALUE);
    }
    if (age > OLDEST_PROOF_NANOS) {
      now.split().pause(true);
    } else if (now.formatLevel() >= LEVEL_OF_PROOF) {
      now.split().idle(age);
    } else {
      now.split().idle();
    }
  }

  @Override
  public Optional<String> inputTrouble() {
    Running<T> now = running;
    return now == null
        ? Optional.empty()
        : now.connector()
            .trouble()
            .or(() -> tasks.stream().flatMap(task -> task.trouble().stream()).findFirst());
  }

  @Override
  public byte[] snapshot() {
    if (!elsewhere) {
      running().offsets().keep(running().kept());
    }
    return new byte[0];
  }

  @Override
  public Optional<Runnable> afterCheckpoint() {
    if (elsewhere) {
      return Optional.empty();
    }
    Offsets offsets = running().offsets().copy();
    List<Runnable> all =
        tasks.stream().map(task -> task.confirmations().atCheckpoint(offsets)).toList();
    return Optional.of(() -> all.forEach(Runnable::run));
  }

  @Override
  public void close() throws Exception {
    Running<T> now = running;
    if (now != null) {
      running = null;
      leave();
      try {
        end(STOPPING);
      } finally {
        now.connector().stop(STOPPING);
      }
    }
  }
}
