package io.cairn.api.outbox;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.BadRecords;
import io.cairn.api.Serializer;
import io.cairn.api.outbox.RefusedRecordsException.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Remembers which records of the outbox in delivery the store has refused, and makes the next
 * transaction without them, as far as the policy for bad records allows.
 *
 * <p>A bad record is left out in the transaction that moves the mark past its block, and its dead
 * letter is written in that transaction too. So none of this needs to survive a failure: the next
 * attempt finds the same records again. Only the delivering thread calls, but for {@link #inARow}.
 */
final class Refusals<R> {
  /** So much of the store's words is kept for each refused record of a transaction. */
  private static final int LONGEST_ERROR = 2_000;

  private final Serializer<R> form;
  private final BadRecords policy;

  /** The refused records by the number of their block, and then by their index in it. */
  private final NavigableMap<Long, Map<Integer, Refusal>> refused = new TreeMap<>();

  private volatile long inARow;

  /**
   * What is written in one transaction.
   *
   * @param blocks how many blocks it covers
   * @param records those of the blocks that have not been refused
   * @param bad how many records are left out
   * @param inARow how many bad records in a row there are at its end
   */
  record Transaction<R>(
      int blocks, Iterable<R> records, List<RefusedRecord<R>> deadLetters, long bad, long inARow) {

    /** Only the counts, to be kept after the records are sent. */
    Transaction<R> withoutRecords() {
      return new Transaction<>(blocks, List.of(), List.of(), bad, inARow);
    }
  }

  /** Goes on with the run of bad records that the restored checkpoint ends with. */
  Refusals(Serializer<R> form, BadRecords policy, long inARow) {
    this.form = form;
    this.policy = policy;
    this.inARow = inARow;
  }

  /** How many bad records in a row end what the store has taken. Any thread may ask. */
  long inARow() {
    return inARow;
  }

  /**
   * Makes the transaction for consecutive blocks. It ends before a block with a record that the
   * policy does not let pass, so that all earlier blocks are delivered before the task fails.
   *
   * @throws IllegalStateException if the first block has such a record
   */
  Transaction<R> transaction(String outbox, long first, List<byte[]> blocks) {
    if (refused.subMap(first, first + blocks.size()).isEmpty()) {
      boolean empty = blocks.stream().allMatch(block -> block.length == 0);
      return new Transaction<>(
          blocks.size(), new BlockRecords<>(blocks, form), List.of(), 0, empty ? inARow : 0);
    }
    List<R> records = new ArrayList<>();
    List<RefusedRecord<R>> letters = new ArrayList<>();
    long run = inARow;
    for (int i = 0; i < blocks.size(); i++) {
      Map<Integer, Refusal> here = refused.getOrDefault(first + i, Map.of());
      int index = 0;
      for (R record : new BlockRecords<>(List.of(blocks.get(i)), form)) {
        Refusal refusal = here.get(index++);
        if (refusal == null) {
          run = 0;
          records.add(record);
          continue;
        }
        String position = "block " + (first + i) + ", record " + index;
        run++;
        if (i > 0 && !policy.allows(run)) {
          return transaction(outbox, first, blocks.subList(0, i));
        }
        policy.check(position, refusal.reason(), run);
        letters.add(new RefusedRecord<>(record, outbox + ", " + position, refusal.detail()));
      }
    }
    boolean written = policy.action() == BadRecordPolicy.Action.DEAD_LETTER;
    return new Transaction<>(
        blocks.size(), records, written ? letters : List.of(), letters.size(), run);
  }

  /** Notes the records that the store has refused of the transaction for these blocks. */
  void add(long first, List<byte[]> blocks, RefusedRecordsException answer) {
    Map<Integer, Refusal> named = new HashMap<>();
    answer.refusals().forEach(refusal -> named.put(refusal.index(), shortened(refusal)));
    int given = 0;
    for (int i = 0; i < blocks.size(); i++) {
      Map<Integer, Refusal> here = new HashMap<>(refused.getOrDefault(first + i, Map.of()));
      int count = BlockRecords.count(blocks.get(i));
      for (int index = 0; index < count; index++) {
        Refusal refusal = here.containsKey(index) ? null : named.remove(given++);
        if (refusal != null) {
          here.put(index, refusal);
        }
      }
      if (!here.isEmpty()) {
        refused.put(first + i, here);
      }
    }
    if (!named.isEmpty()) {
      throw new IllegalStateException(
          "the store has refused the records %s, but was given only %d: %s"
              .formatted(named.keySet(), given, answer.getMessage()));
    }
  }

  private static Refusal shortened(Refusal refusal) {
    String detail = refusal.detail();
    return detail.length() <= LONGEST_ERROR
        ? refusal
        : new Refusal(refusal.index(), refusal.reason(), detail.substring(0, LONGEST_ERROR));
  }

  /** The store has committed this transaction. */
  void committed(Transaction<R> transaction) {
    inARow = transaction.inARow();
    policy.count(transaction.bad());
  }

  /** Forgets the refusals of the blocks up to a mark. */
  void forgetUpTo(long mark) {
    refused.headMap(mark, true).clear();
  }
}
