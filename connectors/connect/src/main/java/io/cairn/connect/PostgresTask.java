package io.cairn.connect;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/**
 * Runs Debezium's task for PostgreSQL so that it misses no change without a word.
 *
 * <p>Before each start of that task, the {@link SlotCheck} makes sure that the slot has not moved
 * past the job. After a failure that may pass, the task is replaced and not left to restart itself,
 * so that this check comes first then, too.
 *
 * <p>An interrupted snapshot is taken again, and Debezium would then read the log from the second
 * snapshot on. A row that the first one gave and that was deleted in between would never be
 * reported. So the second snapshot's offsets keep the position of the first, and at its end the
 * task is replaced by one that reads the log from there.
 *
 * <p>One thread polls. {@link #commit}, {@link #stop} and {@link #readToEndAt} come from others.
 */
final class PostgresTask extends SourceTask {
  private static final long PROBE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long NO_REPLAY = -1;
  private static final String HEARTBEAT_INTERVAL = "heartbeat.interval.ms";

  private final Setup setup;
  private final Map<String, String> settings;
  private final Map<String, String> partition;
  private final ReplicationSlot slot;
  private final SlotCheck slotCheck;
  private final KeyChanges keyChanges;
  private final LogProgress progress = new LogProgress();

  /** Debezium's task, once it has started. Changed under the lock of this. */
  private volatile @Nullable SourceTask running;

  private volatile boolean stopped;

  /** The offset of the last record that was given. */
  private @Nullable PostgresOffset position;

  /** While a snapshot is taken again: the position of the first one. */
  private long replayFrom = NO_REPLAY;

  private long slotStart;
  private boolean validated;
  private volatile boolean starting;

  private @Nullable RetriableException lastFailure;
  private long restartAt;
  private int retries;

  private long probedAt = System.nanoTime() - PROBE_INTERVAL_NANOS;

  /** Something that may fail as a connector's settings do. */
  interface Validation {
    void run() throws IOException;
  }

  /**
   * What the task needs besides its settings.
   *
   * @param taskClass of Debezium's task
   * @param validation of the settings; it needs the database, so it waits until that answers
   * @param extendsOffsets whether checkpoints may hold entries of Cairn's own in an offset
   */
  record Setup(
      String taskClass, SafeOffsets offsets, Validation validation, boolean extendsOffsets) {}

  PostgresTask(Setup setup, Map<String, String> settings) {
    this.setup = setup;
    this.settings = settings;
    this.partition = Map.of("server", settings.getOrDefault("topic.prefix", ""));
    this.slot = new ReplicationSlot(settings);
    this.slotCheck = new SlotCheck(slot, settings);
    this.keyChanges = new KeyChanges(settings);
  }

  @Override
  public String version() {
    return "1";
  }

  @Override
  public void start(Map<String, String> same) {
    Map<String, Object> restored = setup.offsets().offset(partition);
    position = restored == null ? null : new PostgresOffset(restored);
  }

  @Override
  public List<SourceRecord> poll() throws InterruptedException {
    try {
      return next();
    } finally {
      if (stopped) { // stop() may have come while a task or a connection was being opened
        stop();
      }
    }
  }

  private List<SourceRecord> next() throws InterruptedException {
    RetriableException before = lastFailure;
    if (before != null && System.nanoTime() - restartAt < 0) {
      throw before;
    }
    List<SourceRecord> read;
    try {
      SourceTask task = running;
      if (task == null && !stopped) {
        task = begin();
      }
      lastFailure = null;
      read = task == null ? null : task.poll();
    } catch (SQLException | IOException e) {
      throw classified(e);
    } catch (RuntimeException e) {
      throw failed(e);
    }
    if (read == null || read.isEmpty()) {
      probe();
      return List.of();
    }
    retries = 0;
    progress.forget();
    return replayFrom == NO_REPLAY ? streamed(keyChanges.whole(read)) : snapshotAgain(read);
  }

  /** Starts Debezium's task behind the last record that was given; null if this is stopped. */
  private @Nullable SourceTask begin() throws SQLException, IOException {
    Optional<ReplicationSlot.State> state = slot.state();
    if (!validated) {
      setup.validation().run();
      validated = true;
    }
    PostgresOffset from = position;
    boolean whole = from != null && slotCheck.check(from, state);
    replayFrom = from != null && whole && from.isWithinSnapshot() ? from.highestLsn() : NO_REPLAY;
    Map<String, String> own = new HashMap<>(settings);
    if (replayFrom != NO_REPLAY) { // a snapshot of empty tables ends with nothing but a heartbeat
      own.put(HEARTBEAT_INTERVAL, "1000");
    }
    SourceTask task = Settings.made(setup.taskClass(), SourceTask.class, "the task");
    task.initialize(new ConnectTaskContext(own, new StartOffsets(), context.pluginMetrics()));
    setup.offsets().failedForAMoment(); // it may put off its start, and ask for its offset then
    starting = true;
    try {
      task.start(own);
      slotStart = slot.state().map(ReplicationSlot.State::confirmed).orElse(0L);
    } catch (SQLException | RuntimeException e) {
      Polling.stopQuietly(task);
      throw e;
    } finally {
      starting = false;
    }
    synchronized (this) {
      running = task;
    }
    return stopped ? null : task;
  }

  /** Tells a task that starts where to go on, and later only what a checkpoint has made safe. */
  private final class StartOffsets implements OffsetStorageReader {
    @Override
    public <T> @Nullable Map<String, Object> offset(Map<String, T> asked) {
      PostgresOffset from = position;
      return starting && from != null && partition.equals(asked)
          ? new HashMap<>(SourceOffset.kept(from.values()))
          : setup.offsets().offset(asked);
    }

    @Override
    public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> asked) {
      return Offsets.each(this, asked);
    }
  }

  private List<SourceRecord> streamed(List<SourceRecord> read) {
    List<SourceRecord> given = new ArrayList<>(read.size());
    for (SourceRecord record : read) {
      PostgresOffset offset = offsetOf(record);
      if (offset != null && setup.extendsOffsets() && offset.highestLsn() < slotStart) {
        position = offset.withSlotStart(slotStart);
        given.add(at(position, record));
      } else {
        position = offset == null ? position : offset;
        given.add(record);
      }
    }
    return given;
  }

  private List<SourceRecord> snapshotAgain(List<SourceRecord> read) {
    boolean wantsHeartbeats = !settings.getOrDefault(HEARTBEAT_INTERVAL, "0").strip().equals("0");
    List<SourceRecord> given = new ArrayList<>();
    for (SourceRecord record : read) {
      PostgresOffset offset = offsetOf(record);
      if (offset == null) {
        given.add(record);
        continue;
      }
      boolean last = !offset.isWithinSnapshot(); // its last row, or the heartbeat after that
      position = last ? PostgresOffset.streamingFrom(replayFrom) : offset.withLsn(replayFrom);
      if (wantsHeartbeats || !DebeziumRecords.isHeartbeat(record)) {
        given.add(at(position, record));
      }
      if (last) {
        end(); // what else it has read comes again
        break;
      }
    }
    return given;
  }

  @SuppressWarnings("ConstantValue") // notifications have no offset
  private static @Nullable PostgresOffset offsetOf(SourceRecord record) {
    return record.sourceOffset() == null ? null : new PostgresOffset(record.sourceOffset());
  }

  private static SourceRecord at(PostgresOffset offset, SourceRecord record) {
    return new SourceRecord(
        record.sourcePartition(),
        offset.values(),
        record.topic(),
        record.kafkaPartition(),
        record.keySchema(),
        record.key(),
        record.valueSchema(),
        record.value(),
        record.timestamp(),
        record.headers());
  }

  /** Ends Debezium's task after a failure, and applies the connector's settings for retries. */
  private RuntimeException failed(RuntimeException thrown) {
    boolean wasRunning = running != null;
    end();
    RuntimeException failure = classified(thrown);
    if (failure instanceof RetriableException passing && wasRunning) {
      long most = Long.parseLong(settings.getOrDefault("errors.max.retries", "-1").strip());
      if (most >= 0 && retries++ >= most) {
        return new ConnectException("it has tried as often as errors.max.retries allows", thrown);
      }
      String millis = settings.getOrDefault("retriable.restart.connector.wait.ms", "1000");
      restartAt = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(millis.strip()));
      lastFailure = passing;
    }
    return failure;
  }

  /** Debezium takes nearly every SQL error for one that passes, and some outages for final. */
  private static RuntimeException classified(Exception thrown) {
    return Failures.passes(thrown) ? new RetriableException(thrown) : new ConnectException(thrown);
  }

  /**
   * Asks the server whether an empty poll means that there is nothing to read. Debezium's polls are
   * just as empty while the network drops its packets.
   */
  private void probe() {
    if (stopped || !slotCheck.streams() || System.nanoTime() - probedAt < PROBE_INTERVAL_NANOS) {
      return;
    }
    long askedAt = System.nanoTime();
    try {
      progress.probed(askedAt, slot.state());
    } catch (SQLException | IOException e) {
      throw classified(e);
    }
    probedAt = askedAt;
  }

  /** A time, by {@code System.nanoTime()}, before which every change has been given. */
  OptionalLong readToEndAt() {
    return slotCheck.streams() ? progress.provenAt() : OptionalLong.of(System.nanoTime());
  }

  @Override
  public void commit() throws InterruptedException {
    SourceTask task = running;
    if (task != null) {
      task.commit();
    }
  }

  private void end() {
    keyChanges.forget();
    progress.forget();
    stopRunning();
  }

  private void stopRunning() {
    SourceTask task;
    synchronized (this) {
      task = running;
      running = null;
    }
    if (task != null) {
      Polling.stopQuietly(task);
    }
  }

  @Override
  public void stop() {
    stopped = true;
    stopRunning();
    slot.close();
  }
}
