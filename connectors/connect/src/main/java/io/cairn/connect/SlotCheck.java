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
 * Decides whether a replication slot still has all changes after an offset. PostgreSQL begins
 * wherever the slot stands, without a word, if a client asks for an earlier position. That is so
 * for a job that starts from an older savepoint, and for a slot that was created anew. Immutable.
 */
final class SlotCheck {
  private static final Logger log = LoggerFactory.getLogger(SlotCheck.class);

  private static final String START_ANEW =
      "empty the copy and start the job without its state, so that it takes a new snapshot";

  private final String slot;
  private final String snapshotMode;

  /** Whether the job has chosen to go on from wherever the slot stands. */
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

  /** Whether the connector reads the log at all. */
  boolean streams() {
    return !snapshotMode.equals("initial_only");
  }

  /**
   * Checks the slot before the connector goes on from an offset.
   *
   * @return whether the slot has every change after the offset
   * @throws RetriableException if another client reads the slot, and so may still move it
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
          slot + " is gone, and with it the changes since the checkpoint; " + START_ANEW);
    }
    ReplicationSlot.State state = found.get();
    if (state.lost()) {
      throw new ConnectException(
          "the server has deleted log that %s needs (max_slot_wal_keep_size); drop the slot, %s"
              .formatted(slot, START_ANEW));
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
                .formatted(gap, START_ANEW, "offset.mismatch.strategy=trust_slot"));
      }
      log.warn("{}, if there were any; the settings say to go on", gap);
    }
    if (state.active()) {
      throw new RetriableException(
          slot + " is in use by another client; each job needs a slot.name of its own");
    }
    return !movedOn;
  }
}
