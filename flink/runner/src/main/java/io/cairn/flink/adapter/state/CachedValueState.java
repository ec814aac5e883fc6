package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import java.io.IOException;
import org.apache.flink.runtime.state.internal.InternalValueState;
import org.jspecify.annotations.Nullable;

/** Implements value state with the behaviour of Flink's heap backend. */
final class CachedValueState<K, N, V> extends CachedState<K, N, V, CachedValueState<K, N, V>.Value>
    implements InternalValueState<K, N, V> {
  private final boolean mayChangeUnseen;
  private final @Nullable V defaultValue;

  CachedValueState(Parts<K, N, V> parts, Caching caching, @Nullable V defaultValue) {
    super(parts, caching);
    rows.skipReadCache();
    this.mayChangeUnseen = isWatched && !serializer.isImmutableType();
    this.defaultValue = defaultValue;
  }

  final class Value extends ObjectCache.Entry {
    private @Nullable V object;

    private boolean mayBeStored = true;
    private boolean isChanged;
    private int size;

    /**
     * Whether the operator has stored the same object again, which it may have changed. SQL's ranks
     * do that for thousands of unchanged rows in each snapshot.
     */
    private boolean isStoredAgain;

    /** The row's value, if the object is likely to be compared with it. */
    private byte @Nullable [] stored;

    @Override
    void writeBack() throws IOException {
      boolean isCompared = mayChangeUnseen || isStoredAgain;
      if (object == null || !(isChanged || isCompared)) {
        return;
      }
      out.clear();
      serializer.serialize(object, out);
      if (isChanged || !isOutput(stored)) {
        stored = isCompared ? out.getCopyOfBuffer() : null;
        setSize(out.length());
        writeBackOutput(row(view));
        mayBeStored = true;
        isChanged = false;
      }
      isStoredAgain = false;
    }

    @Override
    void settle() {}

    private void setSize(int serializedBytes) {
      size = serializedBytes;
      cache.resize(this, heapBytes(1, size) + (stored == null || isWatched ? 0 : stored.length));
    }

    private void used(V current) {
      if (isSampleDue()) {
        setSize(measure(current, serializer));
      } else if (size == 0) {
        setSize(usualBytes());
      }
      cache.setPending(this, 1, size);
    }
  }

  @Override
  Value newEntry() {
    return new Value();
  }

  @Override
  public @Nullable V value() throws IOException {
    V value = read();
    return value != null || defaultValue == null ? value : serializer.copy(defaultValue);
  }

  @Override
  @Nullable V read() throws IOException {
    Value entry = cachedEntry();
    if (entry == null) {
      if (!rows.mayHave(missingRow())) {
        return null;
      }
      entry = addEntry();
      ByteRange stored = rows.get(entry.row(view));
      entry.mayBeStored = stored != null;
      if (stored != null) {
        entry.object = serializer.deserialize(input(stored));
        entry.stored = mayChangeUnseen ? stored.toByteArray() : null;
        entry.setSize(stored.length());
      }
    }
    if (mayChangeUnseen && entry.object != null) {
      entry.used(entry.object);
    }
    return entry.object;
  }

  @Override
  public void update(@Nullable V object) {
    write(object);
  }

  @Override
  void write(@Nullable V object) {
    if (object == null) {
      clear();
      return;
    }
    Value entry = entry();
    boolean isSame = entry.object == object;
    entry.isStoredAgain |= isSame;
    entry.isChanged |= !isSame;
    entry.object = object;
    entry.used(object);
  }

  @Override
  public void clear() {
    Value entry = cachedEntry();
    if (entry == null) {
      rows.delete(missingRow());
      return;
    }
    if (entry.mayBeStored) {
      rows.delete(entry.row(view));
    }
    entry.object = null;
    entry.stored = null;
    cache.remove(entry);
  }
}
