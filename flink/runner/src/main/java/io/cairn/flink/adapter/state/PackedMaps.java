package io.cairn.flink.adapter.state;

/**
 * Keeps the rows of a {@link RowMapState} in memory, at the price of an arbitrary order. The maps
 * in which SQL keeps its rows need no more than that. A map is in memory if it is new or has been
 * iterated, unless it is large. So adding a row to a cold map does not read that map.
 */
final class PackedMaps<K, N, V> extends CachedState<K, N, V, PackedMap> {

  PackedMaps(Parts<K, N, V> parts, Caching caching) {
    super(parts, caching);
    rows.skipPrefixCache();
  }

  @Override
  PackedMap newEntry() {
    return new PackedMap(this, !rows.mayHavePrefix(missingRow()));
  }
}
