package io.cairn.coordinator.replication.disk;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the first {@link Refusal} of a replica's storages, because jraft reports only that the
 * node failed to start. This class is thread-safe.
 */
public final class Refusals {
  private @Nullable Refusal first;

  /** Creates an empty instance. */
  public Refusals() {}

  /** Returns the first refusal, if there was one. */
  public synchronized Optional<Refusal> first() {
    return Optional.ofNullable(first);
  }

  /** Records a refusal unless there already is one. Later ones are only its consequences. */
  public synchronized void add(Refusal refusal) {
    if (first == null) {
      first = refusal;
    }
  }
}
