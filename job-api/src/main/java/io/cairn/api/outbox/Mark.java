package io.cairn.api.outbox;

/**
 * The position up to which an outbox has been delivered to an external store. An <em>outbox</em> is
 * the output of one run of a sink's task, and consists of numbered <em>blocks</em> of records. The
 * store keeps the mark as one number, which only increases.
 *
 * <p>Normally the mark is the number of the last delivered block. However, when the store refuses a
 * record that then goes to the job's dead-letter sink, a transaction ends in the middle of a block
 * (see {@link RefusedRecords}). From then on, the outbox uses <em>fine</em> marks, which can point
 * into a block.
 *
 * <p>In a fine mark, bit 61 is set. Bits 25 to 60 hold {@link #blocks}, bits 8 to 24 hold {@link
 * #records}, and bits 0 to 7 hold {@link #owed}. The 17 bits for the record count are enough,
 * because a block ends at 256 KiB and a record takes at least 4 bytes.
 *
 * @param blocks the number of the last block that has been delivered completely
 * @param records how many records of the next block have been delivered or permanently refused
 * @param owed the number of refused records just before this position that may still need to be
 *     written as dead letters
 * @param fine whether the mark is stored as a fine mark
 */
record Mark(long blocks, int records, int owed, boolean fine) {
  /**
   * The smallest fine mark. It is greater than any block number. It is less than {@link
   * Delivery#SEALED}, the flag that closes an outbox for good.
   */
  static final long FINE = 1L << 61;

  static final int MAX_OWED = 0xff;
  private static final int MAX_RECORDS = 0x1ffff;
  private static final int RECORDS_SHIFT = 8;
  private static final int BLOCKS_SHIFT = 25;

  static Mark ofBlocks(long blocks) {
    return new Mark(blocks, 0, 0, false);
  }

  /** Reads a stored mark, which must not have the flag {@link Delivery#SEALED}. */
  static Mark decode(long stored) {
    if (stored < FINE) {
      return ofBlocks(stored);
    }
    int records = (int) (stored >> RECORDS_SHIFT) & MAX_RECORDS;
    return new Mark((stored - FINE) >> BLOCKS_SHIFT, records, (int) stored & MAX_OWED, true);
  }

  long encode() {
    return fine ? FINE | blocks << BLOCKS_SHIFT | (long) records << RECORDS_SHIFT | owed : blocks;
  }

  /** Returns the number of the first block that is not delivered completely. */
  long nextBlock() {
    return blocks + 1;
  }

  /**
   * Returns the index of the first record in {@link #nextBlock} that may still have to be written,
   * either to the store or as a dead letter.
   */
  int firstOpenRecord() {
    return records - owed;
  }

  /** Returns the mark at the end of the given number of further blocks. */
  Mark plusBlocks(int count) {
    return new Mark(blocks + count, 0, 0, fine);
  }

  /** Returns a fine mark within {@link #nextBlock}. */
  Mark within(int settledRecords, int owedLetters) {
    return new Mark(blocks, settledRecords, owedLetters, true);
  }

  boolean isBefore(Mark other) {
    return blocks < other.blocks || (blocks == other.blocks && records < other.records);
  }
}
