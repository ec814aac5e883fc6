package io.cairn.coordinator.replication.disk;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Extends jraft's snapshot storage so that it refuses to open if a snapshot is damaged or missing.
 * Each snapshot has a <em>table</em> that lists its files. If that table cannot be read, jraft by
 * itself would just ignore the snapshot. A snapshot counts as missing if there is a gap between the
 * latest snapshot and the start of the log.
 */
public final class GuardedSnapshotStorage extends LocalSnapshotStorage {
  private final ReplicaFiles files;
  private final LongSupplier firstLogIndex;
  private final OpenFailures refusals;

  /**
   * Creates the storage. If opening it fails later, the reason is added to {@code refusals}.
   *
   * @param firstLogIndex supplies the first index of the log, which is opened before this storage
   */
  public GuardedSnapshotStorage(
      ReplicaFiles files, LongSupplier firstLogIndex, RaftOptions options, OpenFailures refusals) {
    super(files.snapshots().toString(), null, options);
    this.files = files;
    this.firstLogIndex = firstLogIndex;
    this.refusals = refusals;
  }

  @Override
  public boolean init(@Nullable Void unused) {
    if (!super.init(null)) {
      refusals.add(
          new Refusal(
              Refusal.Kind.OTHER,
              files.snapshots()
                  + " cannot be created, or an obsolete snapshot in it cannot be deleted; an"
                  + " earlier line of the log has the cause"));
      return false;
    }
    // jraft finds no snapshot in a directory that it cannot list, so this listing must work.
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(files.snapshots())) {
      check(entries.iterator().hasNext() ? getLastSnapshotIndex() : 0);
      return true;
    } catch (DamageException e) {
      refusals.add(Refusal.damage(e));
    } catch (IOException e) {
      refusals.add(Refusal.of(files.snapshots() + " cannot be read", e));
    }
    return false;
  }

  private void check(long newest) throws DamageException, IOException {
    if (newest < firstLogIndex.getAsLong() - 1) {
      String has = newest == 0 ? "there is no snapshot" : "the newest snapshot ends at " + newest;
      throw new DamageException(
          "a snapshot is missing: the log begins at entry "
              + firstLogIndex.getAsLong()
              + ", but "
              + has
              + " in "
              + files.snapshots());
    }
    if (newest > 0) {
      Path directory = files.snapshots().resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + newest);
      SnapshotTable.check(directory);
      checkTable(directory, newest);
    }
  }

  private void checkTable(Path directory, long newest) throws DamageException, IOException {
    try (SnapshotReader reader = open()) {
      SnapshotMeta meta = reader == null ? null : reader.load();
      if (meta == null || meta.getLastIncludedIndex() != newest) {
        throw new DamageException("the table of the snapshot " + directory + " is damaged");
      }
    } catch (RuntimeException e) { // jraft throws this if the table cannot be parsed.
      throw new DamageException("the table of the snapshot " + directory + " is damaged: " + e);
    }
  }
}
