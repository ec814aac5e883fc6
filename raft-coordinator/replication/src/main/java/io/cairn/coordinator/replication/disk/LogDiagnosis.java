package io.cairn.coordinator.replication.disk;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.StringAppendOperator;

/**
 * Finds out why RocksDB fails on the Raft log. jraft discards the reason, so this class opens the
 * log again. It decides by RocksDB's status codes and by looking at the files. It never decides by
 * the text of a message, which the C library translates.
 */
final class LogDiagnosis {
  /** The longest content of the file {@code CURRENT} that can be the name of a manifest. */
  private static final int MAX_NAME_BYTES = 64;

  private LogDiagnosis() {}

  /**
   * Checks that a log with data still has its manifest, the list of its files. Call this before the
   * log is opened. RocksDB would begin an empty log in its place, or report a failure of the disk.
   */
  static void requireManifest(Path log) throws DamageException, IOException {
    if (!ReplicaFiles.exists(log)) {
      return;
    }
    Path current = log.resolve("CURRENT");
    if (!ReplicaFiles.exists(current)) {
      try (DirectoryStream<Path> data = Files.newDirectoryStream(log, "*.{log,sst}")) {
        if (data.iterator().hasNext()) {
          throw new DamageException(where(log) + " is damaged: its file CURRENT is missing");
        }
      }
      return;
    }
    String name =
        Files.size(current) > MAX_NAME_BYTES
            ? ""
            : Files.readString(current, StandardCharsets.ISO_8859_1).strip();
    if (!name.matches("MANIFEST-[0-9]+")) {
      throw new DamageException(where(log) + " is damaged: its file CURRENT names no manifest");
    }
    if (!ReplicaFiles.exists(log.resolve(name))) {
      throw new DamageException(where(log) + " is damaged: its file " + name + " is missing");
    }
  }

  /** Returns why the log has just failed to open. */
  static Refusal of(Path log) {
    Set<String> before = names(log);
    try {
      open(log, true); // This finds damage without changing the files.
    } catch (RocksDBException e) {
      // Reading takes no lock. Another user of the log may compact it meanwhile, and RocksDB
      // reports the files that have vanished as corruption. The next opening finds that lock.
      if (provesDamage(e) && names(log).equals(before)) {
        return new Refusal(Refusal.Kind.DAMAGED, where(log) + " is damaged: " + reason(e));
      }
    }
    try {
      open(log, false);
      return new Refusal(
          Refusal.Kind.OTHER,
          where(log) + " opened only at the second try; an earlier line of the log has the cause");
    } catch (RocksDBException e) {
      return new Refusal(Refusal.Kind.OTHER, where(log) + " cannot be opened: " + reason(e));
    }
  }

  /** Returns the names of the log's files with data, or none if they cannot be listed. */
  private static Set<String> names(Path log) {
    String[] names = log.toFile().list((directory, name) -> name.matches(".*[.](log|sst)"));
    return names == null ? Set.of() : Set.of(names);
  }

  /** Returns whether RocksDB has found wrong content, as opposed to being unable to look. */
  static boolean provesDamage(RocksDBException failure) {
    Status status = failure.getStatus();
    return status != null && status.getCode() == Status.Code.Corruption;
  }

  /** Returns RocksDB's message as one line. A full disk is named in English in every locale. */
  static String reason(RocksDBException failure) {
    Status status = failure.getStatus();
    String text = String.valueOf(failure.getMessage()).replace('\n', ' ');
    return status != null && status.getSubCode() == Status.SubCode.NoSpace
        ? "No space left on the disk (" + text + ")"
        : text;
  }

  private static void open(Path log, boolean readOnly) throws RocksDBException {
    LogOptions.install();
    try (DBOptions options =
            StorageOptionsFactory.getRocksDBOptions(null, RocksDBLogStorage.class);
        StringAppendOperator merge = new StringAppendOperator();
        ColumnFamilyOptions family =
            new ColumnFamilyOptions().useFixedLengthPrefixExtractor(8).setMergeOperator(merge)) {
      List<ColumnFamilyHandle> handles = new ArrayList<>();
      List<ColumnFamilyDescriptor> families =
          List.of(
              new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, family),
              new ColumnFamilyDescriptor("Configuration".getBytes(StandardCharsets.UTF_8), family));
      RocksDB opened =
          readOnly
              ? RocksDB.openReadOnly(options, log.toString(), families, handles)
              : RocksDB.open(options, log.toString(), families, handles);
      opened.close();
    }
  }

  private static String where(Path log) {
    return "the Raft log in " + log;
  }
}
