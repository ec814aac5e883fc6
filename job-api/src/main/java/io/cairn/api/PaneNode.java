package io.cairn.api;

import io.cairn.encoding.bytes.DeclaredBytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One node of a {@link PaneTree}, the tree that holds a key's panes. A <em>pane</em> is a slice of
 * time with the accumulator of its records, and a sliding window consists of many panes.
 *
 * <p>A node has {@value #SLOTS} slots. In a leaf, a used slot holds the accumulator of a pane. In
 * an inner node, a used slot stands for a child. Such a slot may hold the child's <em>summary</em>,
 * which is the merged accumulator of all panes below that child.
 *
 * <p>Accumulators stay serialized in the node. So only those that are needed are deserialized, and
 * each caller gets a copy that it may change.
 *
 * <p>Each node is stored as one entry of the keyed state. The entry begins with one byte, whose
 * bits 0 to 3 mark the used slots and whose bit 4 is {@link #isSummarized}. Each used slot follows
 * as a length byte and the value. A length byte of 0 means that the slot has no value. A length
 * byte from 1 to 254 is the length of the value plus one. A length byte of 255 means that the
 * length follows in four bytes.
 */
final class PaneNode {
  static final int SLOT_BITS = 2;

  /**
   * The number of slots is a trade-off. With more slots, computing a window's result would read
   * fewer nodes, but adding a record would write more bytes.
   */
  static final int SLOTS = 1 << SLOT_BITS;

  private static final int SUMMARIZED = 1 << SLOTS;
  private static final int LONG_VALUE = 255;

  private final byte[] @Nullable [] values = new byte[SLOTS][];
  private int used;
  private boolean summarized;

  /**
   * The map key of a node, stored as the level in one byte and the index in eight.
   *
   * @param level 0 for a leaf, 1 for the parent of a leaf, and so on
   * @param index the position of the node among all possible nodes of its level, in time order
   */
  record Address(int level, long index) {
    static final Serializer<Address> SERIALIZER =
        Serializers.of(
            "pane-node-address",
            (address, out) -> {
              out.writeByte(address.level());
              out.writeLong(address.index());
            },
            in -> new Address(in.readByte(), in.readLong()));
  }

  /** Returns the serializer of nodes. Its schema includes the schema of the accumulators. */
  static Serializer<PaneNode> serializer(Serializer<?> accumulators) {
    return Serializers.described(
        DescribedSerializer.container("pane-node", List.of(accumulators)),
        PaneNode::write,
        PaneNode::read);
  }

  boolean isEmpty() {
    return used == 0;
  }

  boolean isUsed(int slot) {
    return (used & 1 << slot) != 0;
  }

  /** Returns the first used slot from the given one on, or -1 if there is none. */
  int firstUsedFrom(int slot) {
    int rest = used >>> slot << slot;
    return rest == 0 ? -1 : Integer.numberOfTrailingZeros(rest);
  }

  /** Returns the serialized accumulator in a slot, or null if the slot has none. */
  byte @Nullable [] value(int slot) {
    return values[slot];
  }

  /** Marks a slot as used, with a serialized accumulator or without one. */
  void use(int slot, byte @Nullable [] value) {
    used |= 1 << slot;
    values[slot] = value;
  }

  void free(int slot) {
    used &= ~(1 << slot);
    values[slot] = null;
  }

  /** Returns whether the parent holds a summary of this node. */
  boolean isSummarized() {
    return summarized;
  }

  void setSummarized(boolean summarized) {
    this.summarized = summarized;
  }

  private void write(DataOutput out) throws IOException {
    out.writeByte(used | (summarized ? SUMMARIZED : 0));
    for (int slot = firstUsedFrom(0); slot >= 0; slot = firstUsedFrom(slot + 1)) {
      byte[] value = values[slot];
      if (value == null) {
        out.writeByte(0);
        continue;
      }
      out.writeByte(Math.min(value.length + 1, LONG_VALUE));
      if (value.length + 1 >= LONG_VALUE) {
        out.writeInt(value.length);
      }
      out.write(value);
    }
  }

  private static PaneNode read(DataInput in) throws IOException {
    PaneNode node = new PaneNode();
    int flags = in.readUnsignedByte();
    node.used = flags & (SUMMARIZED - 1);
    node.summarized = (flags & SUMMARIZED) != 0;
    for (int slot = node.firstUsedFrom(0); slot >= 0; slot = node.firstUsedFrom(slot + 1)) {
      int length = in.readUnsignedByte();
      if (length > 0) {
        node.values[slot] =
            DeclaredBytes.read(in, length == LONG_VALUE ? in.readInt() : length - 1);
      }
    }
    return node;
  }
}
