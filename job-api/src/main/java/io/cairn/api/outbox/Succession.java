package io.cairn.api.outbox;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides the order in which outboxes are delivered to the external store. An <em>outbox</em> is
 * the output of one <em>attempt</em>, that is, of one run of a sink's task between two restarts. It
 * consists of numbered <em>blocks</em> of records, which stay in the task's state until the store
 * has them. This class is thread-safe.
 *
 * <p>The outboxes of older attempts come first, so that the records of a key stay in order and an
 * old value does not overwrite a new one. After a rescale, the older records of a key may be held
 * by another parallel instance of the sink.
 *
 * <p>The names of outboxes do not show their order, because a savepoint can carry outboxes from one
 * job to another. Instead, each attempt takes a generation number that is greater than all
 * generations in the restored checkpoint.
 */
final class Succession {
  /**
   * Describes an outbox in a checkpoint.
   *
   * @param waiting the number of the outbox's newest block, or 0 if the store is known to have all
   *     its blocks
   */
  record Entry(String outbox, long generation, long waiting) {}

  /** Writes the name in modified UTF-8, the generation (8 bytes) and the block number (8 bytes). */
  static final Serializer<Entry> SERIALIZER =
      Serializers.of(
          "outbox-order/1",
          (entry, out) -> {
            out.writeUTF(entry.outbox());
            out.writeLong(entry.generation());
            out.writeLong(entry.waiting());
          },
          in -> new Entry(in.readUTF(), in.readLong(), in.readLong()));

  private final String own;
  private final long generation;

  /**
   * The older outboxes that the store may lack, by name. This instance holds the blocks of those in
   * {@code here}, and other instances hold the blocks of those in {@code elsewhere}.
   */
  private final Map<String, Entry> here = new HashMap<>();

  private final Map<String, Entry> elsewhere = new HashMap<>();

  /**
   * Restores the order from a checkpoint.
   *
   * @param own the outbox of this attempt
   * @param withBlocks the outboxes whose blocks this instance holds
   */
  Succession(String own, List<Entry> restored, Set<String> withBlocks) {
    this.own = own;
    this.generation = restored.stream().mapToLong(Entry::generation).max().orElse(0) + 1;
    withBlocks.forEach(outbox -> here.put(outbox, new Entry(outbox, 0, 0)));
    for (Entry entry : restored) {
      if (withBlocks.contains(entry.outbox())) {
        here.put(entry.outbox(), entry);
      } else if (entry.waiting() > 0) {
        elsewhere.put(entry.outbox(), entry);
      }
    }
    here.remove(own);
  }

  /** Returns the older outboxes that this instance still has to deliver, oldest first. */
  synchronized List<String> leftHere() {
    return here.values().stream()
        .sorted(Comparator.comparingLong(Entry::generation).thenComparing(Entry::outbox))
        .map(Entry::outbox)
        .toList();
  }

  /**
   * Returns the outboxes that other instances must deliver before the given one, each with the
   * number of its last block.
   */
  synchronized Map<String, Long> before(String outbox) {
    Entry older = here.get(outbox);
    long its = older == null ? generation : older.generation();
    Map<String, Long> blocks = new HashMap<>();
    for (Entry entry : elsewhere.values()) {
      if (entry.generation() < its) {
        blocks.put(entry.outbox(), entry.waiting());
      }
    }
    return blocks;
  }

  /**
   * Returns whether other instances hold blocks of older attempts that the store may still lack.
   */
  synchronized boolean waitsForOthers() {
    return !before(own).isEmpty();
  }

  /** Records that the store has all blocks of these outboxes. */
  synchronized void delivered(Set<String> outboxes) {
    here.keySet().removeAll(outboxes);
    elsewhere.keySet().removeAll(outboxes);
  }

  /**
   * Returns the entries for the next checkpoint.
   *
   * @param waiting the value of {@link Entry#waiting} for this attempt's outbox
   */
  synchronized List<Entry> entries(long waiting) {
    List<Entry> all = new ArrayList<>(here.values());
    all.addAll(elsewhere.values());
    all.add(new Entry(own, generation, waiting));
    return all;
  }
}
