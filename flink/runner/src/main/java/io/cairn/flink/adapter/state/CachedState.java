package io.cairn.flink.adapter.state;

import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.util.Objects;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * The part that all kinds of state have in common if they are kept in an {@link ObjectCache}. They
 * behave like the states of Flink's heap backend, and store the same rows as the other states.
 *
 * @param <E> the type of the cache's entries
 */
abstract class CachedState<K, N, V, E extends ObjectCache.Entry> extends RowState<K, N, V> {

  /** One in this many objects is serialized only to learn its size. */
  static final int SAMPLE_EVERY = 64;

  final ObjectCache cache;
  final RowKey view = new RowKey();

  /**
   * Whether the operator may change an object from this state without saying so. Each object that
   * it has seen must then be compared with its stored bytes.
   */
  final boolean isWatched;

  private final int salt = System.identityHashCode(this);
  private final boolean hasImmutableNamespaces;
  private @Nullable E last;
  private long lastKey;
  private @Nullable N lastNamespace;
  private RowKey searched = view;
  private int searchedHash;
  private int untilSample;
  private int samples;
  private int usualBytes;

  /**
   * How a state is cached.
   *
   * @param announcesChanges whether the operator is known to store each object that it changes
   */
  record Caching(ObjectCache cache, boolean announcesChanges) {}

  CachedState(Parts<K, N, V> parts, Caching caching) {
    super(parts);
    this.cache = caching.cache();

    this.isWatched = !caching.announcesChanges();
    this.hasImmutableNamespaces = parts.namespaces().isImmutableType();
  }

  /** Returns an entry that knows nothing about its rows yet. */
  abstract E newEntry();

  /** Returns the entry of the current key and namespace, and creates it if necessary. */
  final E entry() {
    E entry = cachedEntry();
    return entry == null ? addEntry() : entry;
  }

  /** Returns the entry of the current key and namespace, or null if the cache has none. */
  @SuppressWarnings("unchecked") // The cache returns only what this state has added.
  final @Nullable E cachedEntry() {
    E entry = last;
    if (entry != null
        && lastKey == keys.changes()
        && entry.isCached()
        && hasImmutableNamespaces
        && Objects.equals(lastNamespace, namespace())) {
      return entry;
    }
    searched = uncheckedRow();
    searchedHash = ObjectCache.hash(searched, salt);
    entry = (E) cache.find(this, searched, searchedHash);
    return entry == null ? null : remember(entry);
  }

  /** Returns the key for which {@link #cachedEntry} has just returned null. */
  final RowKey missingRow() {
    return searched;
  }

  /** Adds the entry for which {@link #cachedEntry} has just returned null. */
  final E addEntry() {
    E entry = newEntry();
    cache.add(this, searched, searchedHash, entry);
    return remember(entry);
  }

  private E remember(E entry) {
    last = entry;
    lastKey = keys.changes();
    lastNamespace = namespace();
    return entry;
  }

  /** Sets a row's value to the content of {@link #out}, past the cache of the table. */
  final void writeBackOutput(RowKey row) throws IOException {
    rows.putUncached(row, out.getSharedBuffer(), 0, out.length());
    written();
  }

  /** Returns whether the next object should be {@linkplain #measure measured}. */
  final boolean isSampleDue() {
    return --untilSample < 0;
  }

  /** Returns the serialized size of an object, and lets it count for {@link #usualBytes}. */
  final <T> int measure(T object, TypeSerializer<T> objects) {
    untilSample = Math.min(SAMPLE_EVERY, samples / 2);
    samples = Math.min(2 * SAMPLE_EVERY, samples + 1);
    out.clear();
    try {
      objects.serialize(object, out);
    } catch (IOException e) {
      throw new FlinkRuntimeException("cannot serialize a value of a state", e);
    }
    usualBytes += (out.length() - usualBytes) / Math.min(samples, 4);
    return out.length();
  }

  /** Returns the serialized size of an object, or that of recent ones. */
  final <T> int estimate(T object, TypeSerializer<T> objects) {
    return isSampleDue() ? measure(object, objects) : usualBytes;
  }

  final int usualBytes() {
    return usualBytes;
  }

  /** Returns the estimated heap of objects, with the copy of their bytes that may be kept. */
  final long heapBytes(int objects, long serializedBytes) {
    return (long) objects * ObjectCache.OVERHEAD_BYTES / 2
        + serializedBytes * (ObjectCache.INFLATION + (isWatched ? 1 : 0));
  }
}
