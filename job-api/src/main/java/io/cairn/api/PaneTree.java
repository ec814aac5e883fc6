package io.cairn.api;

import static io.cairn.api.PaneNode.SLOTS;
import static io.cairn.api.PaneNode.SLOT_BITS;

import io.cairn.api.PaneNode.Address;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the panes of a key in a segment tree, for sliding windows that have many panes. A
 * <em>pane</em> is a slice of time with the accumulator of its records. Each {@link PaneNode node}
 * of the tree has four slots, and is one entry of the keyed state. Adding a record usually changes
 * just one small node. Computing a window's result takes O(log n) merges, which are done in the
 * order of time. The aggregate does not need an operation that subtracts a pane.
 *
 * <p>A pane's <em>number</em> is its start divided by its length. Its <em>position</em> is that
 * number with the sign bit flipped, so that times before and after 1970 have a common root. The
 * lowest two bits of a position select the slot in a leaf, and the other bits are the index of that
 * leaf. In the same way, the index of any node serves as a position one level up, where it selects
 * the node's parent and the slot in that parent. Only nodes with panes below them are stored. They
 * are read one by one, because a scan of the state would flush the state's write buffer.
 *
 * <p>The <em>summary</em> of a node is the merged accumulator of all panes below it. It is computed
 * when a window first contains the whole node, and is then kept in the node's parent. A record that
 * changes a summarized node invalidates the summaries above that node. Nodes ahead of the watermark
 * usually have no summaries yet. So a record that is ahead of the watermark changes only its leaf,
 * even if it arrives out of order.
 *
 * <p>The tree's header is stored in the first slot of a special node at level -1. It holds the
 * length of a pane (8 bytes), the number of the earliest pane (8 bytes) and the level of the root
 * (1 byte).
 */
final class PaneTree<T, A> implements Panes<T, A> {
  private static final Address HEADER = new Address(-1, 0);
  private static final int HEADER_BYTES = 2 * Long.BYTES + 1;

  private final PaneRules<T, A> rules;
  private final Storage storage;
  private final MapState<Address, PaneNode> nodes;
  private long paneMillis;
  private long firstPane;
  private int rootLevel;
  private boolean empty = true;
  private boolean headerChanged;

  /**
   * The objects that a task uses for the trees of all its keys.
   *
   * @param marker the state entry that tells that a key has a tree; it is cleared when the key's
   *     last pane is removed
   * @param buffer a reusable buffer for serializing accumulators
   */
  record Storage(MapState<Address, PaneNode> nodes, ValueState<?> marker, ByteWriter buffer) {}

  private PaneTree(PaneRules<T, A> rules, Storage storage) {
    this.rules = rules;
    this.storage = storage;
    this.nodes = storage.nodes();
    this.paneMillis = rules.windows().paneMillis();
  }

  /** Returns the tree of the current key, which is empty if the key has none. */
  static <T, A> PaneTree<T, A> load(PaneRules<T, A> rules, Storage storage) {
    PaneTree<T, A> tree = new PaneTree<>(rules, storage);
    PaneNode header = storage.nodes().get(HEADER);
    if (header == null) {
      // Makes save() clear the marker, which is left over if a user dropped the tree with
      // --drop-state.
      tree.headerChanged = true;
    } else {
      ByteBuffer fields = ByteBuffer.wrap(Objects.requireNonNull(header.value(0)));
      tree.paneMillis = fields.getLong();
      tree.firstPane = fields.getLong();
      tree.rootLevel = fields.get();
      tree.empty = false;
    }
    return tree;
  }

  /** Stores the given panes as a new tree of the current key. */
  static <T, A> PaneTree<T, A> of(PaneRules<T, A> rules, Storage storage, List<Pane<A>> panes) {
    PaneTree<T, A> tree = new PaneTree<>(rules, storage);
    for (Pane<A> pane : panes) {
      long number = tree.numberOf(pane.start());
      tree.put(number, tree.node(0, parentOf(positionOf(number))), pane.value());
    }
    tree.save();
    return tree;
  }

  /** Returns the length of the stored panes, which an earlier version of the job may have set. */
  long paneMillis() {
    return paneMillis;
  }

  @Override
  public boolean isEmpty() {
    return empty;
  }

  @Override
  public PaneBounds boundsFor(long timestamp) {
    return rules.windows().paneOf(timestamp);
  }

  @Override
  public boolean add(PaneBounds pane, T record, long now) {
    long number = numberOf(pane.start());
    PaneNode leaf = node(0, parentOf(positionOf(number)));
    byte[] stored = leaf.value(slotOf(positionOf(number)));
    boolean dueFirst =
        stored == null && rules.nextDue(pane.start(), pane.end(), now) < nextDue(now);
    A accumulator = stored == null ? rules.aggregate().begin() : deserialize(stored);
    put(number, leaf, rules.aggregate().add(accumulator, record));
    return dueFirst;
  }

  private void put(long number, PaneNode leaf, A accumulator) {
    if (empty) {
      empty = false;
      rootLevel = 0;
      setFirstPane(number);
    }
    while (number < firstUnderRoot() || number > lastUnderRoot()) {
      addRoot();
    }
    if (number < firstPane) {
      setFirstPane(number);
    }
    boolean isNew = leaf.isEmpty();
    leaf.use(slotOf(positionOf(number)), serialize(accumulator));
    storeChanged(0, parentOf(positionOf(number)), leaf, isNew);
  }

  private void setFirstPane(long number) {
    firstPane = number;
    headerChanged = true;
  }

  /** Puts a new root above the present one. */
  private void addRoot() {
    long oldRoot = positionOf(firstPane) >>> (SLOT_BITS * (rootLevel + 1));
    PaneNode root = new PaneNode();
    root.use(slotOf(oldRoot), null);
    rootLevel++;
    headerChanged = true;
    nodes.put(new Address(rootLevel, parentOf(oldRoot)), root);
  }

  /** Stores or removes a node whose panes have changed, and updates its ancestors if needed. */
  private void storeChanged(int level, long index, PaneNode node, boolean isNew) {
    boolean parentChanges = isNew || node.isEmpty() || node.isSummarized();
    node.setSummarized(false);
    if (node.isEmpty()) {
      nodes.remove(new Address(level, index));
    } else {
      nodes.put(new Address(level, index), node);
    }
    if (parentChanges && level < rootLevel) {
      PaneNode parent = node(level + 1, parentOf(index));
      boolean parentIsNew = parent.isEmpty();
      if (node.isEmpty()) {
        parent.free(slotOf(index));
      } else {
        parent.use(slotOf(index), null);
      }
      storeChanged(level + 1, parentOf(index), parent, parentIsNew);
    }
  }

  @Override
  public long nextEnd(long after) {
    if (empty) {
      return Long.MAX_VALUE;
    }
    long firstStart = firstPane * paneMillis;
    OptionalLong pane =
        firstPaneFrom(
            after < firstStart ? firstPane : numberOf(rules.windows().firstOpenStart(after)));
    if (pane.isEmpty()) {
      return Long.MAX_VALUE;
    }
    long start = pane.getAsLong() * paneMillis;
    return rules.windows().nextEnd(start, start + paneMillis, after);
  }

  @Override
  public @Nullable PaneBounds firstEndingAfter(long time) {
    OptionalLong pane = empty ? OptionalLong.empty() : firstPaneFrom(numberOf(time));
    return pane.isEmpty()
        ? null
        : new PaneBounds(pane.getAsLong() * paneMillis, (pane.getAsLong() + 1) * paneMillis);
  }

  @Override
  public long nextDue(long after) {
    return empty ? Long.MAX_VALUE : Math.min(nextEnd(after), firstPaneOverAt());
  }

  private long firstPaneOverAt() {
    return rules.overAt(firstPane * paneMillis, (firstPane + 1) * paneMillis);
  }

  /** Returns the first stored pane whose number is at least the given one. */
  private OptionalLong firstPaneFrom(long number) {
    if (number <= firstPane) {
      return OptionalLong.of(firstPane);
    }
    return number > lastUnderRoot() ? OptionalLong.empty() : search(number);
  }

  /** Climbs from a pane's leaf to the first node with a later child, and descends from there. */
  private OptionalLong search(long number) {
    int level = 0;
    long index = parentOf(positionOf(number));
    int slot = node(level, index).firstUsedFrom(slotOf(positionOf(number)));
    while (slot < 0) {
      if (level == rootLevel) {
        return OptionalLong.empty();
      }
      level++;
      slot = node(level, parentOf(index)).firstUsedFrom(slotOf(index) + 1);
      index = parentOf(index);
    }
    while (level > 0) {
      level--;
      index = childOf(index, slot);
      slot = node(level, index).firstUsedFrom(0);
    }
    return OptionalLong.of(childOf(index, slot) ^ Long.MIN_VALUE);
  }

  @Override
  public Pane<A> window(long end) {
    long start = end - rules.windows().sizeMillis();
    long from = positionOf(Math.max(numberOf(start), firstPane));
    long to = positionOf(Math.min(numberOf(end) - 1, lastUnderRoot()));
    return new Pane<>(start, end, Objects.requireNonNull(mergeRange(null, 0, from, to)));
  }

  /**
   * Merges a range of slots into an accumulator. The range lies on one level, and includes the
   * positions at both of its ends. If all slots of a node are in the range, the node's summary is
   * taken from the level above instead.
   *
   * @param before the merge of all earlier panes, or null if there are none
   */
  private @Nullable A mergeRange(@Nullable A before, int level, long from, long to) {
    long first = parentOf(from);
    long last = parentOf(to);
    if (first == last) {
      return mergeSlots(before, level, first, slotOf(from), slotOf(to));
    }
    A merged = before;
    if (slotOf(from) > 0) {
      merged = mergeSlots(merged, level, first, slotOf(from), SLOTS - 1);
      first++;
    }
    boolean lastIsWhole = slotOf(to) == SLOTS - 1;
    long lastWhole = lastIsWhole ? last : last - 1;
    if (first <= lastWhole) {
      merged = mergeRange(merged, level + 1, first, lastWhole);
    }
    return lastIsWhole ? merged : mergeSlots(merged, level, last, 0, slotOf(to));
  }

  /** Merges some slots of one node into an accumulator, and stores the summaries it computes. */
  private @Nullable A mergeSlots(@Nullable A before, int level, long index, int from, int to) {
    PaneNode node = node(level, index);
    if (addSummaries(level, index, node, from, to)) {
      nodes.put(new Address(level, index), node);
    }
    return mergeValues(before, node, from, to);
  }

  /** Computes the missing summaries in some slots of a node. Returns whether any was missing. */
  private boolean addSummaries(int level, long index, PaneNode node, int from, int to) {
    boolean added = false;
    for (int slot = from; slot <= to; slot++) {
      if (node.isUsed(slot) && node.value(slot) == null) {
        long childIndex = childOf(index, slot);
        PaneNode child = node(level - 1, childIndex);
        var unused = addSummaries(level - 1, childIndex, child, 0, SLOTS - 1);
        child.setSummarized(true);
        nodes.put(new Address(level - 1, childIndex), child);
        node.use(slot, serialize(Objects.requireNonNull(mergeValues(null, child, 0, SLOTS - 1))));
        added = true;
      }
    }
    return added;
  }

  private @Nullable A mergeValues(@Nullable A before, PaneNode node, int from, int to) {
    A merged = before;
    for (int slot = from; slot <= to; slot++) {
      byte[] stored = node.value(slot);
      if (stored != null) {
        A value = deserialize(stored);
        merged = merged == null ? value : rules.aggregate().merge(merged, value);
      }
    }
    return merged;
  }

  @Override
  public void removeExpired(long time) {
    while (!empty && firstPaneOverAt() <= time) {
      removeFirstPane();
    }
  }

  private void removeFirstPane() {
    long position = positionOf(firstPane);
    PaneNode leaf = node(0, parentOf(position));
    leaf.free(slotOf(position));
    storeChanged(0, parentOf(position), leaf, false);
    OptionalLong next = search(firstPane);
    empty = next.isEmpty();
    setFirstPane(next.orElse(0));
  }

  /** Removes the whole tree from the state, and returns its panes in the order of time. */
  List<Pane<A>> removeAll() {
    List<Pane<A>> panes = new ArrayList<>();
    while (!empty) {
      long position = positionOf(firstPane);
      byte[] stored = Objects.requireNonNull(node(0, parentOf(position)).value(slotOf(position)));
      long start = firstPane * paneMillis;
      panes.add(new Pane<>(start, start + paneMillis, deserialize(stored)));
      removeFirstPane();
    }
    save();
    return panes;
  }

  @Override
  public void save() {
    if (headerChanged && empty) {
      nodes.remove(HEADER);
      storage.marker().clear();
    } else if (headerChanged) {
      ByteBuffer fields = ByteBuffer.allocate(HEADER_BYTES);
      fields.putLong(paneMillis).putLong(firstPane).put((byte) rootLevel);
      PaneNode header = new PaneNode();
      header.use(0, fields.array());
      nodes.put(HEADER, header);
    }
    headerChanged = false;
  }

  /** Returns a stored node, or a new empty one. */
  private PaneNode node(int level, long index) {
    PaneNode stored = nodes.get(new Address(level, index));
    return stored == null ? new PaneNode() : stored;
  }

  /** Returns the number of the first pane that has a place under the root. */
  private long firstUnderRoot() {
    return (positionOf(firstPane) & ~bitsUnderRoot()) ^ Long.MIN_VALUE;
  }

  /** Returns the number of the last pane that has a place under the root. */
  private long lastUnderRoot() {
    return (positionOf(firstPane) | bitsUnderRoot()) ^ Long.MIN_VALUE;
  }

  /** Returns a mask of the bits in which the positions of the panes under the root may differ. */
  private long bitsUnderRoot() {
    return -1L >>> (Long.SIZE - SLOT_BITS * (rootLevel + 1));
  }

  private long numberOf(long time) {
    return Math.floorDiv(time, paneMillis);
  }

  private static long positionOf(long number) {
    return number ^ Long.MIN_VALUE;
  }

  private static long parentOf(long position) {
    return position >>> SLOT_BITS;
  }

  private static int slotOf(long position) {
    return (int) (position & (SLOTS - 1));
  }

  private static long childOf(long index, int slot) {
    return index << SLOT_BITS | slot;
  }

  private byte[] serialize(A accumulator) {
    ByteWriter out = storage.buffer();
    out.clear();
    try {
      rules.accumulators().write(accumulator, out);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a " + rules.accumulators().schema(), e);
    }
    return out.copy();
  }

  private A deserialize(byte[] bytes) {
    try {
      return rules.accumulators().read(new ByteReader(bytes, 0, bytes.length));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read a " + rules.accumulators().schema(), e);
    }
  }
}
