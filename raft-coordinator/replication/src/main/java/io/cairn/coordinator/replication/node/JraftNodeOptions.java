package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.StateMachine;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import io.cairn.coordinator.replication.ReplicationSettings;
import io.cairn.coordinator.replication.rpc.JraftAddresses;
import io.cairn.coordinator.replication.rpc.ReplicaOptions;

/** Fills in jraft's node options from Cairn's {@link ReplicationSettings}. */
public final class JraftNodeOptions {
  private JraftNodeOptions() {}

  public static ReplicaOptions of(
      ReplicationSettings settings,
      StateMachine fsm,
      JraftStorages storages,
      ReplicaOptions options) {
    options.setFsm(fsm);
    options.setServiceFactory(storages);
    options.setRaftOptions(raftOptions(settings));
    options.setElectionTimeoutMs(Math.toIntExact(settings.electionTimeout().toMillis()));
    options.setSnapshotIntervalSecs(Math.toIntExact(settings.snapshotInterval().toSeconds()));
    options.setLogUri(storages.files().log().toString());
    options.setRaftMetaUri(storages.files().vote().toString());
    options.setSnapshotUri(storages.files().snapshots().toString());
    // Without an initial configuration, an empty replica neither votes nor starts elections. That
    // matters if the replica has lost its disk: it could otherwise help to elect a leader that
    // lacks entries which this replica had acknowledged.
    options.setInitialConf(
        settings.bootstrap()
            ? JraftAddresses.configuration(settings.membership())
            : new Configuration());
    options.setDisableCli(true);
    return options;
  }

  private static RaftOptions raftOptions(ReplicationSettings settings) {
    RaftOptions options = new RaftOptions();
    options.setSync(true); // Sync every append to disk.
    options.setSyncMeta(true); // Sync the term and the vote to disk.
    options.setElectionHeartbeatFactor(settings.heartbeatsPerTimeout());
    options.setMaxElectionDelayMs(Math.toIntExact(settings.maxElectionDelay().toMillis()));
    // Confirm reads with a round of heartbeats, because lease-based reads depend on clocks.
    options.setReadOnlyOptions(ReadOnlyOption.ReadOnlySafe);
    return options;
  }
}
