package io.cairn.statereader.rows;

import io.airlift.compress.Decompressor;
import io.airlift.compress.lz4.Lz4Decompressor;
import io.airlift.compress.snappy.SnappyDecompressor;
import io.cairn.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads one SST file in RocksDB's block-based format, which RocksDB defines in {@code
 * table/format.cc}. RocksDB's checksums are not verified, because those of the snapshot cover the
 * same bytes. Only one thread may use an instance.
 */
final class SstTable {
  private static final long MAGIC = 0x88e241b785f4cff7L;
  private static final int FOOTER_BYTES = 53;
  private static final int OLDEST_VERSION = 2;
  private static final int NEWEST_VERSION = 7;

  /** From this version on, the footer has only the size of the block that lists all others. */
  private static final int SHORT_FOOTER_VERSION = 6;

  private static final int METAINDEX_SIZE_AT = 13;
  private static final int VERSION_AT = FOOTER_BYTES - Long.BYTES - Integer.BYTES;
  private static final String INDEX = "rocksdb.index";
  private static final int SNAPPY = 1;
  private static final int LZ4 = 4;

  private final SnapshotReader.Input input;
  private final Map<String, SstBlock.Handle> blocks = new HashMap<>();

  SstTable(SnapshotReader.StoredFile file) throws IOException {
    this.input = file.open();
    long footerAt = file.length() - FOOTER_BYTES;
    byte[] footer = input.read(footerAt, FOOTER_BYTES);
    int version = LittleEndian.intAt(footer, VERSION_AT);
    if (LittleEndian.longAt(footer, FOOTER_BYTES - Long.BYTES) != MAGIC
        || version < OLDEST_VERSION
        || version > NEWEST_VERSION) {
      throw StoredRows.unsupported("an SST file of version " + version);
    }
    SstBlock.Handle list;
    if (version >= SHORT_FOOTER_VERSION) {
      int size = LittleEndian.intAt(footer, METAINDEX_SIZE_AT);
      list = new SstBlock.Handle(footerAt - SstBlock.TRAILER_BYTES - size, size);
    } else {
      LittleEndian in = new LittleEndian(footer, 1);
      list = SstBlock.Handle.read(in);
      blocks.put(INDEX, SstBlock.Handle.read(in));
    }
    for (SstBlock entry = new SstBlock(read(list), 0, true); entry.next(); ) {
      blocks.put(new String(entry.key(), StandardCharsets.UTF_8), entry.handle());
    }
  }

  /** Returns the index, which maps an upper bound of each data block's keys to that block. */
  SstBlock index() throws IOException {
    Set<String> enabled = new HashSet<>();
    for (SstBlock entry = new SstBlock(read("rocksdb.properties"), 0, true); entry.next(); ) {
      byte[] value = entry.value();
      if (value.length > 0 && value[0] != 0) {
        enabled.add(new String(entry.key(), StandardCharsets.UTF_8));
      }
    }
    if (enabled.contains("rocksdb.block.based.table.index.type")) {
      throw StoredRows.unsupported("an SST file with another kind of index");
    }
    return new SstBlock(
        read(INDEX),
        enabled.contains("rocksdb.index.key.is.user.key") ? 0 : SstBlock.SUFFIX_BYTES,
        !enabled.contains("rocksdb.index.value.is.delta.encoded"));
  }

  /** Returns the range tombstones, each with its start as the key and its end as the value. */
  @Nullable SstBlock rangeTombstones() throws IOException {
    SstBlock.Handle handle = blocks.get("rocksdb.range_del");
    return handle == null ? null : data(handle);
  }

  SstBlock data(SstBlock.Handle handle) throws IOException {
    return new SstBlock(read(handle), SstBlock.SUFFIX_BYTES, true);
  }

  private byte[] read(String name) throws IOException {
    SstBlock.Handle handle = blocks.get(name);
    if (handle == null) {
      throw StoredRows.unsupported("an SST file without the block " + name);
    }
    return read(handle);
  }

  private byte[] read(SstBlock.Handle handle) throws IOException {
    byte[] stored = input.read(handle.offset(), handle.size() + 1);
    int size = stored.length - 1;
    int compression = stored[size];
    if (compression == 0) {
      return Arrays.copyOf(stored, size);
    }
    if (compression != LZ4 && compression != SNAPPY) {
      throw StoredRows.unsupported("the compression type " + compression);
    }
    // Both forms begin with the uncompressed size, which is part of Snappy's own format.
    LittleEndian in = new LittleEndian(stored, 0);
    byte[] plain = new byte[in.varInt()];
    int from = compression == LZ4 ? in.position() : 0;
    Decompressor codec = compression == LZ4 ? new Lz4Decompressor() : new SnappyDecompressor();
    if (codec.decompress(stored, from, size - from, plain, 0, plain.length) != plain.length) {
      throw new IOException("a block of an SST file is shorter than it says");
    }
    return plain;
  }
}
