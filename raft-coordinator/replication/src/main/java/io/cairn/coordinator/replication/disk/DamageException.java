package io.cairn.coordinator.replication.disk;

/** Thrown when data that this replica has written is missing or corrupt. */
public final class DamageException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message names the damage in one line, without a final period. */
  public DamageException(String what) {
    super(what);
  }
}
