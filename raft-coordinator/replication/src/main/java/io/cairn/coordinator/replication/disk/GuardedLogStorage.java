package io.cairn.coordinator.replication.disk;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.LogEntryDecoder;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends jraft's RocksDB log storage so that it refuses to open if any entry has been lost. To
 * notice a loss at the end of the log, it records the log's last index in a separate file, the
 * {@link LogWatermark}. The comments below call that index the <em>recorded end</em>.
 *
 * <p>jraft's log thread writes the log, and the node's thread opens and closes it. jraft makes sure
 * that these operations do not overlap. Other threads may read entries at any time.
 */
public final class GuardedLogStorage extends RocksDBLogStorage {
  private static final Logger LOG = LoggerFactory.getLogger(GuardedLogStorage.class);

  static {
    LogOptions.install();
  }

  private final ReplicaFiles files;
  private final OpenFailures refusals;
  private @Nullable LogWatermark watermark;
  private @Nullable LogEntryDecoder decoder;
  private volatile LogId lastAtOpen = new LogId(0, 0);
  private volatile long firstAtOpen = 1;
  private volatile boolean open;

  /** Creates the storage. If opening it fails later, the reason is added to {@code refusals}. */
  public GuardedLogStorage(ReplicaFiles files, RaftOptions options, OpenFailures refusals) {
    super(files.log().toString(), options);
    this.files = files;
    this.refusals = refusals;
  }

  @Override
  public boolean init(LogStorageOptions options) {
    decoder = options.getLogEntryCodecFactory().decoder();
    if (!canBeRead()) {
      return false;
    }
    if (!super.init(options)) {
      refusals.add(LogDiagnosis.of(files.log()));
      return false;
    }
    open = true;
    try {
      LogWatermark mark = LogWatermark.open(files.watermark());
      watermark = mark;
      firstAtOpen = getFirstLogIndex();
      lastAtOpen =
          new LogCheck(files.log(), this::entry)
              .check(
                  firstAtOpen, getLastLogIndex(), mark.mark(), options.getConfigurationManager());
      return true;
    } catch (DamageException e) {
      refusals.add(Refusal.damage(e));
    } catch (IOException e) {
      refusals.add(Refusal.of("the Raft log in " + files.log() + " cannot be checked", e));
    }
    shutdown(); // jraft does not close a storage that failed to open.
    return false;
  }

  /** Looks for damage that would make RocksDB hang, or that it would not report as damage. */
  private boolean canBeRead() {
    try {
      LogDiagnosis.requireManifest(files.log());
      RecordKinds.check(files.log());
      return true;
    } catch (DamageException e) {
      refusals.add(Refusal.damage(e));
    } catch (IOException e) {
      refusals.add(Refusal.of("the Raft log in " + files.log() + " cannot be read", e));
    }
    return false;
  }

  /**
   * Returns the first index that the log had when it was opened. That index is 1 if the log was
   * never compacted.
   */
  public long firstAtOpen() {
    return firstAtOpen;
  }

  /**
   * Returns the term of the entry that was last in the log when the log was opened, or 0 if the log
   * was empty.
   */
  public long lastTermAtOpen() {
    return lastAtOpen.getTerm();
  }

  /**
   * Appends entries and updates the recorded end. jraft appends all entries through this method,
   * except for the placeholder entry that {@link #reset} writes.
   */
  @Override
  public int appendEntries(@Nullable List<LogEntry> entries) {
    if (entries == null || entries.isEmpty()) {
      return 0;
    }
    LogId last = entries.get(entries.size() - 1).getId();
    int appended = super.appendEntries(entries);
    if (appended != entries.size()) {
      return appended;
    }
    // Record the new end before the entries are acknowledged.
    boolean marked = marked(mark -> mark.record(last.getIndex(), last.getTerm()));
    return marked ? appended : 0;
  }

  @Override
  public boolean truncateSuffix(long lastIndexKept) {
    return lowered(lastIndexKept) && super.truncateSuffix(lastIndexKept);
  }

  /**
   * Empties the log, and sets the recorded end to 0 until the next append. jraft may write a
   * placeholder entry of term 0 here. That entry must not become the recorded end, because jraft
   * later overwrites it without truncating the log first.
   */
  @Override
  public boolean reset(long nextLogIndex) {
    return marked(mark -> mark.lower(0, 0)) && super.reset(nextLogIndex);
  }

  @Override
  public void shutdown() {
    if (open) {
      open = false;
      super.shutdown();
    }
    LogWatermark mark = watermark;
    watermark = null;
    if (mark != null) {
      try {
        mark.close();
      } catch (IOException e) {
        LOG.warn("{} was not closed: {}", files.watermark(), e.getMessage());
      }
    }
  }

  private boolean lowered(long lastIndexKept) {
    return marked(
        mark -> {
          if (mark.mark().index() > lastIndexKept) {
            LogEntry kept = getEntry(lastIndexKept);
            if (kept == null) { // The truncation removes all entries of this log.
              mark.lower(0, 0);
            } else {
              mark.lower(lastIndexKept, kept.getId().getTerm());
            }
          }
        });
  }

  private LogEntry entry(long index) throws DamageException, IOException {
    try {
      byte[] bytes = getValueFromRocksDB(getKeyBytes(index));
      if (bytes == null) {
        throw damaged(index, "is missing");
      }
      LogEntry entry = decoder == null ? null : decoder.decode(bytes);
      if (entry == null) {
        throw damaged(index, "cannot be decoded");
      }
      return entry;
    } catch (RocksDBException e) {
      if (LogDiagnosis.provesDamage(e)) {
        throw damaged(index, "cannot be read: " + LogDiagnosis.reason(e));
      }
      throw new IOException("entry " + index + " cannot be read: " + LogDiagnosis.reason(e), e);
    }
  }

  private DamageException damaged(long index, String how) {
    return new DamageException(
        "the Raft log in " + files.log() + " is damaged: entry " + index + " " + how);
  }

  private interface MarkWrite {
    void to(LogWatermark mark) throws IOException;
  }

  private boolean marked(MarkWrite write) {
    LogWatermark mark = watermark;
    if (mark == null) {
      LOG.error("{} is not open", files.watermark());
      return false;
    }
    try {
      write.to(mark);
      return true;
    } catch (IOException e) {
      LOG.error("{} cannot be written: {}", files.watermark(), e.getMessage());
      return false;
    }
  }
}
