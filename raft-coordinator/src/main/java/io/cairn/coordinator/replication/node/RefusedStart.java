package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.replication.ReplicaStartException;
import io.cairn.coordinator.replication.ReplicaStartException.Reason;
import io.cairn.coordinator.replication.ReplicationSettings;
import io.cairn.coordinator.replication.disk.DamageException;
import io.cairn.coordinator.replication.disk.OpenFailures;
import io.cairn.coordinator.replication.disk.Refusal;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Builds the one-line error that explains why a replica failed to start and what to do about it.
 */
final class RefusedStart {
  private RefusedStart() {}

  /**
   * Builds the error from the reason that was recorded when the log, the vote or a snapshot failed
   * to open. If no reason was recorded, the error is built from the thrown exception.
   */
  static ReplicaStartException of(
      ReplicationSettings settings, OpenFailures refusals, Exception thrown) {
    Refusal refusal = refusals.first().orElseGet(() -> from(thrown));
    String what = refusal.what();
    return switch (refusal.kind()) {
      case DAMAGED -> new ReplicaStartException(Reason.DAMAGED, what + rebuild(settings), thrown);
      case DISK ->
          new ReplicaStartException(
              Reason.STORAGE, what + "; fix the disk, then start again", thrown);
      case NEWER -> new ReplicaStartException(Reason.NEWER_RELEASE, what, thrown);
    };
  }

  private static Refusal from(Exception thrown) {
    String what = String.valueOf(thrown.getMessage());
    if (thrown instanceof DamageException damage) {
      return Refusal.damage(damage);
    }
    if (thrown instanceof IOException e) {
      return Refusal.of("the disk cannot be used", e);
    }
    // jraft gives no reason, and no damaged file was reported. So the log and the snapshot are each
    // intact, but do not match each other.
    return new Refusal(Refusal.Kind.DAMAGED, "the replica does not open: " + what);
  }

  private static String rebuild(ReplicationSettings settings) {
    Path directory = settings.directory();
    if (settings.membership().members().size() == 1) {
      return "; there is no other member to copy from: restore " + directory + " from a backup";
    }
    return "; the other members hold the same log: move "
        + directory
        + " away and start with 'bootstrap: false' to copy it from them (docs/troubleshooting.md)";
  }
}
