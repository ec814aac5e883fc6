package io.cairn.connect;

import java.util.HashMap;
import java.util.Map;

/** An offset of Debezium's connector for PostgreSQL, and what it means. Immutable. */
record PostgresOffset(Map<String, ?> values) {
  private static final String LSN = "lsn";

  /**
   * Cairn's own entry, which Debezium ignores: where the slot stood when the connector started. A
   * transaction that began before that has changes at lower positions, although none was missed.
   */
  private static final String SLOT_START = "cairn_slot_lsn";

  /** The offset from which the connector streams the log from this position, with no snapshot. */
  static PostgresOffset streamingFrom(long lsn) {
    return new PostgresOffset(Map.of(LSN, lsn));
  }

  /** The slot may stand at this position, but no further, without a change being missed. */
  long highestLsn() {
    return Math.max(
        Math.max(lsn(LSN), lsn("lsn_proc")), Math.max(lsn("lsn_commit"), lsn(SLOT_START)));
  }

  private long lsn(String name) {
    return values.get(name) instanceof Number number ? number.longValue() : 0;
  }

  /** Whether a connector that starts from here takes its initial snapshot again. */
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
