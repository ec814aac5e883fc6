package io.cairn.flink.adapter.state;

import io.cairn.api.bare.RowCursor;
import io.cairn.api.bare.RowKey;
import io.cairn.api.bare.Rows;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.runtime.state.InternalPriorityQueue;
import org.apache.flink.runtime.state.heap.AbstractHeapPriorityQueueElement;
import org.apache.flink.util.CloseableIterator;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * The elements of a priority queue in one key group, usually timers. They are stored in a sorted
 * key-value table. Each element is one entry (a row), whose key is the serialized element. Flink
 * serializes the elements so that their bytes sort by priority.
 *
 * <p>The first elements of the queue are cached in memory. The <i>bound</i> is the key at which
 * this cache ends: all smaller elements are cached. The table is read only when the cache is empty,
 * and the read begins at the bound. So no read passes the tombstones of timers that have fired. A
 * new element below the bound is written at the next {@link #flush}, or when many newer ones wait,
 * if it still exists then.
 */
final class KeyGroupQueue<T> extends AbstractHeapPriorityQueueElement
    implements InternalPriorityQueue<T> {
  private static final int BATCH_ROWS = 1_024;
  private static final byte[] NOTHING = {};

  private final Shared<T> shared;
  private final int storedGroup;

  /** The elements below the bound. Each is mapped to itself. */
  private final Map<Element, Element> loaded = new HashMap<>();

  /**
   * The loaded elements, ordered by priority. A removed element may stay in this heap until it
   * reaches the top. The top itself is never a removed element.
   */
  private final PriorityQueue<Element> heap = new PriorityQueue<>(1);

  /** The smallest serialized element that may be only in the table, or null if there is none. */
  private byte @Nullable [] bound = NOTHING;

  /** The loaded elements that the table lacks, the oldest first. Some have been removed since. */
  private final ArrayDeque<Element> unwritten = new ArrayDeque<>(1);

  /** The deserialized top of the heap, or null if it has not been needed yet. */
  private @Nullable T head;

  /** What the key groups of one queue have in common. */
  static final class Shared<T> {
    private final Rows rows;
    private final TypeSerializer<T> serializer;
    private final int leastCapacity;
    private int capacity;
    private int mostUnwritten;
    private final DataInputDeserializer in = new DataInputDeserializer();
    private final DataOutputSerializer out = new DataOutputSerializer(RowState.USUAL_BYTES);
    private final RowKey row = new RowKey();
    private final Element wanted = new Element();

    /**
     * Creates an instance.
     *
     * @param capacity how many elements each key group may always keep in memory, at least 2
     */
    Shared(Rows rows, TypeSerializer<T> serializer, int capacity) {
      this.rows = rows;
      this.serializer = serializer;
      this.leastCapacity = capacity;
      this.capacity = capacity;
      this.mostUnwritten = capacity;
    }

    /** Serializes an element into a buffer that is valid until the next call. */
    private Element serialize(T element) {
      out.clear();
      try {
        serializer.serialize(element, out);
      } catch (IOException e) {
        throw new FlinkRuntimeException("cannot serialize a timer", e);
      }
      return wanted.set(out.getSharedBuffer(), out.length());
    }

    private T deserialize(byte[] bytes, int offset, int length) {
      in.setBuffer(bytes, offset, length);
      try {
        return serializer.deserialize(in);
      } catch (IOException e) {
        throw new FlinkRuntimeException("cannot deserialize a timer", e);
      }
    }
  }

  /** A serialized element. */
  private static final class Element implements Comparable<Element> {

    private byte[] bytes = NOTHING;
    private int length;
    private int hash;
    private boolean isWritten;
    private boolean isRemoved;

    Element set(byte[] array, int used) {
      bytes = array;
      length = used;
      hash = ByteHash.of(array, 0, used);
      return this;
    }

    Element copy() {
      Element copy = new Element();
      copy.bytes = Arrays.copyOf(bytes, length);
      copy.length = length;
      copy.hash = hash;
      return copy;
    }

    boolean isBelow(byte @Nullable [] other) {
      return other == null || Arrays.compareUnsigned(bytes, 0, length, other, 0, other.length) < 0;
    }

    @Override
    public int compareTo(Element other) {
      return Arrays.compareUnsigned(bytes, 0, length, other.bytes, 0, other.length);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Element element
          && Arrays.equals(bytes, 0, length, element.bytes, 0, element.length);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  KeyGroupQueue(Shared<T> shared, int storedGroup) {
    this.shared = shared;
    this.storedGroup = storedGroup;
    load();
  }

  @Override
  public @Nullable T peek() {
    if (head == null && !heap.isEmpty()) {
      Element top = heap.element();
      head = shared.deserialize(top.bytes, 0, top.length);
    }
    return head;
  }

  @Override
  public @Nullable T poll() {
    T first = peek();
    if (first != null) {
      var unused = removeLoaded(heap.element());
    }
    return first;
  }

  /** Adds an element unless it exists, and returns whether the head has changed. */
  @Override
  public boolean add(T element) {
    Element wanted = shared.serialize(element);
    if (!wanted.isBelow(bound)) {
      write(wanted);
      return false;
    }
    if (loaded.containsKey(wanted)) {
      return false;
    }
    Element added = wanted.copy();
    boolean isFirst = heap.isEmpty() || added.compareTo(heap.element()) < 0;
    loaded.put(added, added);
    heap.add(added);
    unwritten.add(added);
    if (unwritten.size() > shared.mostUnwritten) { // A snapshot must not have to write too many.
      writeLoaded(unwritten.remove());
    }
    if (loaded.size() > shared.capacity) {
      unloadHalf();
    }
    if (isFirst) {
      head = null;
    }
    return isFirst;
  }

  @Override
  public void addAll(@Nullable Collection<? extends T> elements) {
    if (elements != null) {
      elements.forEach(this::add);
    }
  }

  /** Removes an element if it exists, and returns whether the head has changed. */
  @Override
  public boolean remove(T element) {
    Element wanted = shared.serialize(element);
    if (!wanted.isBelow(bound)) {
      shared.rows.delete(rowOf(wanted.bytes, wanted.length));
      return false;
    }
    Element found = loaded.get(wanted);
    return found != null && removeLoaded(found);
  }

  private boolean removeLoaded(Element element) {
    loaded.remove(element);
    element.isRemoved = true;
    if (element.isWritten) {
      shared.rows.delete(rowOf(element.bytes, element.length));
    }
    if (unwritten.size() > 2 * loaded.size()) {
      unwritten.removeIf(each -> each.isRemoved || each.isWritten);
    }
    if (!heap.element().isRemoved) {
      if (heap.size() > 2 * loaded.size()) {
        heap.removeIf(each -> each.isRemoved);
      }
      return false;
    }
    head = null;
    while (!heap.isEmpty() && heap.element().isRemoved) {
      heap.remove();
    }
    if (heap.isEmpty()) {
      load();
    }
    return true;
  }

  @Override
  public boolean isEmpty() {
    return heap.isEmpty();
  }

  /** Counts the elements. To do so, it reads all elements that are only in the table. */
  @Override
  public int size() {
    int size = loaded.size();
    if (bound != null) {
      for (RowCursor cursor = cursor(bound, BATCH_ROWS); cursor.next(); ) {
        size++;
      }
    }
    return size;
  }

  @Override
  public CloseableIterator<T> iterator() {
    if (heap.isEmpty()) {
      return CloseableIterator.empty();
    }
    flush();
    RowCursor cursor = cursor(heap.element().bytes, BATCH_ROWS);
    Supplier<@Nullable T> next =
        () ->
            cursor.next()
                ? shared.deserialize(
                    cursor.key().array(), cursor.key().offset(), cursor.key().length())
                : null;
    return CloseableIterator.adapterForIterator(
        Stream.generate(next).takeWhile(Objects::nonNull).iterator());
  }

  /** Writes the elements that are only in memory. */
  void flush() {
    unwritten.forEach(this::writeLoaded);
    unwritten.clear();
  }

  /** Returns the number of elements in memory. */
  int loadedCount() {
    return loaded.size();
  }

  /**
   * Sets the limits for each key group of this queue.
   *
   * @param capacity how many elements may be in memory, if that is more than the least capacity
   * @param mostUnwritten how many of them the table may lack
   */
  void allow(int capacity, int mostUnwritten) {
    shared.mostUnwritten = mostUnwritten;
    while (unwritten.size() > mostUnwritten) {
      writeLoaded(unwritten.remove());
    }
    shared.capacity = Math.max(shared.leastCapacity, capacity);
    while (loaded.size() > shared.capacity) {
      unloadHalf();
    }
  }

  /** Fills the empty cache from the table, but only by half, to leave room for new elements. */
  private void load() {
    if (bound == null) {
      return;
    }
    int count = shared.leastCapacity / 2;
    RowCursor cursor = cursor(bound, count + 1);
    bound = null;
    while (bound == null && cursor.next()) {
      byte[] bytes = cursor.key().copy().array();
      if (loaded.size() == count) {
        bound = bytes;
      } else {
        Element element = new Element().set(bytes, bytes.length);
        element.isWritten = true;
        loaded.put(element, element);
        heap.add(element);
      }
    }
  }

  /** Lowers the bound, so that only the first half of the loaded elements stays in memory. */
  private void unloadHalf() {
    List<Element> sorted = new ArrayList<>(loaded.keySet());
    Collections.sort(sorted);
    int kept = sorted.size() / 2;
    for (Element element : sorted.subList(kept, sorted.size())) {
      writeLoaded(element);
      loaded.remove(element);
    }
    bound = sorted.get(kept).bytes;
    heap.clear();
    heap.addAll(sorted.subList(0, kept));
  }

  private void writeLoaded(Element element) {
    if (!element.isWritten && !element.isRemoved) {
      write(element);
      element.isWritten = true;
    }
  }

  private void write(Element element) {
    shared.rows.put(rowOf(element.bytes, element.length), NOTHING, 0, 0);
  }

  private RowCursor cursor(byte[] from, int batchRows) {
    return shared.rows.cursor(rowOf(from, from.length), storedGroup, batchRows);
  }

  private RowKey rowOf(byte[] bytes, int length) {
    return shared.row.set(storedGroup, bytes, 0, 0, length);
  }
}
