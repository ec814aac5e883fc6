package io.cairn.flink.adapter.state;

import io.cairn.api.bare.ByteRange;
import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.bytes.Spool;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.ListSerializer;
import org.apache.flink.core.memory.DataInputViewStreamWrapper;
import org.apache.flink.runtime.state.internal.InternalListState;
import org.jspecify.annotations.Nullable;

/**
 * Implements list state with the behaviour of Flink's heap backend. Adding to a list never reads
 * it. A list that has only grown is written by appending to its row.
 *
 * <p>The bytes of a long list pass through a file, so the heap never holds them beside its objects.
 */
final class CachedListState<K, N, E>
    extends CachedState<K, N, List<E>, CachedListState<K, N, E>.Elements>
    implements InternalListState<K, N, E> {

  /** The most elements that wait in memory for a list that nobody reads. */
  private static final int MAX_ADDED = 4_096;

  private final TypeSerializer<E> elements;
  private final Sizes ofElements;
  private final Sizes ofLists;

  CachedListState(Parts<K, N, List<E>> parts, ObjectCache cache) {
    super(parts, cache);
    rows.skipReadCache();
    this.elements = ((ListSerializer<E>) serializer).getElementSerializer();
    this.ofElements = new Sizes(this, elements::deserialize);
    this.ofLists = new Sizes(this, in -> RowListState.read(in, elements));
  }

  final class Elements extends ObjectCache.Entry {
    /** The whole list, or else the elements that must be appended to the row. */
    private List<E> list = new ArrayList<>();

    private boolean isWhole;

    /** Whether the operator has got the list since it was last written back. */
    private boolean isRead;

    /** The row's value as of the last read or write of the whole list, or null if it is unknown. */
    private byte @Nullable [] stored;

    /** Takes the place of {@link #stored} for a long list. */
    private @Nullable Fingerprint storedLong;

    /** How many elements have been serialized, from the first one on. */
    private int serialized;

    /** Serializes the first elements, which are all of them unless the list is long. */
    @Override
    void serialize() throws IOException {
      serialized = 0;
      serializeNext();
    }

    private void serializeNext() throws IOException {
      while (serialized < list.size() && out.length() < Rope.CHUNK_BYTES) {
        out.write(RowListState.DELIMITER);
        elements.serialize(list.get(serialized++), out);
      }
    }

    @Override
    long sizeOf(int writtenBytes) {
      return (long) writtenBytes * list.size() / Math.max(1, serialized);
    }

    @Override
    void writeBack() throws IOException {
      if (isPinned() && !isWhole) {
        load();
      }
      out.clear();
      serialize();
      if (!isWhole) {
        appendAdded();
      } else if (serialized < list.size()) {
        writeLong();
      } else {
        writeWhole();
      }
    }

    private void appendAdded() throws IOException {
      while (out.length() > 0) {
        appendOutput(row(view));
        out.clear();
        serializeNext();
      }
      if (!list.isEmpty()) {
        list = new ArrayList<>();
        setSize(0);
      }
    }

    private void writeLong() throws IOException {
      Spool spool = new Spool(cache.scratch);
      while (out.length() > 0) {
        spool.write(out.getSharedBuffer(), 0, out.length());
        out.clear();
        serializeNext();
      }
      Rope now = spool.toRope();
      Fingerprint before = storedLong;
      stored = null;
      storedLong = Fingerprint.of(now);
      ofLists.known(this, now.length());
      if (!storedLong.equals(before)) {
        boolean hasGrown =
            before != null
                && !hasTtl()
                && before.length() < now.length()
                && before.equals(Fingerprint.of(now.slice(0, before.length())));
        if (!hasGrown) {
          rows.delete(row(view));
        }
        now.slice(before != null && hasGrown ? before.length() : 0, now.length())
            .forEachChunk(chunk -> rows.append(row(view), chunk, 0, chunk.length));
        written();
      }
      now.deleteFiles();
    }

    private void writeWhole() throws IOException {
      byte[] before = stored;
      storedLong = null;
      ofLists.known(this, out.length());
      if (isOutput(before)) {
        return;
      }
      byte[] now = out.getCopyOfBuffer();
      stored = now;
      setSize(now.length);
      if (now.length == 0) {
        rows.delete(row(view));
      } else if (before != null
          && before.length > 0
          && !hasTtl()
          && Arrays.mismatch(before, now) == before.length) {
        rows.append(row(view), now, before.length, now.length - before.length);
      } else {
        writeBackOutput(row(view));
      }
    }

    @Override
    void settle() {
      isRead = false;
    }

    @Override
    void setSize(long serializedBytes) {
      size = Math.max(0, serializedBytes);
      long objects = Math.max(ofElements.heapBytes(list.size(), size), ofLists.heapBytes(1, size));
      cache.resize(this, objects + (storedLong == null ? copyBytes(stored, size) : 0));
      if (isPending()) {
        setPending();
      }
    }

    private void setPending() {
      cache.setPending(this, 1, isWhole ? 0 : size, isWhole ? size : 0);
    }

    private void load() throws IOException {
      ByteRange row = rows.get(row(view));
      int length = row == null ? 0 : row.length();
      List<E> added = list;
      if (row != null && length > Rope.CHUNK_BYTES) {
        list = readLong(spooled(row));
        list.addAll(added);
      } else {
        byte[] bytes = row == null ? NOTHING : row.toByteArray();
        stored = bytes;
        if (length > 0) {
          try {
            list = RowListState.read(input(bytes, 0, length), elements);
          } catch (IOException | RuntimeException e) {
            throw unreadable(e);
          }
          list.addAll(added);
        }
      }
      isWhole = true;
      ofLists.known(this, size + length);
    }

    /** Moves a row's value to a file, and empties the view that would keep it in the heap. */
    private Rope spooled(ByteRange row) throws IOException {
      Spool spool = new Spool(cache.scratch);
      spool.write(row.array(), row.offset(), row.length());
      var unused = row.set(NOTHING, 0, 0);
      return spool.toRope();
    }

    private List<E> readLong(Rope bytes) throws IOException {
      storedLong = Fingerprint.of(bytes);
      List<E> read = new ArrayList<>();
      try (var in = new DataInputViewStreamWrapper(bytes.open())) {
        while (in.read() >= 0) {
          read.add(elements.deserialize(in));
        }
      } catch (IOException | RuntimeException e) {
        throw unreadable(e);
      }
      bytes.deleteFiles();
      return read;
    }

    /** Keeps only the row of a long list that nobody reads. */
    private void unload() throws IOException {
      if (isCached() && !isRead) {
        ofLists.forget(this);
        cache.evict(this);
      }
    }
  }

  /** Stands for the bytes of a long list. */
  private record Fingerprint(long length, ByteBuffer digest) {
    static Fingerprint of(Rope bytes) throws IOException {
      return new Fingerprint(bytes.length(), ByteBuffer.wrap(bytes.digest()));
    }
  }

  /** An element that has been added. Its size is a part of that of its list. */
  private final class Added extends Sizes.Sized {
    private final Elements entry;
    private final E element;

    Added(Elements entry, E element) {
      this.entry = entry;
      this.element = element;
    }

    @Override
    void serialize() throws IOException {
      elements.serialize(element, out);
    }

    @Override
    void setSize(long serializedBytes) {
      entry.setSize(entry.size + serializedBytes - size);
      size = serializedBytes;
    }
  }

  @Override
  Elements newEntry() {
    return new Elements();
  }

  @Override
  public @Nullable Iterable<E> get() throws IOException {
    return getInternal();
  }

  /** Returns the list itself, so that a change to it counts. */
  @Override
  public @Nullable List<E> getInternal() throws IOException {
    Elements entry = entry();
    if (!entry.isWhole) {
      entry.load();
    }
    if (entry.list.isEmpty()) {
      return null;
    }
    entry.isRead = true;
    entry.setPending();
    ofLists.used(entry);
    return entry.list;
  }

  @Override
  public void add(E element) {
    Objects.requireNonNull(element, "a list state cannot hold null");
    Elements entry = entry();
    entry.list.add(element);
    entry.setPending();
    ofElements.used(new Added(entry, element));
    if (entry.list.size() > MAX_ADDED && !entry.isRead && !isPinned()) {
      cache.afterCall(entry, entry::unload);
    }
  }

  @Override
  public void addAll(List<E> added) {
    for (E element :
        new ArrayList<>(Objects.requireNonNull(added, "the list for a list state is null"))) {
      add(element);
    }
  }

  @Override
  public void update(List<E> list) {
    updateInternal(
        new ArrayList<>(Objects.requireNonNull(list, "the list for a list state is null")));
  }

  @Override
  public void updateInternal(List<E> list) {
    if (list.isEmpty()) {
      clear();
      return;
    }
    for (E element : list) {
      Objects.requireNonNull(element, "a list state cannot hold null");
    }
    Elements entry = entry();
    entry.list = list instanceof RandomAccess ? list : new ArrayList<>(list);
    entry.isWhole = true;
    entry.setPending();
    entry.setSize(entry.size); // The number of elements counts too.
    ofLists.used(entry);
  }

  @Override
  public void clear() {
    Elements entry = entry();
    if (entry.stored == null || entry.stored.length > 0) {
      rows.delete(entry.row(view));
    }
    ofLists.forget(entry);
    cache.remove(entry);
  }

  @Override
  public void mergeNamespaces(N target, @Nullable Collection<N> sources) throws IOException {
    N current = namespace();
    for (N source : sources == null ? List.<N>of() : sources) {
      setCurrentNamespace(source);
      List<E> moved = getInternal();
      clear();
      if (moved != null) {
        setCurrentNamespace(target);
        addAll(moved);
      }
    }
    setCurrentNamespace(current);
  }
}
