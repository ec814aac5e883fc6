package io.cairn.statereader.rows;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.library.RocksLibrary;
import io.cairn.storage.snapshot.BlockCopies;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SnapshotFile;
import io.cairn.storage.snapshot.SnapshotReader;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.snapshot.UploadSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.CompressionType;
import org.rocksdb.EnvOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;
import org.rocksdb.SstFileWriter;
import org.rocksdb.StringAppendOperator;

/** Compares the reader of stored rows with RocksDB itself, on random histories of a database. */
@Tag("slow")
class StoredRowsTest {
  private static final byte[] END = {-1};

  @TempDir Path directory;

  @Test
  void readsAndSkipsAsRocksDbDoes() throws Exception {
    RocksLibrary.load();
    long first = Long.getLong("seed", new Random().nextLong(Long.MAX_VALUE / 2));
    for (long seed = first; seed < first + Integer.getInteger("seeds", 4); seed++) {
      Random random = new Random(seed);
      Path task =
          Files.createDirectories(directory.resolve("task" + seed).resolve("db")).getParent();
      NavigableMap<String, String> expected = randomDatabase(task.resolve("db"), random);
      try (BlobStore store = new InMemoryBlobStore();
          SnapshotReader reader = new SnapshotReader(store, "job", BlockCopies.none())) {
        StoredRows stored = new StoredRows(reader, "t/0", upload(store, task));
        Map<String, String> read = new LinkedHashMap<>();
        for (RowCursor rows = stored.rows("default", new byte[0], END, 1 << 20); rows.next(); ) {
          assertNull(read.put(hex(rows.key()), hex(rows.value())));
        }
        assertIterableEquals(expected.entrySet(), read.entrySet(), "-Dseed=" + seed);
        RowCursor.Seekable rows = stored.rows("default", new byte[0], END, 1 << 20);
        for (int at = random.nextInt(50); ; at += 1 + random.nextInt(100)) {
          rows.skipTo(key(at));
          Map.Entry<String, String> next = expected.ceilingEntry(hex(key(at)));
          assertEquals(
              next,
              rows.next() ? Map.entry(hex(rows.key()), hex(rows.value())) : null,
              "-Dseed=" + seed);
          if (next == null) {
            break;
          }
          at = ByteBuffer.wrap(rows.key()).getInt();
        }
      }
    }
  }

  /** File names have six digits at first. A task that flushes often reaches seven within days. */
  @ParameterizedTest
  @ValueSource(longs = {999_990, (1L << 32) - 10})
  void readsFilesWhoseNumbersPassALimit(long number) throws Exception {
    RocksLibrary.load();
    Path database = Files.createDirectories(directory.resolve("db"));
    try (Options options = new Options().setCreateIfMissing(true)) {
      RocksDB.open(options, database.toString()).close();
    }
    // RocksDB deletes a file that its manifest does not list, and continues after its number.
    Files.createFile(database.resolve(number + ".sst"));
    NavigableMap<String, String> expected = randomDatabase(database, new Random(1));
    assertTrue(
        Stream.of(database.toFile().list((parent, name) -> name.endsWith(".sst")))
            .anyMatch(name -> Long.parseLong(name.replace(".sst", "")) > number + 10));
    try (BlobStore store = new InMemoryBlobStore();
        SnapshotReader reader = new SnapshotReader(store, "job", BlockCopies.none())) {
      StoredRows stored = new StoredRows(reader, "t/0", upload(store, directory));
      Map<String, String> read = new TreeMap<>();
      for (RowCursor rows = stored.rows("default", new byte[0], END, 1 << 20); rows.next(); ) {
        read.put(hex(rows.key()), hex(rows.value()));
      }
      assertEquals(expected, read);
    }
  }

  @Test
  void sortsMoreRowsThanFitIntoMemoryAndKeepsTheOrderOfEqualKeys() throws IOException {
    Random random = new Random(1);
    List<int[]> expected = new ArrayList<>();
    try (RowSorter sorter = new RowSorter(directory, 100_000)) {
      for (int i = 0; i < 20_000; i++) {
        expected.add(new int[] {random.nextInt(500), i});
        sorter.add(key(expected.get(i)[0]), key(i));
      }
      expected.sort(Comparator.comparingInt(row -> row[0]));
      List<String> sorted = new ArrayList<>();
      for (RowCursor rows = sorter.sorted(); rows.next(); ) {
        sorted.add(hex(rows.key()) + hex(rows.value()));
      }
      assertIterableEquals(
          expected.stream().map(row -> hex(key(row[0])) + hex(key(row[1]))).toList(), sorted);
      assertArrayEquals(new String[0], directory.toFile().list(), "the file has no name");
    }
  }

  private static NavigableMap<String, String> randomDatabase(Path path, Random random)
      throws RocksDBException {
    CompressionType[] compressions = {
      CompressionType.LZ4_COMPRESSION, CompressionType.SNAPPY_COMPRESSION
    };
    BlockBasedTableConfig tables =
        new BlockBasedTableConfig()
            .setBlockSize(256)
            .setFormatVersion(5 + random.nextInt(3))
            .setIndexBlockRestartInterval(1 + random.nextInt(3));
    try (StringAppendOperator append = new StringAppendOperator("");
        Options options =
            new Options()
                .setCreateIfMissing(true)
                .setDisableAutoCompactions(true)
                .setTargetFileSizeBase(4096)
                .setMergeOperator(append)
                .setCompressionType(compressions[random.nextInt(2)])
                .setTableFormatConfig(tables);
        FlushOptions flush = new FlushOptions();
        RocksDB db = RocksDB.open(options, path.toString())) {
      for (int round = 0; round < 8; round++) {
        for (int i = 0; i < 600; i++) {
          change(db, random);
        }
        // A snapshot makes a compaction keep range tombstones and several versions of a key.
        Snapshot kept = random.nextBoolean() ? db.getSnapshot() : null;
        for (int i = 0; i < 300; i++) {
          change(db, random);
        }
        db.flush(flush);
        if (random.nextInt(3) == 0) {
          int from = random.nextInt(2_000);
          db.compactRange(key(from), key(from + 500));
        }
        db.releaseSnapshot(kept);
        if (random.nextInt(3) == 0) {
          ingest(db, options, path.resolveSibling("ingested.sst"), random);
        }
      }
      NavigableMap<String, String> rows = new TreeMap<>();
      try (RocksIterator at = db.newIterator()) {
        for (at.seekToFirst(); at.isValid(); at.next()) {
          rows.put(hex(at.key()), hex(at.value()));
        }
      }
      return rows;
    }
  }

  private static void change(RocksDB db, Random random) throws RocksDBException {
    int key = random.nextInt(2_000);
    byte[] value =
        ("v" + random.nextInt()).repeat(random.nextInt(4)).getBytes(StandardCharsets.UTF_8);
    int choice = random.nextInt(100);
    if (choice < 50) {
      db.put(key(key), value);
    } else if (choice < 85) {
      db.merge(key(key), value);
    } else if (choice < 99) {
      db.delete(key(key));
    } else {
      db.deleteRange(key(key), key(key + 1 + random.nextInt(200)));
    }
  }

  private static void ingest(RocksDB db, Options options, Path file, Random random)
      throws RocksDBException {
    try (EnvOptions env = new EnvOptions();
        SstFileWriter writer = new SstFileWriter(env, options);
        IngestExternalFileOptions how = new IngestExternalFileOptions()) {
      writer.open(file.toString());
      for (int key = random.nextInt(1_000); key < 1_500; key += 1 + random.nextInt(20)) {
        writer.put(key(key), key(random.nextInt()));
      }
      writer.finish();
      db.ingestExternalFile(List.of(file.toString()), how);
    }
  }

  private static StoredSnapshot upload(BlobStore store, Path task) throws Exception {
    List<SnapshotFile> files = new ArrayList<>();
    try (Stream<Path> all = Files.list(task.resolve("db"))) {
      for (Path file : all.toList()) {
        files.add(
            LocalSnapshot.describe(task, "db/" + file.getFileName(), UUID.randomUUID(), false));
      }
    }
    try (SegmentUploader uploader =
        new SegmentUploader(store, UploadSettings.ofBytesPerSecond(0))) {
      uploader.start();
      LocalSnapshot local = new LocalSnapshot(task, files);
      return uploader
          .upload(new UploadRequest("job", 1, 1, "a", "t/0", local, null, UploadListener.NONE))
          .get();
    }
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}
