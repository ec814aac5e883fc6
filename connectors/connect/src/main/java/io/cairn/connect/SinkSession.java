package io.cairn.connect;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a Kafka Connect sink connector running, by means of a {@link Writer}, and classifies the
 * connector's failures. A session lasts until the Cairn task ends or restarts. Its caller is the
 * sink's outbox, which holds the output until its checkpoint is complete and then delivers it on a
 * separate thread.
 *
 * <p>An {@link IOException} means that the outbox should retry. A {@link RefusedException} means
 * that a record is at fault. An {@link IllegalStateException} fails the Cairn task. Only the
 * outbox's delivery thread may use this class, except for {@link #close}.
 */
final class SinkSession {
  private static final long RETRY_MILLIS = 1_000;

  private final Connector connector;
  private final Map<String, String> settings;
  private final int instance;
  private final int parallelism;
  private final Duration timeout;
  private final Failures failures;
  private final AtomicReference<@Nullable Writer> writer = new AtomicReference<>();

  /** The partition and offset of the first record that the sink receives during this session. */
  private final Place first;

  private boolean firstIsUnused;
  private boolean reportsOffsets;
  private volatile boolean closed;

  /**
   * Signals that the connector refuses one of the records that it received. The exception's message
   * contains none of the record's values.
   */
  static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String detail;

    RefusedException(String reason, String detail) {
      super(reason);
      this.detail = detail;
    }

    /** Returns the connector's own message, which may quote the record. */
    String detail() {
      return detail;
    }
  }

  /**
   * Creates a session without starting the connector.
   *
   * @param timeout how long the connector may keep asking for a call to be retried
   */
  SinkSession(
      Connector connector,
      Map<String, String> settings,
      int instance,
      int parallelism,
      Place first,
      Duration timeout) {
    this.connector = connector;
    this.settings = settings;
    this.instance = instance;
    this.parallelism = parallelism;
    this.first = first;
    this.timeout = timeout;
    this.failures = connector.failures(settings);
  }

  /** Starts the connector. If the connector is already running, it is stopped first. */
  void restart() throws Exception {
    end();
    try {
      writer.set(withOwnClasses(() -> Writer.start(connector, settings, instance, parallelism)));
    } catch (IOException e) {
      throw Failures.asPermanent(failures.failure(connector + " cannot start", e));
    } catch (RuntimeException | LinkageError e) {
      // Most failures to start are transient, but connectors seldom mark them as such.
      IOException failure = failures.failure(connector + " cannot start", e);
      throw Failures.isPermanent(e) ? Failures.asPermanent(failure) : failure;
    }
    if (closed) { // close() was called while the connector was starting.
      end();
    }
  }

  /**
   * Runs code with the job's class loader as the thread's context class loader. Connectors use that
   * loader to find JDBC drivers and other classes.
   */
  private static <R> R withOwnClasses(Callable<R> work) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(SinkSession.class.getClassLoader());
    try {
      return work.call();
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private Writer writer() throws IOException {
    Writer now = writer.get();
    if (now == null || closed) {
      throw new IOException(connector + " is closed");
    }
    return now;
  }

  void put(List<SinkRecord> records) throws Exception {
    Optional<String> postponed =
        withRetries(
            () -> {
              checkFirstOffset(records);
              writer().put(records);
              return true;
            });
    if (postponed.isPresent()) {
      throw notWritten(postponed.get());
    }
  }

  /**
   * Fails if the connector claims to have stored offsets that this session has not sent yet. The
   * connector would drop the records with those offsets as duplicates.
   */
  private void checkFirstOffset(List<SinkRecord> records) throws IOException {
    if (firstIsUnused || records.isEmpty()) {
      return;
    }
    SinkRecord last = records.get(records.size() - 1);
    if (last.kafkaPartition() == first.partition() && last.kafkaOffset() >= first.offset()) {
      long claimed = writer().open(new TopicPartition(last.topic(), first.partition()));
      if (claimed > first.offset()) {
        throw new IllegalStateException(
            ("the connector already has '%s' up to offset %d, and would drop this job's"
                    + " records from %d on; another job writes with this topic, or"
                    + " the agent's clock is behind")
                .formatted(last.topic(), claimed, first.offset()));
      }
      firstIsUnused = true;
    }
  }

  /** Waits until all records that the connector has received are visible in the external system. */
  void flush() throws Exception {
    Optional<String> postponed = withRetries(() -> writer().flush());
    reportsOffsets |= writer().reportsOffsets();
    if (postponed.isEmpty()) {
      return;
    }
    if (postponed.get().isEmpty() && !reportsOffsets) {
      throw new IllegalStateException(
          ("%s has not reported for %d s what it has written (preCommit gives no offsets);"
                  + " change its settings so that it writes sooner; a connector that never reports"
                  + " its offsets cannot be used as a sink")
              .formatted(connector, timeout.toSeconds()));
    }
    throw notWritten(
        postponed.get().isEmpty()
            ? "the connector is holding records back; configure it to write them sooner"
            : postponed.get());
  }

  private IOException notWritten(String why) {
    return new IOException(
        "%s has not written for %d s: %s".formatted(connector, timeout.toSeconds(), why));
  }

  /**
   * Repeats a call for as long as the connector asks for a retry, until the call succeeds or the
   * timeout has passed.
   *
   * @return nothing if the call succeeded; otherwise the connector's last reason, which is "" if it
   *     gave none
   */
  private Optional<String> withRetries(Callable<Boolean> step) throws Exception {
    long since = System.nanoTime();
    String why = "";
    do {
      try {
        if (withOwnClasses(step)) {
          return Optional.empty();
        }
      } catch (RetriableException e) {
        why = failures.describe(e);
      } catch (RuntimeException | LinkageError e) {
        throw classified(e);
      }
      Thread.sleep(Math.min(writer().pauseMillis(RETRY_MILLIS), timeout.toMillis()));
    } while (System.nanoTime() - since < timeout.toNanos());
    return Optional.of(why);
  }

  private Exception classified(Throwable thrown) {
    Optional<String> ofRecord = Failures.ofRecord(thrown);
    if (ofRecord.isPresent() && !(thrown instanceof Writer.RaisedException)) {
      return new RefusedException(ofRecord.get(), failures.describe(thrown));
    }
    IOException failure = failures.failure(connector + " has failed", thrown);
    return Failures.isTransient(thrown) ? failure : Failures.asPermanent(failure);
  }

  private void end() {
    Writer before = writer.getAndSet(null);
    if (before != null) {
      before.stop();
    }
  }

  void close() {
    closed = true;
    end();
  }
}
