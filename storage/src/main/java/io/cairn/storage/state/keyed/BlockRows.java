package io.cairn.storage.state.keyed;

import io.cairn.api.KeyGroupRange;
import io.cairn.api.TaskBlocks;
import io.cairn.storage.state.database.StateFamily;
import io.cairn.storage.state.rows.CurrentKey;
import io.cairn.storage.state.value.Inventory;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link TaskBlocks} in a task's RocksDB database. A <i>block</i> is an array of bytes
 * that the task stores independently of any record key. Blocks are numbered within a named {@link
 * BlockSeries series}. A new series is placed in the first of the key groups that the task owns. In
 * a rescale, the series moves with that key group.
 *
 * <p>Removing blocks only writes a tombstone, because a snapshot in progress may still need their
 * files. Those are {@linkplain #dropFiles dropped} at a later barrier.
 *
 * <p>Any thread may call {@link #get}. Only the task thread that owns the state store may call the
 * other methods.
 */
public final class BlockRows implements TaskBlocks, AutoCloseable {
  private final StateFamily family;
  private final KeyGroupRange range;

  /** Readers hold the read lock, which keeps the database from being closed during a read. */
  private final ReadWriteLock open = new ReentrantReadWriteLock();

  /** Each series that has had blocks since the state was opened. */
  private final Map<String, BlockSeries> all = new ConcurrentHashMap<>();

  /** For some series, the number up to which the files of removed blocks may still exist. */
  private final Map<String, Long> undropped = new HashMap<>();

  private boolean closed;

  public BlockRows(StateFamily family, KeyGroupRange range) {
    this.family = family;
    this.range = range;
    family.scan(
        CurrentKey.groupPrefix(range.first()),
        CurrentKey.groupPrefix(range.last() + 1),
        false,
        rows -> {
          for (; rows.isValid(); rows.next()) {
            BlockSeries.add(rows.key(), all);
          }
        });
  }

  @Override
  public SortedMap<String, Long> series() {
    return describe(series -> series.numbers().first());
  }

  /** Returns the blocks that the task has put and not removed, without asking RocksDB. */
  public SortedMap<String, Inventory.Blocks> inventory() {
    return describe(BlockSeries::blocks);
  }

  private <T> SortedMap<String, T> describe(Function<BlockSeries, T> description) {
    SortedMap<String, T> found = new TreeMap<>();
    for (BlockSeries series : all.values()) {
      if (!series.numbers().isEmpty()) {
        found.put(series.name(), description.apply(series));
      }
    }
    return found;
  }

  @Override
  public void put(String series, long number, byte[] block) {
    BlockSeries into = all.computeIfAbsent(series, name -> new BlockSeries(name, range.first()));
    family.putUncached(into.row(number), block);
    family.flush(); // Flush now, because other threads read blocks directly from RocksDB.
    into.numbers().add(number);
    undropped.computeIfPresent(series, (name, last) -> number <= last ? null : last);
  }

  @Override
  public byte @Nullable [] get(String series, long number) {
    open.readLock().lock();
    try {
      if (closed) {
        throw new IllegalStateException("the blocks of " + series + " are closed");
      }
      BlockSeries from = all.get(series);
      return from == null ? null : family.stored(from.row(number));
    } finally {
      open.readLock().unlock();
    }
  }

  @Override
  public void removeUpTo(String series, long number) {
    BlockSeries from = all.get(series);
    if (from == null) {
      return;
    }
    SortedSet<Long> removed = from.numbers().headSet(number, true);
    if (!removed.isEmpty()) {
      family.deleteRange(from.row(removed.first()), from.row(removed.last() + 1));
      undropped.merge(series, removed.last(), Math::max);
      removed.clear();
    }
  }

  /**
   * Drops the files that hold only removed blocks. After an outage of a sink they may have
   * gigabytes, which would otherwise stay in the checkpoints until a compaction meets them.
   */
  public void dropFiles() {
    for (BlockSeries series : all.values()) {
      Long last = undropped.remove(series.name());
      if (last != null) {
        family.dropRange(series.row(0), series.row(last + 1));
      }
    }
  }

  /** Waits until the reads that other threads have begun have ended. */
  @SuppressWarnings("LockNotBeforeTry")
  public // Nothing happens between the two calls.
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
