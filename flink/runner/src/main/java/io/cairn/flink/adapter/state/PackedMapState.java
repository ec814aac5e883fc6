package io.cairn.flink.adapter.state;

import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Implements map state whose keys and values are copies, and whose order is arbitrary. The maps in
 * which SQL keeps its rows need no more than that.
 *
 * <p>A map is kept in memory as a {@link PackedMap} if it is new or has been iterated, unless it is
 * large. Any other map is left to a {@link RowMapState}, so adding a row to a cold map does not
 * read that map.
 */
final class PackedMapState<K, N, U, V> extends CachedState<K, N, Map<U, V>, PackedMap>
    implements MapViews<K, N, U, V> {
  private final RowMapState<K, N, U, V> ofRows;

  PackedMapState(Parts<K, N, Map<U, V>> parts, Caching caching) {
    super(parts, caching);
    rows.skipPrefixCache();
    this.ofRows = new RowMapState<>(parts);
  }

  @Override
  PackedMap newEntry() {
    return new PackedMap(this);
  }

  /** Returns the current map. If it is not whole, the caller must use {@link #ofRows}. */
  private PackedMap map() {
    ofRows.setCurrentNamespace(namespace());
    PackedMap map = cachedEntry();
    if (map == null) {
      map = addEntry();
      if (!rows.mayHavePrefix(map.row(view))) {
        map.setEmpty();
      }
    }
    return map;
  }

  @Override
  public @Nullable V get(U mapKey) throws IOException {
    PackedMap map = map();
    if (!map.isWhole()) {
      return ofRows.get(mapKey);
    }
    byte[] pair = map.isEmpty() ? null : map.get(ofRows.rowOf(mapKey));
    if (pair == null) {
      return null;
    }
    int keyEnd = PackedMap.keyEnd(pair);
    return ofRows.deserialize(input(pair, keyEnd, pair.length - keyEnd));
  }

  @Override
  public boolean contains(U mapKey) throws IOException {
    PackedMap map = map();
    return map.isWhole() ? map.get(ofRows.rowOf(mapKey)) != null : ofRows.contains(mapKey);
  }

  @Override
  public void put(U mapKey, @Nullable V value) throws IOException {
    PackedMap map = map();
    put(map, ofRows.rowOf(mapKey), value);
  }

  private void put(PackedMap map, RowKey row, @Nullable V value) throws IOException {
    if (map.isWhole()) {
      ofRows.serialize(value);
      map.put(row, ofRows.out.getSharedBuffer(), ofRows.out.length());
    } else {
      ofRows.putRow(row, value);
    }
  }

  @Override
  public void remove(U mapKey) throws IOException {
    PackedMap map = map();
    remove(map, ofRows.rowOf(mapKey));
  }

  private void remove(PackedMap map, RowKey row) {
    if (map.isWhole()) {
      map.remove(row);
    } else {
      rows.delete(row);
    }
  }

  @Override
  public boolean isEmpty() throws IOException {
    PackedMap map = map();
    map.load();
    return map.isWhole() ? map.isEmpty() : ofRows.isEmpty();
  }

  @Override
  public void clear() {
    PackedMap map = map();
    if (!map.isWhole()) {
      ofRows.clear();
    }
    map.clear();
  }

  @Override
  public <T extends @Nullable Object> Iterable<T> view(Function<Map.Entry<U, V>, T> part) {
    PackedMap map = map();
    map.load();
    return () -> map.isWhole() ? new Pairs<>(map, part) : ofRows.iterator(map.row(view), part);
  }

  @Override
  byte @Nullable [] serialized(RowKey row) throws IOException {
    return ofRows.serialized(row);
  }

  /** Iterates over a map that was in memory when the iteration began. */
  private final class Pairs<T extends @Nullable Object>
      implements Iterator<T>, RowMapState.Changes<V> {
    private final PackedMap map;
    private final Function<Map.Entry<U, V>, T> part;
    private final byte[] @Nullable [] pairs;
    private int next;
    private RowMapState<K, N, U, V>.@Nullable Entry returned;

    Pairs(PackedMap map, Function<Map.Entry<U, V>, T> part) {
      this.map = map;
      this.part = part;
      this.pairs = map.pairs();
    }

    @Override
    public boolean hasNext() {
      while (next < pairs.length && pairs[next] == null) {
        next++;
      }
      return next < pairs.length;
    }

    @Override
    public T next() {
      byte[] pair = hasNext() ? pairs[next++] : null;
      if (pair == null) {
        throw new NoSuchElementException();
      }
      int keyEnd = PackedMap.keyEnd(pair);
      returned = ofRows.new Entry(map.rowOf(pair, view), pair, keyEnd, pair.length - keyEnd, this);
      return part.apply(returned);
    }

    @Override
    public void remove() {
      PackedMapState.this.remove(map, ofRows.removed(returned));
    }

    @Override
    public void putRow(RowKey row, @Nullable V value) throws IOException {
      put(map, row, value);
    }
  }
}
