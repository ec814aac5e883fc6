package io.cairn.connect;

import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.TaskList;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceConnectorContext;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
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

  private final Connector connector;
  private final Connector.Reading<T> reading;
  private @Nullable Running running;
  private boolean elsewhere;

  /** Which task was read last; they take turns. */
  private int turn;

  private long leavingSince;

  private record Running(
      SourceConnector connector,
      Map<String, String> settings,
      int mostTasks,
      Offsets offsets,
      TaskList<SourceOffset> kept,
      Asked asked,
      List<Polling> tasks,
      List<Polling> leaving) {}

  ConnectSource(Connector connector, Connector.Reading<T> reading) {
    this.connector = connector;
    this.reading = reading;
  }

  /** What the connector asks for, from any thread. */
  private static final class Asked implements SourceConnectorContext {
    private final Offsets offsets;
    private final Figures figures = new Figures();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private volatile boolean division;

    Asked(Offsets offsets) {
      this.offsets = offsets;
    }

    @Override
    public void requestTaskReconfiguration() {
      division = true;
    }

    @Override
    public void raiseError(Exception e) {
      failure.compareAndSet(null, e);
    }

    @Override
    public PluginMetrics pluginMetrics() {
      return figures;
    }

    @Override
    public OffsetStorageReader offsetStorageReader() {
      return offsets;
    }
  }

  private record OfTask(
      Map<String, String> configs,
      OffsetStorageReader offsetStorageReader,
      PluginMetrics pluginMetrics)
      implements SourceTaskContext {}

  @Override
  public void open(TaskContext context) throws Exception {
    TaskList<SourceOffset> kept =
        context.taskList("connect-offsets", SourceOffset.SERIALIZER, TaskList.Sharing.TO_ALL);
    elsewhere = context.instance() > 0;
    if (elsewhere) {
      kept.set(List.of());
      return;
    }
    Offsets offsets = new Offsets(kept.get());
    Map<String, String> settings = connector.settings(context.operatorId());
    int most = Integer.parseInt(settings.getOrDefault("tasks.max", "1"));
    SourceConnector made = Settings.made(connector.type(), SourceConnector.class, "the connector");
    Asked asked = new Asked(offsets);
    Settings.validate(made, connector.toString(), settings);
    Running now =
        new Running(
            made, settings, most, offsets, kept, asked, new ArrayList<>(), new ArrayList<>());
    running = now;
    try {
      made.initialize(asked);
      made.start(settings);
      divide(now);
    } catch (ConnectException | ConfigException e) {
      throw new IOException(connector + " cannot start: " + e.getMessage(), e);
    }
  }

  /** Has the connector say what each task does, and begins with that. */
  private void divide(Running now) throws IOException {
    for (Map<String, String> settings : now.connector().taskConfigs(now.mostTasks())) {
      String called = connector + "-" + now.tasks().size();
      SourceTask task =
          Settings.made(now.connector().taskClass().getName(), SourceTask.class, "the task");
      SafeOffsets safe = new SafeOffsets(now.offsets().copy());
      Polling polling =
          new Polling(
              new Polling.Start(called, new OfTask(settings, safe, now.asked().figures), safe),
              task,
              Transforms.of(now.settings()));
      now.tasks().add(polling);
      polling.begin();
    }
  }

  /** Its input is to be divided anew: once all tasks have stopped, as they may hold something. */
  private boolean isDividing(Running now) throws Exception {
    if (now.asked().division && now.leaving().isEmpty()) {
      now.asked().division = false;
      leave(now);
      leavingSince = System.nanoTime();
    }
    if (now.leaving().isEmpty()) {
      return false;
    }
    boolean late = System.nanoTime() - leavingSince > STOPPING.toNanos();
    if (!late && !now.leaving().stream().allMatch(Polling::isOver)) {
      return true;
    }
    end(now, Duration.ZERO);
    divide(now);
    return false;
  }

  private static void leave(Running now) {
    now.tasks().forEach(Polling::leave);
    now.leaving().addAll(now.tasks());
    now.tasks().clear();
  }

  private static void end(Running now, Duration most) throws InterruptedException {
    for (Polling task : now.leaving()) {
      task.end(most);
    }
    now.leaving().clear();
  }

  private Running running() {
    Running now = running;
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
    Running now = running();
    Exception raised = now.asked().failure.get();
    if (raised != null) {
      throw new IOException(connector + " has failed: " + raised, raised);
    }
    if (isDividing(now)) {
      return Poll.idle(NOTHING_NOW);
    }
    for (int i = now.tasks().size(); i > 0; i--) {
      turn = (turn + 1) % now.tasks().size();
      Polling task = now.tasks().get(turn);
      Polling.Batch batch = task.next();
      if (batch != null) {
        emit(batch, out);
        for (SourceRecord record : batch.read()) {
          now.offsets().passed(record);
          task.confirmations().passed(record);
        }
        return Poll.more();
      }
    }
    return Poll.idle(NOTHING_NOW);
  }

  /** All at once: no checkpoint may come between. */
  private void emit(Polling.Batch batch, Output<T> out) throws Exception {
    for (SourceRecord record : batch.changed()) {
      T made;
      try {
        made = reading.read(record);
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) { // each form has its own way to refuse
        throw new IOException(
            "%s: a record of '%s' at %s cannot be read: %s"
                .formatted(connector, record.topic(), record.sourceOffset(), e.getMessage()),
            e);
      }
      if (made != null) {
        out.emit(made);
      }
    }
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
        running().tasks().stream().map(task -> task.confirmations().atCheckpoint(offsets)).toList();
    return Optional.of(() -> all.forEach(Runnable::run));
  }

  @Override
  public void close() throws Exception {
    Running now = running;
    if (now != null) {
      running = null;
      leave(now);
      end(now, STOPPING);
      now.connector().stop();
    }
  }
}
