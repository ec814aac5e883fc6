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
 * In which order outboxes are delivered: those of older attempts first, so that the records of a
 * key stay in their order, and an old value is not written over a new one. After a change of the
 * parallelism, the older records of a key may be with another instance. Any thread.
 *
 * <p>Names do not tell the order, since a savepoint goes from job to job. So each attempt takes a
 * generation that is greater than all in its checkpoint.
 */
final class Succession {
  /**
   * An outbox as a checkpoint has it.
   *
   * @param waiting its newest block, if the store may lack that; else 0
   */
  record Entry(String outbox, long generation, long waiting) {}

  /** The name in modified UTF-8, the generation (8 bytes), and the block (8). */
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

  /** Older outboxes that the store may lack, by name: whose blocks are here, and whose are not. */
  private final Map<String, Entry> here = new HashMap<>();

  private final Map<String, Entry> elsewhere = new HashMap<>();

  /**
   * Goes on from a checkpoint.
   *
   * @param own the outbox of this attempt
   * @param withBlocks the outboxes whose blocks this instance has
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

  /** What this instance has still to deliver of older attempts, the oldest first. */
  synchronized List<String> leftHere() {
    return here.values().stream()
        .sorted(Comparator.comparingLong(Entry::generation).thenComparing(Entry::outbox))
        .map(Entry::outbox)
        .toList();
  }

  /** What other instances have to deliver before an outbox of this one: the last block of each. */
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

  /** Whether other instances have blocks of older attempts that the store may still lack. */
  synchronized boolean waitsForOthers() {
    return !before(own).isEmpty();
  }

  /** The store has all of these. */
  synchronized void delivered(Set<String> outboxes) {
    here.keySet().removeAll(outboxes);
    elsewhere.keySet().removeAll(outboxes);
  }

  /**
   * What the next checkpoint is to hold.
   *
   * @param waiting of this attempt's outbox, as in {@link Entry}
   */
  synchronized List<Entry> entries(long waiting) {
    List<Entry> all = new ArrayList<>(here.values());
    all.addAll(elsewhere.values());
    all.add(new Entry(own, generation, waiting));
    return all;
  }
}
