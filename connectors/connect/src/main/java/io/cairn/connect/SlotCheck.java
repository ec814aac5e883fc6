package io.cairn.connect;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether a PostgreSQL replication slot still has all changes that follow a given offset. If
 * a client asks for a position that the slot has already passed, PostgreSQL starts at the slot's
 * position and reports no error. That happens when a job starts from an older savepoint, or when
 * the slot has been recreated. This class is immutable.
 */
final class SlotCheck {
  private static final Logger log = LoggerFactory.getLogger(SlotCheck.class);

  private static final String START_AFRESH =
      "empty the copy and start the job without its state, so that it takes a new snapshot";

  private final String slot;
  private final String snapshotMode;

  /** Whether the job has chosen to continue from the slot's position, wherever that is. */
  private final boolean trustsSlot;

  SlotCheck(ReplicationSlot slot, Map<String, String> settings) {
    this.slot = slot.toString();
    this.snapshotMode = valueOf(settings, "snapshot.mode");
    this.trustsSlot =
        Set.of("trust_slot", "trust_greater_lsn")
                .contains(valueOf(settings, "offset.mismatch.strategy"))
            || valueOf(settings, "lsn.flush.mode").equals("connector_and_driver");
  }

  private static String valueOf(Map<String, String> settings, String name) {
    return settings.getOrDefault(name, "").strip().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns whether the connector reads the log. This is false if the connector only takes a
   * snapshot.
   */
  boolean streams() {
    return !snapshotMode.equals("initial_only");
  }

  /**
   * Checks the slot before the connector resumes from an offset.
   *
   * @return whether the slot has every change after the offset
   * @throws RetriableException if another client is reading the slot, and so may still advance it
   * @throws ConnectException if changes are missing and the settings do not allow that
   */
  boolean check(PostgresOffset offset, Optional<ReplicationSlot.State> found) {
    if (!streams() || snapshotMode.equals("always")) {
      return false;
    }
    if (found.isEmpty() && snapshotMode.equals("when_needed")) {
      log.warn("{} is gone, so a new snapshot is taken; deletes since then are missed", slot);
      return false;
    }
    if (found.isEmpty()) {
      throw new ConnectException(
          slot + " is gone, and with it the changes since the checkpoint; " + START_AFRESH);
    }
    ReplicationSlot.State state = found.get();
    if (state.lost()) {
      throw new ConnectException(
          "the server has deleted WAL that %s needs (max_slot_wal_keep_size); drop the slot, %s"
              .formatted(slot, START_AFRESH));
    }
    boolean movedOn = state.confirmed() > offset.highestLsn();
    if (movedOn) {
      String gap =
          "%s has moved on to %s, but the job's state ends at %s: the changes between are missing"
              .formatted(
                  slot,
                  ReplicationSlot.lsn(state.confirmed()),
                  ReplicationSlot.lsn(offset.highestLsn()));
      if (!trustsSlot) {
        throw new ConnectException(
            "%s; start from the newest checkpoint, or %s, or accept the gap with %s"
                .formatted(gap, START_AFRESH, "offset.mismatch.strategy=trust_slot"));
      }
      log.warn("{}, if there were any; continuing, as the settings allow", gap);
    }
    if (state.active()) {
      throw new RetriableException(
          slot + " is in use by another client; each job needs a slot.name of its own");
    }
    return !movedOn;
  }
}
