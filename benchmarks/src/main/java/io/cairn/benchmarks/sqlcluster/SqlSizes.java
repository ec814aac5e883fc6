package io.cairn.benchmarks.sqlcluster;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The numbers of events and the memory of {@link SqlComparison}. The process that runs the tasks
 * gets the same sum of heap and memory for state on both engines.
 */
enum SqlSizes {
  /** The state fits into the heap, so that Flink's heap backend can take part. */
  USUAL {
    @Override
    SortedMap<Integer, Long> events() {
      return thousands(
          Map.of(
              0, 11_000, 4, 2_000, 5, 4_500, 7, 2_000, 9, 1_700, 11, 3_800, 16, 300, 18, 1_800, 20,
              1_800));
    }

    @Override
    SqlEngine.Memory memory(Setup setup, int query, long events) {
      long kept = (events * heapBytesPerEvent(setup, query)) >> 20;
      return new SqlEngine.Memory(
          LEAST_HEAP_MIB + (int) kept, STATE_MIB - (setup.isFlink() ? 0 : WINDOW_BUFFERS_MIB));
    }
  },

  /** Before compression, the state has more than ten times the size of its memory. */
  LARGE {
    @Override
    SortedMap<Integer, Long> events() {
      return thousands(Map.of(7, 7_000, 9, 5_000, 20, 4_000));
    }

    @Override
    SqlEngine.Memory memory(Setup setup, int query, long events) {
      int onHeap = setup.isFlink() ? 0 : ROW_CACHE_MIB;
      return new SqlEngine.Memory(SMALL_HEAP_MIB + onHeap, SMALL_STATE_MIB - onHeap);
    }

    /** Whole indexes do not fit into Flink's small cache, and would be read for most lookups. */
    @Override
    Stream<String> settings(Setup setup) {
      return setup.isFlink()
          ? Stream.of("state.backend." + setup.backend + ".memory.partitioned-index-filters=true")
          : Stream.empty();
    }
  };

  /** The queries whose state has most of the bids. */
  private static final Set<Integer> KEEPING_BIDS = Set.of(4, 6, 7, 9, 16, 18, 19, 20);

  /** What Flink's heap backend needs for a bid, with its copy for a checkpoint. */
  private static final int HEAP_BYTES_PER_BID = 600;

  /** The query that keeps a count for each auction in each of its overlapping windows. */
  private static final int COUNTING_AUCTIONS = 5;

  /** What Flink's heap backend needs for those counts, divided by the number of events. */
  private static final int HEAP_BYTES_FOR_COUNTS = 150;

  private static final int LEAST_HEAP_MIB = 1_024;
  private static final int STATE_MIB = 1_024;

  /**
   * The buffers of SQL's windows, 32 MiB in each of up to eight operators. They are a part of
   * Flink's managed memory, but come in addition to Cairn's memory for state.
   */
  private static final int WINDOW_BUFFERS_MIB = 256;

  private static final int SMALL_HEAP_MIB = 336;
  private static final int SMALL_STATE_MIB = 96;

  /** Cairn caches rows in an eighth of its heap. That counts as memory for state. */
  private static final int ROW_CACHE_MIB = SMALL_HEAP_MIB / 7;

  /** Returns the usual queries, each with the number of events that is tried first. */
  abstract SortedMap<Integer, Long> events();

  abstract SqlEngine.Memory memory(Setup setup, int query, long events);

  /** Returns the settings that a setup needs at these sizes, each as {@code KEY=VALUE}. */
  Stream<String> settings(Setup setup) {
    return Stream.empty();
  }

  private static int heapBytesPerEvent(Setup setup, int query) {
    if (KEEPING_BIDS.contains(query)) {
      return HEAP_BYTES_PER_BID;
    }
    boolean onHeap = setup.backend.equals(Setup.FLINK_HEAP.backend);
    return query == COUNTING_AUCTIONS && onHeap ? HEAP_BYTES_FOR_COUNTS : 0;
  }

  private static SortedMap<Integer, Long> thousands(Map<Integer, Integer> counts) {
    SortedMap<Integer, Long> events = new TreeMap<>();
    counts.forEach((query, count) -> events.put(query, count * 1_000L));
    return events;
  }
}
