package io.cairn.benchmarks.sqlcluster;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The sizes of {@code bin/bench nexmark --sql --large}, both in one process and on a cluster. */
public final class LargeSizes {

  /** For each query, a number of events whose state is ten times its memory before compression. */
  public static final SortedMap<Integer, Long> EVENTS =
      Collections.unmodifiableSortedMap(
          new TreeMap<>(
              Map.of(
                  4, 10_000_000L, 9, 3_000_000L, 18, 13_500_000L, 19, 6_800_000L, 20, 4_300_000L)));

  /** The heap of the process that runs the tasks. */
  public static final int HEAP_MIB = 768;

  /** What the state may take outside the heap, and on Cairn also as objects. */
  public static final int STATE_MIB = 64;

  private LargeSizes() {}
}
