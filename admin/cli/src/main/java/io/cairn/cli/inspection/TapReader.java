package io.cairn.cli.inspection;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.TapOptions;
import io.cairn.admin.answer.TapInfo;
import io.cairn.admin.answer.TapPage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Opens a tap and reads it. A tap is lost with its leader, so this class then opens another one for
 * the remaining time and records. Any thread may call {@link #close}; the other methods belong to
 * one thread.
 */
final class TapReader {
  /** Agents send their samples with their heartbeats, which come about this often. */
  private static final long PAUSE_MILLIS = 500;

  /** How long a cluster may be without a leader before the command gives up. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(20);

  private static final Duration CLOSE_WITHIN = Duration.ofSeconds(1);

  private final AdminClient client;
  private final String job;
  private final String operator;
  private final TapOptions options;

  /** The first tap, whose bounds hold for all taps together; null until it is open. */
  private @Nullable TapInfo first;

  /** The open tap, or null if there is none. */
  private volatile @Nullable TapInfo open;

  private long begunNanos;
  private long answeredNanos;
  private long after;
  private int records;

  /** Creates a reader that has not opened its tap yet. */
  TapReader(AdminClient client, String job, String operator, TapOptions options) {
    this.client = client;
    this.job = job;
    this.operator = operator;
    this.options = options;
  }

  /** Returns the number of records that have been read. */
  int records() {
    return records;
  }

  /** Waits a moment, and returns the next answer of the tap. It may have no entries. */
  TapPage next() throws InterruptedException {
    TapInfo whole = first == null ? openFirst() : first;
    TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    TapInfo tap = open;
    try {
      TapPage page = tap == null ? reopen(whole) : read(tap);
      answeredNanos = System.nanoTime();
      return page;
    } catch (AdminException e) {
      if (e.isNotFound() && tap != null) {
        open = null;
      } else if (e.isRefusal() || System.nanoTime() - answeredNanos > PATIENCE_NANOS) {
        throw e;
      }
      return page(whole, List.of(), null, null);
    }
  }

  /** Ends the tap. If that fails, the leader ends it because nobody reads it. */
  void close() {
    TapInfo tap = open;
    open = null;
    try {
      if (tap != null) {
        client.within(CLOSE_WITHIN).job(tap.jobId()).closeTap(tap.tap());
      }
    } catch (AdminException e) {
      // The tap ends by itself within seconds.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private TapInfo openFirst() throws InterruptedException {
    TapInfo tap = client.job(job).openTap(operator, options);
    first = tap;
    open = tap;
    begunNanos = System.nanoTime();
    answeredNanos = begunNanos;
    return tap;
  }

  private TapPage read(TapInfo tap) throws InterruptedException {
    TapPage page = client.job(tap.jobId()).readTap(tap.tap(), after);
    after = page.next();
    for (TapPage.Entry entry : page.entries()) {
      records += entry.task() == null ? 0 : 1;
    }
    return page;
  }

  private TapPage reopen(TapInfo whole) throws InterruptedException {
    long leftMillis =
        whole.forMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
    if (leftMillis <= 0) {
      return page(whole, List.of(), "TIME", "the tap's time is up");
    }
    Integer limit = options.limit() == null ? null : options.limit() - records;
    // The id keeps the tap on this job, even if another job takes its name.
    open =
        client
            .job(whole.jobId())
            .openTap(operator, new TapOptions(options.instance(), whole.rate(), leftMillis, limit));
    after = 0;
    String notice = "the tap was lost, as happens when the leader changes; a new one goes on";
    return page(
        whole,
        List.of(new TapPage.Entry(0, null, "", null, null, null, false, null, notice)),
        null,
        null);
  }

  /** Returns a page that this class has made up, because there is no tap to read. */
  private TapPage page(
      TapInfo tap, List<TapPage.Entry> entries, @Nullable String ended, @Nullable String reason) {
    return new TapPage(tap.tap(), tap.jobId(), tap.job(), operator, after, entries, ended, reason);
  }
}
