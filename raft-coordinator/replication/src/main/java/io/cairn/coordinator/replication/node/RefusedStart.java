package io.cairn.coordinator.replication.node;

import io.cairn.coordinator.replication.ReplicaStartException;
import io.cairn.coordinator.replication.ReplicaStartException.Reason;
import io.cairn.coordinator.replication.ReplicationSettings;
import io.cairn.coordinator.replication.disk.DamageException;
import io.cairn.coordinator.replication.disk.OpenFailures;
import io.cairn.coordinator.replication.disk.Refusal;
import io.cairn.coordinator.replication.disk.ReplicaFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the one-line error that explains why a replica failed to start and what to do about it.
 *
 * <p>The cure for damage discards the replica's data, so damage must be proven. A check must have
 * found a file missing or wrong, and all files must be readable. The second condition is needed
 * because jraft and RocksDB take some files that they cannot read for missing or corrupt ones.
 */
final class RefusedStart {
  private static final Logger LOG = LoggerFactory.getLogger(RefusedStart.class);

  private RefusedStart() {}

  /**
   * Builds the error from the reason that was recorded when the log, the vote or a snapshot failed
   * to open. If no reason was recorded, the error is built from the thrown exception.
   */
  static ReplicaStartException of(
      ReplicationSettings settings, OpenFailures refusals, Exception thrown) {
    Refusal refusal = proven(settings, refusals.first().orElseGet(() -> from(thrown)));
    String what = refusal.what();
    return switch (refusal.kind()) {
      case DAMAGED -> new ReplicaStartException(Reason.DAMAGED, what + rebuild(settings), thrown);
      case OTHER -> new ReplicaStartException(Reason.OTHER, what + keep(settings), thrown);
      case NEWER -> new ReplicaStartException(Reason.NEWER_RELEASE, what, thrown);
    };
  }

  private static Refusal proven(ReplicationSettings settings, Refusal refusal) {
    if (refusal.kind() == Refusal.Kind.DAMAGED) {
      try {
        new ReplicaFiles(settings.directory()).requireReadable();
      } catch (IOException e) {
        return Refusal.of("a file of the replica cannot be read", e);
      }
    }
    return refusal;
  }

  private static Refusal from(Exception thrown) {
    if (thrown instanceof DamageException damage) {
      return Refusal.damage(damage);
    }
    if (thrown instanceof IOException e) {
      return Refusal.of("the replica's files cannot be used", e);
    }
    LOG.error("the replica does not open", thrown);
    StackTraceElement[] stack = thrown.getStackTrace();
    String place = stack.length == 0 ? "" : " at " + stack[0];
    return new Refusal(
        Refusal.Kind.OTHER,
        "the replica does not open: " + thrown.toString().replace('\n', ' ') + place);
  }

  private static String keep(ReplicationSettings settings) {
    return "; no damage was found, so keep "
        + settings.directory()
        + ", remove the cause and start again";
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
