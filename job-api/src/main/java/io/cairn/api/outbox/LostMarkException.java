package io.cairn.api.outbox;

import java.util.OptionalLong;

/**
 * Thrown when an external store no longer knows how much of a sink's output it has received. The
 * output of one run of a sink's task is called an <em>outbox</em>, and the store keeps the delivery
 * position of each outbox as a <em>mark</em>. If the mark is missing, or is older than it was
 * before, the sink cannot tell which records the store lacks.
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
