package io.cairn.benchmarks.storage;

import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.PendingSnapshot;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.KeyGroups;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The keyed state of one simulated task. Each value is 1,000 bytes of incompressible data. This
 * class is not thread-safe.
 */
final class BenchTask implements AutoCloseable {
  private static final int KEY_GROUPS = 128;
  private static final int VALUE_BYTES = 1000;

  /**
   * The size of one state entry. It includes the value, the key, the key group and RocksDB's
   * overhead.
   */
  private static final int ROW_BYTES = VALUE_BYTES + 30;

  private static final long BETWEEN_UPDATES_NANOS = 500_000;

  private final KeyedStateStore store;
  private final ValueState<byte[]> values;
  private final int index;
  private final Random random;
  private long keys;
  private long updatedSinceBarrier;
  private @Nullable StoredSnapshot base;

  private BenchTask(KeyedStateStore store, int index) {
    this.store = store;
    this.index = index;
    this.values = store.value("v", Serializers.bytes());
    this.random = new Random(index);
  }

  static BenchTask open(Path directory, StateResources resources, int index) throws IOException {
    StateSettings settings = StateSettings.of(resources, KEY_GROUPS, index, BenchTasks.COUNT);
    return new BenchTask(KeyedStateStore.open(directory, settings), index);
  }

  int index() {
    return index;
  }

  String name() {
    return "bench/" + index;
  }

  /**
   * Returns the uploaded snapshot on which the next incremental snapshot builds, or null if there
   * is none.
   */
  @Nullable StoredSnapshot base() {
    return base;
  }

  void base(StoredSnapshot now) {
    base = now;
  }

  /** Adds keys until the state has about this many bytes. */
  void fill(long bytes) {
    long rows = bytes / ROW_BYTES;
    for (long i = 0; i < rows; i++) {
      put(i);
    }
    keys = rows;
  }

  /**
   * Updates random keys until enough have been updated since the last checkpoint barrier.
   *
   * @param share the required number of updates, as a fraction of the number of keys
   */
  void update(double share) {
    long rows = (long) (keys * share);
    for (; updatedSinceBarrier < rows; updatedSinceBarrier++) {
      put(random.nextLong(keys));
    }
  }

  LocalSnapshot snapshot(Path directory) throws IOException {
    return store.snapshotLocal(directory);
  }

  PendingSnapshot begin(Path directory) throws IOException {
    updatedSinceBarrier = 0;
    return store.beginSnapshot(directory);
  }

  /**
   * Updates random keys at a steady rate until {@code done} returns true.
   *
   * @param sharePerSecond the fraction of all keys to update each second
   * @return the total duration, in milliseconds, of the writes that took longer than a millisecond
   */
  double updateUntil(BooleanSupplier done, double sharePerSecond) {
    long begun = System.nanoTime();
    long written = 0;
    double held = 0;
    while (!done.getAsBoolean()) {
      double seconds = (System.nanoTime() - begun) / 1e9;
      for (long due = (long) (keys * sharePerSecond * seconds); written < due; written++) {
        byte[] key = ownKey(random.nextLong(keys));
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        long before = System.nanoTime();
        store.setCurrentKey(key);
        values.put(value);
        double millis = (System.nanoTime() - before) / 1e6;
        held += millis > 1 ? millis : 0;
        updatedSinceBarrier++;
      }
      LockSupport.parkNanos(BETWEEN_UPDATES_NANOS);
    }
    return held;
  }

  /** Returns how many milliseconds the task's writes have waited for snapshots so far. */
  double waitedMillis() {
    return store.waitedForSnapshotsNanos() / 1e6;
  }

  /** Works like {@link #updateUntil}, but runs for a fixed time. */
  double updateFor(double millis, double sharePerSecond) {
    long until = System.nanoTime() + (long) (millis * 1e6);
    return updateUntil(() -> System.nanoTime() - until >= 0, sharePerSecond);
  }

  /**
   * Writes a random value for the key with this number. Each key is salted so that it falls into
   * one of this task's key groups.
   */
  private void put(long number) {
    byte[] key = ownKey(number);
    byte[] value = new byte[VALUE_BYTES];
    random.nextBytes(value);
    store.setCurrentKey(key);
    values.put(value);
  }

  private byte[] ownKey(long number) {
    ByteBuffer key = ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(number);
    var range = KeyGroups.rangeOf(index, KEY_GROUPS, BenchTasks.COUNT);
    for (int salt = 0; ; salt++) {
      key.putInt(Long.BYTES, salt);
      int group = KeyGroups.ofKey(key.array(), KEY_GROUPS);
      if (group >= range.first() && group <= range.last()) {
        return key.array();
      }
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
