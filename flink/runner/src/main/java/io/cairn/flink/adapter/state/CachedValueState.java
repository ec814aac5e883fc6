package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import java.io.IOException;
import org.apache.flink.runtime.state.internal.InternalValueState;
import org.jspecify.annotations.Nullable;

/** Implements value state with the behaviour of Flink's heap backend. */
final class CachedValueState<K, N, V> extends CachedState<K, N, V, CachedValueState<K, N, V>.Value>
    implements InternalValueState<K, N, V> {
  private final Sizes sizes = new Sizes(this, serializer::deserialize);
  private final boolean mayChangeUnseen;
  private final @Nullable V defaultValue;

  CachedValueState(Parts<K, N, V> parts, ObjectCache cache, @Nullable V defaultValue) {
    super(parts, cache);
    rows.skipReadCache();
    this.mayChangeUnseen = !serializer.isImmutableType();
    this.defaultValue = defaultValue;
  }

  final class Value extends ObjectCache.Entry {
    private @Nullable V object;

    private boolean mayBeStored = true;
    private boolean isChanged;

    /** The row's value, if the object is likely to be compared with it. */
    private byte @Nullable [] stored;

    @Override
    void writeBack() throws IOException {
      if (object == null || !(isChanged || mayChangeUnseen)) {
        return;
      }
      out.clear();
      serialize();
      if (isChanged || !isOutput(stored)) {
        stored = mayChangeUnseen ? out.getCopyOfBuffer() : null;
        writeBackOutput(row(view));
        mayBeStored = true;
        isChanged = false;
      }
      sizes.known(this, out.length());
    }

    @Override
    void serialize() throws IOException {
      serializer.serialize(object, out);
    }

    @Override
    void setSize(long serializedBytes) {
      size = serializedBytes;
      cache.resize(this, sizes.heapBytes(1, size) + copyBytes(stored, size));
      if (isPending()) {
        cache.setPending(this, 1, 0, size);
      }
    }

    private void used() {
      cache.setPending(this, 1, 0, size);
      sizes.used(this);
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
        try {
          entry.object = serializer.deserialize(input(stored));
        } catch (IOException | RuntimeException e) {
          throw unreadable(e);
        }
        entry.stored = mayChangeUnseen ? stored.toByteArray() : null;
        sizes.known(entry, stored.length());
      }
    }
    if (mayChangeUnseen && entry.object != null) {
      entry.used();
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
    // SQL's ranks store unchanged objects again. The comparison of their bytes saves the write.
    entry.isChanged |= entry.object != object || !mayChangeUnseen;
    entry.object = object;
    entry.used();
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
    sizes.forget(entry);
    cache.remove(entry);
  }
}
