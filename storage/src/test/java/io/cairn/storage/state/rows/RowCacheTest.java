package io.cairn.storage.state.rows;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.bare.ByteRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RowCacheTest {
  private static final int DIRTY_ROWS = 1_000;

  private final EncodedKey key = new EncodedKey();
  private final List<WriteBuffer.Kind> written = new ArrayList<>();

  private RowCache cache(AtomicLong budget) {
    return new RowCache(
        (kind, data, at, keyLength, value, valueLength) -> written.add(kind), budget, DIRTY_ROWS);
  }

  private static byte[] bytes(int number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  /** Reads each row once, and returns how many of them were cached. */
  private int hits(RowCache cache, int rows) {
    int hits = 0;
    for (int row = 0; row < rows; row++) {
      int at = cache.findWhole(key.set(bytes(row)));
      if (at == EntryMap.NONE) {
        cache.remember(key, bytes(-row));
      } else {
        hits++;
        assertArrayEquals(
            bytes(-row), Objects.requireNonNull(cache.value(at, new ByteRange())).toByteArray());
      }
    }
    return hits;
  }

  @Test
  void cachesKeepToTheirBudgetAndGiveItBack() {
    AtomicLong budget = new AtomicLong(1 << 20);
    List<RowCache> caches = List.of(cache(budget), cache(budget));
    for (RowCache cache : caches) {
      assertEquals(0, hits(cache, 200_000));
      assertTrue(budget.get() >= 0 && budget.get() < 1 << 19, budget + " bytes are left");
    }
    caches.forEach(RowCache::close);
    assertEquals(1 << 20, budget.get());
  }

  @Test
  void aMillionSmallRowsFitIntoTheUsualBudget() {
    RowCache cache = cache(new AtomicLong(96 << 20));
    int hits = 0;
    for (int round = 0; round < 4; round++) {
      hits = hits(cache, 1_000_000);
    }
    assertEquals(1_000_000, hits);
  }

  @Test
  void aRowIsWrittenOnceHoweverOftenItChanges() {
    RowCache cache = cache(new AtomicLong());
    for (int change = 0; change < 2 * DIRTY_ROWS; change++) {
      cache.put(key.set(bytes(1)), bytes(change), 0, Long.BYTES);
      cache.append(key.set(bytes(2)), bytes(change), 0, Long.BYTES);
    }
    cache.remember(key.set(bytes(3)), null);
    cache.put(key, bytes(3), 0, Long.BYTES);
    cache.delete(key);
    cache.flush();
    assertEquals(List.of(WriteBuffer.Kind.VALUE, WriteBuffer.Kind.MERGE), written);
  }

  @Test
  void theLargestRowFitsWithoutABudgetAfterManyTinyOnes() {
    RowCache cache = cache(new AtomicLong());
    for (int row = 0; row < 30_000; row++) {
      cache.remember(key.set(CurrentKey.groupPrefix(row)), null);
    }
    byte[] value = new byte[EncodedKey.MAX_ENTRY_BYTES - Long.BYTES];
    Arrays.fill(value, (byte) 7);
    cache.put(key.set(bytes(1)), value, 0, value.length);
    assertArrayEquals(
        value,
        Objects.requireNonNull(cache.value(cache.findWhole(key), new ByteRange())).toByteArray());
  }
}
