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
 *
 * <p>The options also bound the files that would otherwise grow with the age of the process.
 */
public final class LogOptions {
  /**
   * The size of the write-ahead logs at which RocksDB flushes its memtables, so that it can delete
   * those logs. Truncating the Raft log does not shorten them, and a starting coordinator reads
   * them whole. With jraft's limit of 1 GiB, a start would therefore get slower for months.
   */
  static final long MAX_WRITE_AHEAD_BYTES = 64L << 20;

  /** The size at which RocksDB begins a new manifest. A flush adds a few hundred bytes. */
  private static final long MANIFEST_BYTES = 256L << 10;

  /** The size of a file of RocksDB's own messages. It writes statistics every ten minutes. */
  private static final long INFO_LOG_BYTES = 2L << 20;

  private static final int INFO_LOG_FILES = 4;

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
    options.setMaxTotalWalSize(MAX_WRITE_AHEAD_BYTES);
    options.setMaxManifestFileSize(MANIFEST_BYTES);
    options.setMaxLogFileSize(INFO_LOG_BYTES);
    options.setKeepLogFileNum(INFO_LOG_FILES);
    StorageOptionsFactory.registerRocksDBOptions(RocksDBLogStorage.class, options);
    installed = true;
  }
}
