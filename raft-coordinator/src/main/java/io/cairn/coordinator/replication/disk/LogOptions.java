package io.cairn.coordinator.replication.disk;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import io.cairn.storage.library.RocksLibrary;
import org.rocksdb.DBOptions;
import org.rocksdb.WALRecoveryMode;

/**
 * Sets the RocksDB options for the Raft log. By default, RocksDB silently drops everything after a
 * corrupt record in its write-ahead log, which would lose committed entries. With these options,
 * RocksDB fails to open instead. An incomplete last record is still tolerated, because that is
 * normal after the process has been killed.
 */
public final class LogOptions {
  private static boolean installed;

  private LogOptions() {}

  /**
   * Installs the options for the whole process. Call this before any log is opened, because jraft
   * does not accept a change later.
   */
  public static synchronized void install() {
    if (installed) {
      return;
    }
    // Load RocksDB's native library first. Otherwise jraft unpacks its own temporary copy, which
    // stays on disk if the process is killed.
    RocksLibrary.load();
    DBOptions options = StorageOptionsFactory.getDefaultRocksDBOptions();
    options.setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords);
    StorageOptionsFactory.registerRocksDBOptions(RocksDBLogStorage.class, options);
    installed = true;
  }
}
