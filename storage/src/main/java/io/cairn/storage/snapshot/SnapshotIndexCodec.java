package io.cairn.storage.snapshot;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Serializes a {@link SnapshotIndex}, in the envelope of {@link SealedBytes}.
 *
 * <p>The body is a table of segment paths, followed by the list of files. Each block is described
 * by four numbers: the position of its segment in that table, its offset, its length and its
 * CRC32C.
 *
 * <p>Version 2 is written only for a snapshot that {@linkplain SnapshotFile#needsVersion2 needs
 * it}. Its body begins with the location of the parent index, if there is one. A file whose number
 * of blocks is {@value #INHERITED} has the blocks that the parent lists for it.
 */
final class SnapshotIndexCodec {
  private static final String MAGIC = "CRNINDX1";
  private static final String MAGIC_2 = "CRNINDX2";
  private static final int INHERITED = -1;
  private static final int BLOCK_BYTES = 4 + 8 + 4 + 4;
  private static final int MINIMUM_FILE_BYTES = SnapshotFileCodec.MINIMUM_BYTES + 4;

  private SnapshotIndexCodec() {}

  /**
   * An index as it is stored.
   *
   * @param files all files, in order
   * @param own the files whose blocks this index lists itself
   */
  record Decoded(
      List<SnapshotFile> files, SnapshotIndex own, SnapshotIndex.@Nullable Location parent) {

    /** Returns the whole index. {@code inherited} are the files of the parent. */
    SnapshotIndex with(List<SnapshotIndex.StoredFile> inherited, SealedBytes.Origin origin)
        throws CorruptSnapshotException {
      Map<SnapshotFile, SnapshotIndex.StoredFile> known = new HashMap<>();
      inherited.forEach(stored -> known.put(stored.file(), stored));
      own.files().forEach(stored -> known.put(stored.file(), stored));
      List<SnapshotIndex.StoredFile> all = new ArrayList<>();
      Set<String> names = new HashSet<>();
      for (SnapshotFile file : files) {
        SnapshotIndex.StoredFile stored = known.get(file);
        if (stored == null || !names.add(file.name())) {
          throw origin.corrupt(0, file.name() + " is listed twice, or not by the parent index");
        }
        all.add(stored);
      }
      own.files().forEach(stored -> names.remove(stored.file().name()));
      return new SnapshotIndex(
          all, parent == null ? null : new SnapshotIndex.Parent(parent, names));
    }
  }

  static byte[] encode(SnapshotIndex index) {
    SnapshotIndex.Parent parent = index.parent();
    Set<String> inherited = parent == null ? Set.of() : parent.names();
    TreeSet<String> table = new TreeSet<>();
    for (SnapshotIndex.StoredFile stored : index.files()) {
      if (!inherited.contains(stored.file().name())) {
        table.addAll(stored.segments());
      }
    }
    List<String> segments = List.copyOf(table);
    boolean second = parent != null || index.needsVersion2();
    return SealedBytes.seal(
        second ? MAGIC_2 : MAGIC,
        out -> {
          if (second) {
            writeParent(parent, out);
          }
          out.writeInt(segments.size());
          for (String segment : segments) {
            out.writeUTF(segment);
          }
          out.writeInt(index.files().size());
          for (SnapshotIndex.StoredFile stored : index.files()) {
            SnapshotFileCodec.write(stored.file(), out);
            if (inherited.contains(stored.file().name())) {
              out.writeInt(INHERITED);
            } else {
              writeBlocks(stored.blocks(), segments, out);
            }
          }
        });
  }

  private static void writeParent(SnapshotIndex.@Nullable Parent parent, DataOutputStream out)
      throws IOException {
    out.writeBoolean(parent != null);
    if (parent != null) {
      out.writeUTF(parent.location().segment());
      out.writeLong(parent.location().offset());
      out.writeInt(parent.location().length());
      out.writeInt(parent.location().crc32c());
    }
  }

  private static void writeBlocks(
      List<SnapshotIndex.Block> blocks, List<String> segments, DataOutputStream out)
      throws IOException {
    out.writeInt(blocks.size());
    for (SnapshotIndex.Block block : blocks) {
      out.writeInt(Collections.binarySearch(segments, block.segment()));
      out.writeLong(block.offset());
      out.writeInt(block.length());
      out.writeInt(block.crc32c());
    }
  }

  /** Decodes an index. The origin is used in error messages. */
  static Decoded decode(byte[] bytes, SealedBytes.Origin origin) throws CorruptSnapshotException {
    boolean first = SealedBytes.hasMagic(MAGIC, bytes);
    return SealedBytes.unseal(
        first ? MAGIC : MAGIC_2,
        bytes,
        origin,
        in ->
            read(
                in,
                !first && in.readBoolean()
                    ? new SnapshotIndex.Location(
                        in.readUTF(), in.readLong(), in.readInt(), in.readInt())
                    : null));
  }

  private static Decoded read(DataInputStream in, SnapshotIndex.@Nullable Location parent)
      throws IOException {
    int segmentCount = SealedBytes.readCount(in, Short.BYTES);
    List<String> segments = new ArrayList<>(segmentCount);
    for (int i = 0; i < segmentCount; i++) {
      segments.add(in.readUTF());
    }
    int fileCount = SealedBytes.readCount(in, MINIMUM_FILE_BYTES);
    List<SnapshotFile> files = new ArrayList<>(fileCount);
    List<SnapshotIndex.StoredFile> own = new ArrayList<>();
    for (int i = 0; i < fileCount; i++) {
      SnapshotFile file = SnapshotFileCodec.read(in);
      files.add(file);
      int blockCount = in.readInt();
      if (parent != null && blockCount == INHERITED) {
        continue;
      }
      if (blockCount < 0 || (long) blockCount * BLOCK_BYTES > in.available()) {
        throw new IOException("impossible count " + blockCount);
      }
      List<SnapshotIndex.Block> blocks = new ArrayList<>(blockCount);
      for (int b = 0; b < blockCount; b++) {
        String segment = segments.get(in.readInt());
        blocks.add(new SnapshotIndex.Block(segment, in.readLong(), in.readInt(), in.readInt()));
      }
      own.add(new SnapshotIndex.StoredFile(file, blocks));
    }
    return new Decoded(files, new SnapshotIndex(own), parent);
  }
}
