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
 * Wraps Debezium's task for PostgreSQL so that no change is silently missed.
 *
 * <p>Before each start of Debezium's task, the {@link SlotCheck} makes sure that the replication
 * slot has not moved past the job's offset. After a transient failure, Debezium's task would
 * normally restart itself. This class replaces it with a new task instead, so that the check runs
 * again.
 *
 * <p>If its initial snapshot of the tables is interrupted, Debezium takes a second snapshot. It
 * would then read the log only from the time of the second snapshot. A row that was emitted in the
 * first snapshot and deleted before the second would never be reported as deleted. So this class
 * writes the log position of the first snapshot into the offsets of the second. When the second
 * snapshot ends, the task is replaced by one that reads the log from that position.
 *
 * <p>One thread polls. Other threads call {@link #commit}, {@link #stop} and {@link #readToEndAt}.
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

  /** Debezium's task, once it has started. It is changed only while this object's lock is held. */
  private volatile @Nullable SourceTask running;

  private volatile boolean stopped;

  /** The offset of the last record that was returned. */
  private @Nullable PostgresOffset position;

  /**
   * While a snapshot is being repeated, this is the log position of the first snapshot. Otherwise
   * it is {@link #NO_REPLAY}.
   */
  private long replayFrom = NO_REPLAY;

  private long slotStart;
  private boolean validated;
  private volatile boolean starting;

  private @Nullable RetriableException lastFailure;
  private long restartAt;
  private int retries;

  private long probedAt = System.nanoTime() - PROBE_INTERVAL_NANOS;

  /** Validates the connector's settings. */
  interface Validation {
    void run() throws IOException;
  }

  /**
   * What the task needs besides its settings.
   *
   * @param taskClass the class name of Debezium's task
   * @param validation validates the settings; it needs the database, so it runs only once the
   *     database answers
   * @param extendsOffsets whether Cairn may add its own entries to Debezium's offsets, which
   *     depends on the cluster's format level
   */
  record Setup(
      String taskClass, SafeOffsets offsets, Validation validation, boolean extendsOffsets) {}

  PostgresTask(Setup setup, Map<String, String> settings) {
    this.setup = setup;
    this.settings = settings;
    this.partition = partitionOf(settings);
    this.slot = new ReplicationSlot(settings);
    this.slotCheck = new SlotCheck(slot, settings);
    this.keyChanges = new KeyChanges(settings);
  }

  private static Map<String, String> partitionOf(Map<String, String> settings) {
    return Map.of("server", settings.getOrDefault("topic.prefix", ""));
  }

  /**
   * Checks the slot while the source opens. The connector needs seconds to start, and meanwhile the
   * input of another source could end the probation of a job that has returned to an old state.
   *
   * @throws ConnectException if the slot lacks changes that follow the restored offset
   */
  static void checkSlot(Map<String, String> settings, Offsets restored) {
    Map<String, Object> offset = restored.offset(partitionOf(settings));
    if (offset == null) {
      return;
    }
    try (ReplicationSlot slot = new ReplicationSlot(settings)) {
      boolean unused =
          new SlotCheck(slot, settings).check(new PostgresOffset(offset), slot.state());
    } catch (SQLException | IOException | RetriableException e) {
      // The task checks again before it reads, and then reports an outage or fails.
    }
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
      if (stopped) { // stop() may have been called while a task or a connection was being opened.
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

  /**
   * Starts Debezium's task so that it resumes after the last record that was returned. Returns null
   * if this wrapper has been stopped.
   */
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
    // A snapshot of empty tables signals its end only with a heartbeat.
    if (replayFrom != NO_REPLAY) {
      own.put(HEARTBEAT_INTERVAL, "1000");
    }
    SourceTask task = Settings.instantiate(setup.taskClass(), SourceTask.class, "the task");
    task.initialize(new ConnectTaskContext(own, new StartOffsets(), context.pluginMetrics()));
    // Debezium may postpone its start, and ask for its offset only then.
    setup.offsets().failedTransiently();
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

  /**
   * The offset reader for Debezium's task. While that task is starting, the reader returns the
   * offset of the last returned record. Afterwards it returns only offsets from completed
   * checkpoints.
   */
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
      // This is the snapshot's last row, or the heartbeat after it.
      boolean last = !offset.isWithinSnapshot();
      position = last ? PostgresOffset.streamingFrom(replayFrom) : offset.withLsn(replayFrom);
      if (wantsHeartbeats || !DebeziumRecords.isHeartbeat(record)) {
        given.add(at(position, record));
      }
      if (last) {
        end(); // The next task reads the remaining records again.
        break;
      }
    }
    return given;
  }

  @SuppressWarnings("ConstantValue") // Notifications have no offset.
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

  /**
   * Stops Debezium's task after a failure, applies the connector's retry settings, and returns the
   * exception to throw.
   */
  private RuntimeException failed(RuntimeException thrown) {
    boolean wasRunning = running != null;
    end();
    RuntimeException failure = classified(thrown);
    if (failure instanceof RetriableException retriable && wasRunning) {
      long most = Long.parseLong(settings.getOrDefault("errors.max.retries", "-1").strip());
      if (most >= 0 && retries++ >= most) {
        return new ConnectException("the connector has used up its errors.max.retries", thrown);
      }
      String millis = settings.getOrDefault("retriable.restart.connector.wait.ms", "1000");
      restartAt = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(millis.strip()));
      lastFailure = retriable;
    }
    return failure;
  }

  /**
   * Reclassifies an error as transient or permanent. Debezium's own classification treats nearly
   * every SQL error as transient, and some outages as permanent.
   */
  private static RuntimeException classified(Exception thrown) {
    return Failures.isTransient(thrown)
        ? new RetriableException(thrown)
        : new ConnectException(thrown);
  }

  /**
   * Asks the server whether an empty poll really means that there is nothing to read. Debezium's
   * polls are also empty while the network is dropping packets.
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

  /**
   * Returns the latest time at which the log is known to have had no unread changes. The time is a
   * {@code System.nanoTime()} value. All changes from before that time have been returned by {@link
   * #poll}.
   */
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
