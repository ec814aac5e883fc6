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
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which records an external store has refused, and plans the next transaction without
 * them, as far as the policy for bad records allows. Only the delivering thread may use this class,
 * except for {@link #inARow}.
 *
 * <p>The records belong to an <em>outbox</em>, which is the output of one run of a sink's task. An
 * outbox consists of numbered <em>blocks</em> of records. With each transaction, the store also
 * writes a {@link Mark}, which tells how far the outbox has been delivered.
 *
 * <p>Refused records may be skipped, or go to the store's own dead-letter table or topic. Either
 * happens in the same transaction that moves the mark past their block, so nothing in this class
 * needs to survive a failure.
 *
 * <p>Refused records may also go to the job's dead-letter sink, which cannot take part in that
 * transaction. Writing the dead letters first would be wrong, because after a crash the store may
 * accept a record that it refused before. Instead, the mark records the decision:
 *
 * <ol>
 *   <li>One transaction writes the good records up to the first refused one. Its mark points just
 *       past that record, and says that a dead letter is <em>owed</em> for it. The record is never
 *       offered to the store again. Consecutive refused records share one such transaction.
 *   <li>The dead letter is written as a batch whose number is the value of that mark. This step is
 *       idempotent (see {@link DeadLetterWriter}).
 *   <li>Only then does the next transaction advance the mark.
 * </ol>
 *
 * <p>A restarted task that finds a mark with owed dead letters continues at step 2. So each record
 * ends up either in the store or in the dead-letter sink, exactly once, and no later checkpoint is
 * needed. A crash between steps 1 and 2 loses only the store's error message.
 */
final class RefusedRecords<R> {
  /** Limits the error message that is kept for each refused record. */
  private static final int LONGEST_ERROR = 2_000;

  private static final String LOST_REASON =
      "the store has refused it; the reason was lost when the task restarted";

  private final Serializer<R> form;
  private final Function<R, String> text;
  private final BadRecords policy;

  /** The writer for the job's dead-letter sink, if refused records go there. */
  private final Optional<DeadLetterWriter> jobSink;

  /** The refusals by block number, and then by index in the block. No inner map is empty. */
  private final NavigableMap<Long, NavigableMap<Integer, Refusal>> refused = new TreeMap<>();

  private volatile long inARow;

  /**
   * The content of one transaction.
   *
   * @param blocks how many blocks it covers, wholly or in part
   * @param end the mark that it writes
   * @param records the records that have not been refused
   * @param deadLetters the records for the store's own table or topic of dead letters
   * @param bad how many refused records it moves the mark past
   * @param inARow the number of consecutive bad records at its end
   */
  record Transaction<R>(
      int blocks,
      Mark end,
      Iterable<R> records,
      List<RefusedRecord<R>> deadLetters,
      long bad,
      long inARow) {

    /** Returns a copy with only the counts, to be kept after the records are sent. */
    Transaction<R> withoutRecords() {
      return new Transaction<>(blocks, end, List.of(), List.of(), bad, inARow);
    }
  }

  /**
   * Creates the instance when a task starts.
   *
   * @param text turns a record into the text of its dead letter
   * @param inARow the number of consecutive bad records at the end of the delivered output,
   *     according to the restored checkpoint
   */
  RefusedRecords(
      Serializer<R> form,
      Function<R, String> text,
      BadRecords policy,
      Optional<DeadLetterWriter> jobSink,
      long inARow) {
    this.form = form;
    this.text = text;
    this.policy = policy;
    this.jobSink = jobSink;
    this.inARow = inARow;
  }

  /**
   * Returns the number of consecutive bad records at the end of the delivered output. Any thread
   * may call this method.
   */
  long inARow() {
    return inARow;
  }

  /** Returns the last block that the next transaction can cover, at most the given one. */
  long lastBlockAfter(Mark from, long last) {
    Long next = refused.ceilingKey(from.nextBlock());
    return jobSink.isEmpty() || next == null ? last : Math.min(last, next);
  }

  /**
   * Writes the dead letters that a committed mark owes, and returns the mark from which delivery
   * continues. The policy may have changed, so that refused records no longer go to the job's
   * dead-letter sink. In that case nothing is written here, and the next transaction applies the
   * new policy to the owed records.
   *
   * @param block the block into which the mark points
   */
  Mark settleOwed(String outbox, Mark mark, byte[] block) throws Exception {
    long number = mark.nextBlock();
    NavigableMap<Integer, Refusal> here = refused.computeIfAbsent(number, none -> new TreeMap<>());
    List<RefusedRecord<String>> letters = new ArrayList<>();
    int first = mark.firstOpenRecord();
    int index = first;
    for (R record : recordsOf(BlockRecords.slice(block, first, mark.records()))) {
      Refusal refusal = here.computeIfAbsent(index, i -> new Refusal(i, LOST_REASON, LOST_REASON));
      String position = outbox + ", " + position(number, index++);
      letters.add(new RefusedRecord<>(text.apply(record), position, refusal.detail()));
    }
    if (jobSink.isEmpty()) {
      return mark;
    }
    jobSink.get().write(outbox, mark.encode(), letters, problem(number, first, here));
    return mark.within(mark.records(), 0);
  }

  /**
   * Plans the transaction for consecutive blocks. If a block has a bad record that would fail the
   * task, the transaction ends before that block. All earlier blocks are therefore delivered before
   * the task fails.
   *
   * @param from the mark from which delivery continues
   * @throws IllegalStateException if the first block has such a record
   */
  Transaction<R> transaction(String outbox, Mark from, List<byte[]> blocks) throws Exception {
    long first = from.nextBlock();
    int start = from.firstOpenRecord();
    List<byte[]> open = new ArrayList<>(blocks);
    if (start > 0) {
      open.set(0, BlockRecords.slice(blocks.get(0), start, Integer.MAX_VALUE));
      refused.computeIfPresent(first, (number, here) -> withoutFirst(start, here));
    }
    Map.Entry<Long, NavigableMap<Integer, Refusal>> next = refused.ceilingEntry(first);
    if (next == null || next.getKey() >= first + blocks.size()) {
      boolean empty = open.stream().allMatch(block -> block.length == 0);
      Iterable<R> records = new BlockRecords<>(open, form);
      Mark end = from.plusBlocks(open.size());
      return new Transaction<>(open.size(), end, records, List.of(), 0, empty ? inARow : 0);
    }
    if (jobSink.isEmpty()) {
      return withoutRefused(outbox, from, open);
    }
    return next.getKey() > first
        ? transaction(outbox, from, blocks.subList(0, (int) (next.getKey() - first)))
        : throughFirstRefusals(outbox, from, blocks.get(0), next.getValue());
  }

  private static @Nullable NavigableMap<Integer, Refusal> withoutFirst(
      int count, NavigableMap<Integer, Refusal> refusals) {
    refusals.headMap(count).clear();
    return refusals.isEmpty() ? null : refusals;
  }

  /**
   * Plans a transaction that skips the refused records, or writes them to the store's own
   * dead-letter table or topic.
   */
  private Transaction<R> withoutRefused(String outbox, Mark from, List<byte[]> open) {
    List<R> records = new ArrayList<>();
    List<RefusedRecord<R>> letters = new ArrayList<>();
    long run = inARow;
    for (int i = 0; i < open.size(); i++) {
      long number = from.nextBlock() + i;
      Map<Integer, Refusal> here = refused.getOrDefault(number, new TreeMap<>());
      int index = i == 0 ? from.firstOpenRecord() : 0;
      for (R record : recordsOf(open.get(i))) {
        Refusal refusal = here.get(index++);
        if (refusal == null) {
          run = 0;
          records.add(record);
          continue;
        }
        String position = position(number, index - 1);
        run++;
        if (i > 0 && !policy.allows(run)) {
          return withoutRefused(outbox, from, open.subList(0, i));
        }
        policy.check(position, refusal.reason(), run);
        letters.add(new RefusedRecord<>(record, outbox + ", " + position, refusal.detail()));
      }
    }
    boolean written = policy.action() == BadRecordPolicy.Action.DEAD_LETTER;
    Mark end = from.plusBlocks(open.size());
    return new Transaction<>(
        open.size(), end, records, written ? letters : List.of(), letters.size(), run);
  }

  /**
   * Plans the transaction of step 1 in the class comment. It ends just after the first group of
   * consecutive refused records in a block.
   */
  private Transaction<R> throughFirstRefusals(
      String outbox, Mark from, byte[] block, NavigableMap<Integer, Refusal> here)
      throws Exception {
    Map.Entry<Integer, Refusal> first = here.firstEntry();
    int index = first.getKey();
    long before = index > from.records() ? 0 : inARow;
    policy.check(position(from.nextBlock(), index), first.getValue().reason(), before + 1);
    // Connect first, so that the refusal does not become final while the dead-letter sink is
    // unavailable.
    jobSink.orElseThrow().connect(outbox, problem(from.nextBlock(), index, here));
    int owed = 1;
    while (owed < Mark.MAX_OWED
        && here.containsKey(index + owed)
        && policy.allows(before + owed + 1)) {
      owed++;
    }
    Iterable<R> good = recordsOf(BlockRecords.slice(block, from.records(), index));
    Mark end = from.within(index + owed, owed);
    return new Transaction<>(1, end, good, List.of(), owed, before + owed);
  }

  private Iterable<R> recordsOf(byte[] block) {
    return new BlockRecords<>(List.of(block), form);
  }

  private static String position(long block, int index) {
    return "block " + block + ", record " + (index + 1);
  }

  private static String problem(long block, int index, Map<Integer, Refusal> refusals) {
    Refusal refusal = Objects.requireNonNull(refusals.get(index));
    return "bad record at " + position(block, index) + ": " + refusal.reason();
  }

  /**
   * Remembers the records that the store has refused in a transaction.
   *
   * @param from the mark from which the transaction continued
   * @param blocks the blocks that the transaction covered
   */
  void add(Mark from, List<byte[]> blocks, RefusedRecordsException answer) {
    Map<Integer, Refusal> named = new HashMap<>();
    answer.refusals().forEach(refusal -> named.put(refusal.index(), shortened(refusal)));
    int given = 0;
    for (int i = 0; i < blocks.size(); i++) {
      long number = from.nextBlock() + i;
      NavigableMap<Integer, Refusal> here = refused.getOrDefault(number, new TreeMap<>());
      int count = BlockRecords.count(blocks.get(i));
      for (int index = i == 0 ? from.firstOpenRecord() : 0; index < count; index++) {
        Refusal refusal = here.containsKey(index) ? null : named.remove(given++);
        if (refusal != null) {
          here.put(index, refusal);
        }
      }
      if (!here.isEmpty()) {
        refused.put(number, here);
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

  /** Counts the bad records of a transaction that the store has committed. */
  void committed(Transaction<R> transaction) {
    inARow = transaction.inARow();
    policy.count(transaction.bad());
  }

  /** Forgets the refusals in the blocks up to the given one. */
  void forgetUpTo(long block) {
    refused.headMap(block, true).clear();
  }
}
