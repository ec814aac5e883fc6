package io.cairn.flink.adapter.state;

import io.cairn.api.bare.RowKey;
import java.io.IOException;
import java.util.Objects;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * The part that all kinds of state have in common if they are kept in an {@link ObjectCache}. They
 * behave like the states of Flink's heap backend, and store the same rows as the other states.
 *
 * @param <E> the type of the cache's entries
 */
abstract class CachedState<K, N, V, E extends ObjectCache.Entry> extends RowState<K, N, V> {

  static final byte[] NOTHING = {};

  final ObjectCache cache;
  final RowKey view = new RowKey();

  private final String name;
  private final int salt = System.identityHashCode(this);
  private final boolean hasImmutableNamespaces;
  private @Nullable E last;
  private long lastKey;
  private @Nullable N lastNamespace;
  private RowKey searched = view;
  private int searchedHash;
  private boolean isPinned;

  CachedState(Parts<K, N, V> parts, ObjectCache cache) {
    super(parts);
    this.cache = cache;
    this.name = parts.name();
    this.hasImmutableNamespaces = parts.namespaces().isImmutableType();
  }

  /** Returns whether all objects must stay in memory, because they cannot be read from rows. */
  final boolean isPinned() {
    return isPinned;
  }

  /**
   * Notes that the serializer cannot read an object that it has written. The state is then pinned,
   * as on Flink's heap backend. If a restore or the search for expired rows would have to read the
   * object, the task fails now instead.
   */
  final void cannotReadBack(Exception cause) {
    if (cache.isCheckpointed || hasTtl()) {
      throw unreadable(cause);
    }
    isPinned = true;
  }

  final FlinkRuntimeException unreadable(Exception cause) {
    return new FlinkRuntimeException(
        "the serializer of state '"
            + name
            + "' cannot read what it has written ("
            + cause
            + "); use a POJO, or register a serializer that can",
        cause);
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
        && hasImmutableNamespaces
        && Objects.equals(lastNamespace, namespace())) {
      return entry;
    }
    searched = row();
    searchedHash = ByteHash.of(searched.array(), searched.offset(), searched.length()) + salt;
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

  /** Returns the heap of the copy of a row's value that an entry keeps, or will keep. */
  final long copyBytes(byte @Nullable [] stored, long size) {
    return stored != null ? stored.length : size;
  }

  /** Lets go of an entry that leaves the cache, and of the buffers that it may have filled. */
  final void forget(ObjectCache.Entry entry) {
    last = last == entry ? null : last;
    releaseInput();
    releaseOutput();
  }

  /** Sets a row's value to the content of {@link #out}, past the cache of the table. */
  final void writeBackOutput(RowKey row) throws IOException {
    rows.putUncached(row, out.getSharedBuffer(), 0, out.length());
    written();
  }
}
