package io.cairn.connect;

import io.cairn.api.InputSplit;
import io.cairn.api.OperatorState;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Preflight;
import io.cairn.api.SinceLevel;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.connect.RunningConnector.TaskConfigs;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Kafka Connect source connector and all of its tasks in the first instance of a Cairn
 * source. The other instances end at once.
 *
 * <p>The tasks are not spread over the instances, because a connector may redistribute its input
 * among its tasks at any time. If two instances each asked the connector for task configurations,
 * they could get inconsistent answers. Only the thread that runs the Cairn source may use this
 * class.
 */
final class ConnectSource<T> implements Source<T>, Preflight {
  private static final Duration IDLE_PAUSE = Duration.ofMillis(5);

  /** How long a connector's task may take to stop. After that, its replacement starts anyway. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  /**
   * The source counts as idle only if it last reached the end of its input at most this long ago.
   */
  private static final long OLDEST_PROOF_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Connector connector;
  private final Conversion<T> conversion;
  private final List<Polling> tasks = new ArrayList<>();
  private final List<Polling> leaving = new ArrayList<>();
  private @Nullable Running<T> running;
  private boolean isUnusedInstance;

  /**
   * The configurations of the running tasks. {@code coming} holds those that will be used once the
   * old tasks have stopped.
   */
  private @Nullable TaskConfigs current;

  private @Nullable TaskConfigs coming;
  private long leavingSince;

  /** The index of the task that was read last. The tasks are read in turn. */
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
  public void preflight(TaskContext context) throws Exception {
    Settings.preflight(connector, SourceConnector.class, connector.settings(context.operatorId()));
  }

  @Override
  public void open(TaskContext context) throws Exception {
    OperatorState<SourceOffset> kept =
        context.operatorState(
            "connect-offsets", SourceOffset.SERIALIZER, OperatorState.Redistribution.UNION);
    isUnusedInstance = context.instance() > 0;
    if (isUnusedInstance) {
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
    if (now.connector().readsPostgres()) {
      PostgresTask.checkSlot(settings, offsets);
    }
    running = now;
    now.connector().begin();
  }

  /**
   * Replaces the tasks if the connector has new configurations for them, and returns whether the
   * source has to wait before it can read. The old tasks stop first, because they may hold
   * resources that the new ones need.
   */
  private boolean isReplacingTasks(Running<T> now) throws Exception {
    TaskConfigs wanted = now.connector().takeTaskConfigs();
    if (wanted != null && (coming != null || !wanted.equals(current))) {
      coming = wanted;
      stopTasks();
      leavingSince = System.nanoTime();
    }
    TaskConfigs next = coming;
    if (next == null) {
      return current == null;
    }
    boolean late = System.nanoTime() - leavingSince > STOP_TIMEOUT.toNanos();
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
    Callable<SourceTask> task = () -> Settings.instantiate(taskClass, SourceTask.class, "the task");
    if (now.connector().readsPostgres()) {
      PostgresTask.Setup setup =
          new PostgresTask.Setup(
              taskClass,
              safe,
              now.connector()::validate,
              now.formatLevel() >= SinceLevel.CONNECT_OFFSET_ENTRIES);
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

  private void stopTasks() {
    tasks.forEach(Polling::requestStop);
    leaving.addAll(tasks);
    tasks.clear();
  }

  private void end(Duration most) throws InterruptedException {
    for (Polling task : leaving) {
      task.awaitStop(most);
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
    if (isUnusedInstance) {
      return Poll.end();
    }
    Running<T> now = running();
    if (isReplacingTasks(now)) {
      now.split().pause(true);
      return Poll.idle(IDLE_PAUSE);
    }
    for (int i = tasks.size(); i > 0; i--) {
      turn = (turn + 1) % tasks.size();
      Polling task = tasks.get(turn);
      List<Polling.Item> batch = task.next();
      if (batch != null) {
        now.split().begin();
        // A batch is emitted as a whole, so that no checkpoint falls inside it.
        for (Polling.Item item : batch) {
          now.emitter().emit(item, out);
          now.offsets().passed(item.read());
          task.confirmations().passed(item.read());
        }
        return Poll.more();
      }
    }
    reportIdleness(now);
    return Poll.idle(IDLE_PAUSE);
  }

  /** Reports the source as idle only if every task has recently read its input to the end. */
  private void reportIdleness(Running<T> now) {
    long age = now.connector().trouble().isPresent() ? Long.MAX_VALUE : 0;
    for (Polling task : tasks) {
      OptionalLong at = task.readToEndAt();
      age = Math.max(age, at.isPresent() ? System.nanoTime() - at.getAsLong() : Long.MAX_VALUE);
    }
    if (age > OLDEST_PROOF_NANOS) {
      now.split().pause(true);
    } else {
      now.split().idle(age);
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
    if (!isUnusedInstance) {
      running().offsets().keep(running().kept());
    }
    return new byte[0];
  }

  @Override
  public Optional<Runnable> afterCheckpoint() {
    if (isUnusedInstance) {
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
      stopTasks();
      try {
        end(STOP_TIMEOUT);
      } finally {
        now.connector().stop(STOP_TIMEOUT);
      }
    }
  }
}
