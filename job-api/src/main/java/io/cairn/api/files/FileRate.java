package io.cairn.api.files;

import java.time.Duration;
import java.util.Optional;

/**
 * Notices that a task of a file sink writes too many files, because each checkpoint ends one. Only
 * the task's thread may use an instance.
 */
final class FileRate {
  /** So many transactions are counted before their rate is judged. */
  static final int TRANSACTIONS = 300;

  /** At this interval, one task fills a directory of HDFS in five days. */
  static final Duration SHORTEST_INTERVAL = Duration.ofMillis(400);

  private int transactions;
  private long files;
  private long sinceNanos;
  private boolean warned;

  /** Counts a transaction with so many files. Returns a warning at most once. */
  Optional<String> count(int ended, long nowNanos) {
    if (transactions++ == 0) {
      sinceNanos = nowNanos;
      files = 0;
      return Optional.empty();
    }
    files += ended;
    if (transactions <= TRANSACTIONS) {
      return Optional.empty();
    }
    transactions = 0;
    Duration took = Duration.ofNanos(Math.max(1, nowNanos - sinceNanos));
    if (warned || took.dividedBy(TRANSACTIONS).compareTo(SHORTEST_INTERVAL) >= 0) {
      return Optional.empty();
    }
    warned = true;
    long perDay = Math.round((double) files * Duration.ofDays(1).toNanos() / took.toNanos());
    return Optional.of(
        ("would write %d files a day in this task alone, because each checkpoint ends a file; give"
                + " the job a longer checkpoint interval, or write to Kafka or a database")
            .formatted(perDay));
  }
}
