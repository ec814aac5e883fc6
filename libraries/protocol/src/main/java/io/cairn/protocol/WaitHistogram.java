package io.cairn.protocol;

import io.cairn.protocol.v1.WaitCounts;
import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;

/**
 * Counts records by how long they have waited. Agents send these counts to the leader, so the
 * bounds of the buckets are part of the protocol. Bucket 0 ends at 1 ms, and each further one ends
 * 9 % later than the one before. Values inside a bucket are taken to be evenly spread.
 *
 * <p>This class is not thread-safe.
 */
public final class WaitHistogram {
  private static final int BUCKETS_PER_DOUBLING = 8;

  /** The last bucket ends after 37 hours, and also takes all longer waits. */
  private static final int BUCKETS = 27 * BUCKETS_PER_DOUBLING + 1;

  /** The counts from the lowest bucket in use, which is {@link #first}, to the highest. */
  private long[] counts = new long[0];

  private int first;
  private long total;
  private double sumMillis;

  /**
   * Reads an agent's message.
   *
   * @throws IllegalArgumentException if it has a negative count or an unknown bucket
   */
  public static WaitHistogram of(WaitCounts message) {
    int first = message.getFirstBucket();
    if (first < 0 || first > BUCKETS - message.getCountsCount()) {
      throw new IllegalArgumentException("a histogram has a bucket outside 0 to " + (BUCKETS - 1));
    }
    WaitHistogram histogram = new WaitHistogram();
    for (int i = 0; i < message.getCountsCount(); i++) {
      if (message.getCounts(i) < 0) {
        throw new IllegalArgumentException("a histogram has the count " + message.getCounts(i));
      }
      histogram.count(first + i, message.getCounts(i));
    }
    histogram.sumMillis = (double) Math.max(0, message.getSumMillis());
    return histogram;
  }

  /** Returns the form in which an agent sends the counts. */
  public WaitCounts toMessage() {
    WaitCounts.Builder message =
        WaitCounts.newBuilder().setFirstBucket(first).setSumMillis(Math.round(sumMillis));
    Arrays.stream(counts).forEach(message::addCounts);
    return message.build();
  }

  /** Counts records that have waited equally long. */
  public void add(double millis, long records) {
    double doublings = Math.log(Math.max(1, millis)) / Math.log(2);
    count((int) Math.min(BUCKETS - 1, Math.ceil(doublings * BUCKETS_PER_DOUBLING)), records);
    sumMillis += Math.max(0, millis) * records;
  }

  /** Adds the counts of another histogram. */
  public void add(WaitHistogram other) {
    for (int i = 0; i < other.counts.length; i++) {
      count(other.first + i, other.counts[i]);
    }
    sumMillis += other.sumMillis;
  }

  private void count(int bucket, long records) {
    if (records <= 0) {
      return;
    }
    first = total == 0 ? bucket : first;
    int from = Math.min(first, bucket);
    int length = Math.max(first + counts.length, bucket + 1) - from;
    if (length > counts.length) {
      long[] wider = new long[length];
      System.arraycopy(counts, 0, wider, first - from, counts.length);
      counts = wider;
      first = from;
    }
    counts[bucket - first] += records;
    total += records;
  }

  /** Returns the number of all records. */
  public long records() {
    return total;
  }

  /** Returns the sum of all waits. */
  public double sumMillis() {
    return sumMillis;
  }

  /** Returns the wait that this share of the records has not exceeded, or 0 without records. */
  public double quantileMillis(double share) {
    double left = share * total;
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] > 0 && left <= counts[i]) {
        return begin(i) + (end(i) - begin(i)) * left / counts[i];
      }
      left -= counts[i];
    }
    return total == 0 ? 0 : end(counts.length - 1);
  }

  /** Returns how many records have waited for at most this long. It never falls as more come. */
  public long recordsUpTo(double millis) {
    long records = 0;
    for (int i = 0; i < counts.length && begin(i) < millis; i++) {
      records += (long) (counts[i] * Math.min(1, (millis - begin(i)) / (end(i) - begin(i))));
    }
    return records;
  }

  /** Returns the mean of a function of the wait over all records, or 0 without records. */
  public double mean(DoubleUnaryOperator ofMillis) {
    double sum = 0;
    for (int i = 0; i < counts.length; i++) {
      sum += counts[i] * ofMillis.applyAsDouble((begin(i) + end(i)) / 2);
    }
    return total == 0 ? 0 : sum / total;
  }

  private double begin(int index) {
    return first + index == 0 ? 0 : end(index - 1);
  }

  private double end(int index) {
    return Math.pow(2, (double) (first + index) / BUCKETS_PER_DOUBLING);
  }
}
