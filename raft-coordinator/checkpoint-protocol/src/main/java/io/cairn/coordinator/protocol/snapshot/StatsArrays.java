package io.cairn.coordinator.protocol.snapshot;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.Collections;

/**
 * Converts {@link SnapshotStats} to an array and back by reflection, so that no code other than
 * that record's declaration has to list the metrics. The method handles are constants, which the
 * JIT compiler turns into direct calls.
 */
final class StatsArrays {
  private static final MethodHandle TO_STATS;
  private static final MethodHandle TO_VALUES;

  static {
    RecordComponent[] components = SnapshotStats.class.getRecordComponents();
    int count = components.length;
    MethodHandle[] getters = new MethodHandle[count];
    try {
      for (int i = 0; i < count; i++) {
        getters[i] = MethodHandles.lookup().unreflect(components[i].getAccessor());
      }
      MethodType all = MethodType.methodType(void.class, Collections.nCopies(count, long.class));
      TO_STATS =
          MethodHandles.lookup()
              .findConstructor(SnapshotStats.class, all)
              .asSpreader(long[].class, count);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("every component of SnapshotStats should be a long", e);
    }
    MethodHandle array = MethodHandles.identity(long[].class).asCollector(long[].class, count);
    TO_VALUES =
        MethodHandles.permuteArguments(
            MethodHandles.filterArguments(array, 0, getters),
            MethodType.methodType(long[].class, SnapshotStats.class),
            new int[count]);
  }

  private StatsArrays() {}

  static SnapshotStats stats(long[] values) {
    try {
      return (SnapshotStats) TO_STATS.invokeExact(values);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  static long[] values(SnapshotStats stats) {
    try {
      return (long[]) TO_VALUES.invokeExact(stats);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
