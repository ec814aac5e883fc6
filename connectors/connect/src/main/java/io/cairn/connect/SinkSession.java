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
 * Keeps a {@link Writer} running for one attempt of a sink, and turns its failures into the classes
 * that an outbox knows: an {@link IOException} is waited for, a {@link RefusedException} is the
 * fault of a record, and an {@link IllegalStateException} ends the task. One thread delivers;
 * {@link #close} may come from another.
 */
final class SinkSession {
  private static final long AGAIN_MILLIS = 1_000;

  private final Connector connector;
  private final Map<String, String> settings;
  private final int instance;
  private final int parallelism;
  private final Duration patience;
  private final Failures failures;
  private final AtomicReference<@Nullable Writer> writer = new AtomicReference<>();

  /** The place of this attempt's first record. */
  private final Place first;

  private boolean firstIsUnused;
  private boolean reportsOffsets;
  private volatile boolean closed;

  /** The connector refuses a record among those that it was given. The message has no values. */
  static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String detail;

    RefusedException(String reason, String detail) {
      super(reason);
      this.detail = detail;
    }

    /** The connector's own words, which may quote the record. */
    String detail() {
      return detail;
    }
  }

  /**
   * Nothing is started yet.
   *
   * @param patience for so long the connector may put a call off
   */
  SinkSession(
      Connector connector,
      Map<String, String> settings,
      int instance,
      int parallelism,
      Place first,
      Duration patience) {
    this.connector = connector;
    this.settings = settings;
    this.instance = instance;
    this.parallelism = parallelism;
    this.first = first;
    this.patience = patience;
    this.failures = connector.failures(settings);
  }

  /** Stops the connector if it runs, and starts it. */
  void restart() throws Exception {
    end();
    try {
      writer.set(withOwnClasses(() -> Writer.start(connector, settings, instance, parallelism)));
    } catch (IOException e) {
      throw Failures.asFinal(failures.failure(connector + " cannot start", e));
    } catch (RuntimeException | LinkageError e) {
      // Connectors seldom say that the failure of their start passes, and mostly it does.
      IOException failure = failures.failure(connector + " cannot start", e);
      throw Failures.isFinal(e) ? Failures.asFinal(failure) : failure;
    }
    if (closed) { // close() came while it started
      end();
    }
  }

  /** Connectors look for drivers and the like where the thread says, which is not the job's own. */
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
    Optional<String> putOff =
        patiently(
            () -> {
              checkFirstOffset(records);
              writer().put(records);
              return true;
            });
    if (putOff.isPresent()) {
      throw notWritten(putOff.get());
    }
  }

  /** A connector that claims this attempt's offsets before it was given any would drop them. */
  private void checkFirstOffset(List<SinkRecord> records) throws IOException {
    if (firstIsUnused || records.isEmpty()) {
      return;
    }
    SinkRecord last = records.get(records.size() - 1);
    if (last.kafkaPartition() == first.partition() && last.kafkaOffset() >= first.offset()) {
      long claimed = writer().open(new TopicPartition(last.topic(), first.partition()));
      if (claimed > first.offset()) {
        throw new IllegalStateException(
            ("it says that it has '%s' up to offset %d, and would drop this job's records from %d"
                    + " on; another job writes with this topic, or the agent's clock is behind")
                .formatted(last.topic(), claimed, first.offset()));
      }
      firstIsUnused = true;
    }
  }

  /** Waits until all that the connector was given is where others see it. */
  void flush() throws Exception {
    Optional<String> putOff = patiently(() -> writer().flush());
    reportsOffsets |= writer().reportsOffsets();
    if (putOff.isEmpty()) {
      return;
    }
    if (putOff.get().isEmpty() && !reportsOffsets) {
      throw new IllegalStateException(
          ("%s has not said for %d s what it has written (preCommit gives no offsets); have it"
                  + " write sooner by its settings; one that never says so cannot be a sink")
              .formatted(connector, patience.toSeconds()));
    }
    throw notWritten(
        putOff.get().isEmpty()
            ? "it holds records back; tell it by its settings to write them sooner"
            : putOff.get());
  }

  private IOException notWritten(String why) {
    return new IOException(
        "%s has not written for %d s: %s".formatted(connector, patience.toSeconds(), why));
  }

  /**
   * Does something that the connector may put off, until it says that it is done.
   *
   * @return empty if it is done; else the connector's last reason, which is "" if it gave none
   */
  private Optional<String> patiently(Callable<Boolean> step) throws Exception {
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
      Thread.sleep(Math.min(writer().pauseMillis(AGAIN_MILLIS), patience.toMillis()));
    } while (System.nanoTime() - since < patience.toNanos());
    return Optional.of(why);
  }

  private Exception classified(Throwable thrown) {
    Optional<String> ofRecord = Failures.ofRecord(thrown);
    if (ofRecord.isPresent() && !(thrown instanceof Writer.RaisedException)) {
      return new RefusedException(ofRecord.get(), failures.describe(thrown));
    }
    IOException failure = failures.failure(connector + " has failed", thrown);
    return Failures.passes(thrown) ? failure : Failures.asFinal(failure);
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
