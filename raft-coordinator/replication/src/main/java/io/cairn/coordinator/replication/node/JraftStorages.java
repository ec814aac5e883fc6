package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import io.cairn.coordinator.replication.disk.GuardedLogStorage;
import io.cairn.coordinator.replication.disk.GuardedMetaStorage;
import io.cairn.coordinator.replication.disk.GuardedSnapshotStorage;
import io.cairn.coordinator.replication.disk.OpenFailures;
import io.cairn.coordinator.replication.disk.RebuildMark;
import io.cairn.coordinator.replication.disk.ReplicaFiles;
import org.jspecify.annotations.Nullable;

/**
 * Creates the storages of one jraft node for its log, its vote and its snapshots. jraft opens the
 * log first, and the other two storages check their files against the log.
 */
public final class JraftStorages extends DefaultJRaftServiceFactory {
  private final ReplicaFiles files;
  private final OpenFailures refusals = new OpenFailures();
  private final RebuildMark rebuilding;
  private @Nullable GuardedLogStorage log;

  public JraftStorages(ReplicaFiles files, RebuildMark rebuilding) {
    this.files = files;
    this.rebuilding = rebuilding;
  }

  ReplicaFiles files() {
    return files;
  }

  /** Returns the object in which each storage records why it failed to open. */
  OpenFailures refusals() {
    return refusals;
  }

  /** Closes the log after a failed start, because jraft does not close what it has opened. */
  void abandon() {
    GuardedLogStorage opened = log;
    if (opened != null) {
      opened.shutdown();
    }
  }

  @Override
  public LogStorage createLogStorage(String uri, RaftOptions options) {
    GuardedLogStorage made = new GuardedLogStorage(files, options, refusals);
    log = made;
    return made;
  }

  @Override
  public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
    return new GuardedMetaStorage(files, rebuilding, opened()::lastTermAtOpen, refusals);
  }

  @Override
  public SnapshotStorage createSnapshotStorage(NodeOptions options) {
    return new GuardedSnapshotStorage(
        files, opened()::firstAtOpen, options.getRaftOptions(), refusals);
  }

  private GuardedLogStorage opened() {
    GuardedLogStorage opened = log;
    if (opened == null) {
      throw new IllegalStateException("jraft must open the log before the vote and the snapshots");
    }
    return opened;
  }
}
