package io.cairn.api.outbox;

import java.util.OptionalLong;

/**
 * Thrown when a store has lost the mark of an outbox, or has gone back to an older mark. The outbox
 * can then no longer tell which records the store lacks.
 */
public final class LostMarkException extends Exception {
  private static final long serialVersionUID = 1L;

  LostMarkException(String operator, String outbox, long had, OptionalLong found) {
    super(
        ("the store has lost what it knew of outbox %s: it had block %d, and now has %s."
                + " Was the store replaced, or restored from a backup? To go on without the output"
                + " that still waits, start the sink without its state: --drop-state %s/outbox")
            .formatted(
                outbox,
                had,
                found.isPresent() ? "block " + found.getAsLong() : "no mark of it",
                operator));
  }
}
