package io.cairn.coordinator.replication.disk;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the first reason why a replica's log, vote or snapshot could not be opened. jraft
 * itself reports only that the node failed to start. This class is thread-safe.
 */
public final class OpenFailures {
  private @Nullable Refusal first;

  /** Creates an empty instance. */
  public OpenFailures() {}

  /** Returns the first refusal, if there was one. */
  public synchronized Optional<Refusal> first() {
    return Optional.ofNullable(first);
  }

  /**
   * Records a refusal, unless one has already been recorded. Later refusals are only consequences
   * of the first.
   */
  public synchronized void add(Refusal refusal) {
    if (first == null) {
      first = refusal;
    }
  }
}
