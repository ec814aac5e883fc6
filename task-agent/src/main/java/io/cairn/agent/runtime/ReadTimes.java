package io.cairn.agent.runtime;

import java.util.ArrayList;
import java.util.List;

/**
 * When a group of records was read. Records that are close in time share a bin, and the bins grow
 * wider as the group spans more time. So the size is bounded, and a time is off by less than 2 % of
 * that span. This class is not thread-safe.
 */
final class ReadTimes {
  private static final int MAX_BINS = 128;

  private List<Bin> bins = new ArrayList<>();
  private long widthNanos = 500_000;

  /** So many records were read at this {@link System#nanoTime}, or slightly later. */
  record Bin(long nanos, long records) {}

  /** Adds records. They must not be older than those that were added before. */
  void add(long nanos, long records) {
    int last = bins.size() - 1;
    if (last >= 0 && nanos - bins.get(last).nanos() < widthNanos) {
      bins.set(last, new Bin(bins.get(last).nanos(), bins.get(last).records() + records));
    } else if (bins.size() < MAX_BINS) {
      bins.add(new Bin(nanos, records));
    } else {
      List<Bin> narrow = bins;
      bins = new ArrayList<>();
      widthNanos *= 2;
      narrow.forEach(bin -> add(bin.nanos(), bin.records()));
      add(nanos, records);
    }
  }

  /** Returns the bins, oldest first. */
  List<Bin> bins() {
    return bins;
  }
}
