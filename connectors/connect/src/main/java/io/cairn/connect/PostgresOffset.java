package io.cairn.connect;

import java.util.HashMap;
import java.util.Map;

/**
 * An offset of Debezium's PostgreSQL connector, with methods that interpret its entries. This class
 * is immutable.
 */
record PostgresOffset(Map<String, ?> values) {
  private static final String LSN = "lsn";

  /**
   * The name of an entry that Cairn adds to the offset and that Debezium ignores. The entry holds
   * the position that the replication slot had when the connector started.
   *
   * <p>A transaction may have begun before that position, and its changes then have offsets below
   * the position. Without this entry, the slot would seem to have moved past those offsets, and
   * {@link SlotCheck} would wrongly report missed changes.
   */
  private static final String SLOT_START = "cairn_slot_lsn";

  /**
   * Returns an offset from which the connector streams the log at this position, without a
   * snapshot.
   */
  static PostgresOffset streamingFrom(long lsn) {
    return new PostgresOffset(Map.of(LSN, lsn));
  }

  /**
   * Returns the highest log position in this offset. If the replication slot has moved past this
   * position, changes may have been missed.
   */
  long highestLsn() {
    return Math.max(
        Math.max(lsn(LSN), lsn("lsn_proc")), Math.max(lsn("lsn_commit"), lsn(SLOT_START)));
  }

  private long lsn(String name) {
    return values.get(name) instanceof Number number ? number.longValue() : 0;
  }

  /** Returns whether a connector that starts from this offset repeats its initial snapshot. */
  boolean isWithinSnapshot() {
    String kind = String.valueOf(values.get("snapshot"));
    return (kind.equalsIgnoreCase("initial") || kind.equalsIgnoreCase("true"))
        && !Boolean.TRUE.equals(values.get("snapshot_completed"))
        && !Boolean.TRUE.equals(values.get("last_snapshot_record"));
  }

  PostgresOffset withLsn(long lsn) {
    return with(LSN, lsn);
  }

  PostgresOffset withSlotStart(long lsn) {
    return with(SLOT_START, lsn);
  }

  private PostgresOffset with(String name, long lsn) {
    Map<String, Object> more = new HashMap<>(values);
    more.put(name, lsn);
    return new PostgresOffset(more);
  }
}
