package io.cairn.coordinator.http;

import io.cairn.process.metrics.Metrics;
import io.cairn.process.threads.WriteQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the lines of the {@link AuditLog} until the disk takes them. Unlike other logs, this one
 * must be complete, so requests are refused long before a line would have to be dropped. This class
 * is thread-safe, and only {@link #close} blocks.
 */
public final class AuditQueue implements AutoCloseable {
  /** With so many characters queued, the queue counts as full. They are about 3,000 lines. */
  private static final long FULL_CHARACTERS = 1L << 20;

  /**
   * The room beyond that is for requests that are already in progress, and for transfers of the
   * leadership. It takes 1,500 lines with the longest bodies, or 45,000 usual ones.
   */
  private static final long MAX_CHARACTERS = 16 * FULL_CHARACTERS;

  /** How long an answer waits for its line. A coordinator that forwards waits six times as long. */
  private static final long WAIT_MILLIS = 500;

  private static final Logger LOG = LoggerFactory.getLogger(AuditQueue.class);

  private final WriteQueue queue;
  private final Consumer<String> file;
  private final BooleanSupplier leads;
  private final AtomicLong refused = new AtomicLong();
  private volatile CompletableFuture<Boolean> newest = CompletableFuture.completedFuture(true);

  /** Whether an answer has waited in vain since the last write. Others then do not wait. */
  private volatile boolean stalled;

  private AuditQueue(WriteQueue queue, Consumer<String> file, BooleanSupplier leads) {
    this.leads = leads;
    this.queue = queue;
    this.file = file;
  }

  /** Starts the thread that passes the lines to {@code file}, and registers the counters. */
  public static AuditQueue start(Consumer<String> file, BooleanSupplier leads, Metrics metrics) {
    WriteQueue queue =
        WriteQueue.start(
            "audit",
            MAX_CHARACTERS,
            lost -> LOG.error("{} lines of the audit log were dropped", lost));
    AuditQueue started = new AuditQueue(queue, file, leads);
    metrics.counter(
        "audit.refused", "Requests refused because the audit queue was full", started.refused::get);
    metrics.counter("audit.dropped", "Lines of the audit log that were dropped", queue::dropped);
    return started;
  }

  /**
   * Admits a request that must be audited.
   *
   * @throws ProblemException if the queue is full. A follower answers 503, so that the client asks
   *     another coordinator. That would not help against the leader's refusal.
   */
  public void requireRoom() {
    if (queue.size() >= FULL_CHARACTERS) {
      refused.incrementAndGet();
      String why = " cannot write its audit log, and refuses requests; check its disk";
      throw leads.getAsBoolean()
          ? ProblemException.of(429, "overloaded", "the leader" + why + ", or transfer the lead")
          : ProblemException.of(503, "no-leader", "this follower" + why + ", or ask the leader");
    }
  }

  /** Queues a line. */
  public synchronized void add(String line) {
    CompletableFuture<Boolean> written = new CompletableFuture<>();
    newest = written;
    queue.add(
        line.length(),
        () -> {
          file.accept(line);
          stalled = false;
          written.complete(true);
        });
  }

  /**
   * Returns a future that completes when the lines that are queued now have been written, or when
   * the disk has turned out to be slow. With a working disk, a process that is killed has therefore
   * logged every request that it has answered.
   */
  public CompletableFuture<Void> written() {
    if (stalled && queue.size() > 0) {
      return CompletableFuture.completedFuture(null);
    }
    return newest
        .copy()
        .completeOnTimeout(false, WAIT_MILLIS, TimeUnit.MILLISECONDS)
        .thenAccept(inTime -> stalled = !inTime);
  }

  /** Waits up to two seconds for the queued lines. */
  @Override
  public void close() {
    queue.close();
  }
}
