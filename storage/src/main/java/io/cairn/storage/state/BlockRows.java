package io.cairn.storage.state;

import io.cairn.api.KeyGroupRange;
import io.cairn.api.TaskBlocks;
import io.cairn.storage.state.rows.CurrentKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link TaskBlocks} in a task's RocksDB database. A <i>block</i> is an array of bytes
 * that the task stores independently of any record key. Blocks are numbered within a named
 * <i>series</i>.
 *
 * <p>Each block is one <i>row</i>, which is a key-value pair in RocksDB. The row has the same
 * layout as a value of keyed state. In place of the record key, it has the name of the series
 * followed by the block number (8 bytes, big-endian). A new series is placed in the first of the
 * key groups that the task owns. In a rescale, the series moves with that key group.
 *
 * <p>Any thread may call {@link #get}. Only the task thread that owns the state store may call the
 * other methods.
 */
final class BlockRows implements TaskBlocks, AutoCloseable {
  private final StateFamily family;
  private final KeyGroupRange range;

  /** Readers hold the read lock, which keeps the database from being closed during a read. */
  private final ReadWriteLock open = new ReentrantReadWriteLock();

  /**
   * The key group of each existing series. After a rescale, a series may be in any of the task's
   * key groups, not only in the first one.
   */
  private final Map<String, Integer> groups = new TreeMap<>();

  private boolean closed;

  BlockRows(StateFamily family, KeyGroupRange range) {
    this.family = family;
    this.range = range;
  }

  @Override
  public SortedMap<String, Long> series() {
    SortedMap<String, Long> found = new TreeMap<>();
    byte[] until = CurrentKey.groupPrefix(range.last() + 1);
    byte[] from = CurrentKey.groupPrefix(range.first());
    for (SortedMap<byte[], byte[]> next = family.firstRows(from, until, 1); !next.isEmpty(); ) {
      ByteBuffer key = ByteBuffer.wrap(next.firstKey());
      int group = key.getShort();
      byte[] series = new byte[key.getInt() - Long.BYTES];
      key.get(series);
      String name = new String(series, StandardCharsets.UTF_8);
      found.put(name, key.getLong());
      synchronized (groups) {
        groups.put(name, group);
      }
      next = family.firstRows(rowOf(name, Long.MAX_VALUE), until, 1);
    }
    return found;
  }

  @Override
  public void put(String series, long number, byte[] block) {
    family.putUncached(rowOf(series, number), block);
    family.flush(); // Flush now, because other threads read blocks directly from RocksDB.
  }

  @Override
  public byte @Nullable [] get(String series, long number) {
    open.readLock().lock();
    try {
      if (closed) {
        throw new IllegalStateException("the blocks of " + series + " are closed");
      }
      return family.stored(rowOf(series, number));
    } finally {
      open.readLock().unlock();
    }
  }

  @Override
  public void removeUpTo(String series, long number) {
    family.dropRange(rowOf(series, 0), rowOf(series, number + 1));
  }

  private byte[] rowOf(String series, long number) {
    byte[] name = series.getBytes(StandardCharsets.UTF_8);
    byte[] key = Arrays.copyOf(name, name.length + Long.BYTES);
    ByteBuffer.wrap(key).putLong(name.length, number);
    int group;
    synchronized (groups) {
      group = groups.getOrDefault(series, range.first());
    }
    return CurrentKey.prefixOf(key, key.length, group);
  }

  /** Waits until the reads that other threads have begun have ended. */
  @SuppressWarnings("LockNotBeforeTry") // Nothing happens between the two calls.
  void awaitReads() {
    open.writeLock().lock();
    open.writeLock().unlock();
  }

  /** Waits for reads in progress, and rejects all later reads. */
  @Override
  public void close() {
    open.writeLock().lock();
    try {
      closed = true;
    } finally {
      open.writeLock().unlock();
    }
  }
}
