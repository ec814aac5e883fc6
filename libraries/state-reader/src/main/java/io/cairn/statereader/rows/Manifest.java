package io.cairn.statereader.rows;

import io.cairn.storage.snapshot.SnapshotReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the live SST files of each column family by replaying RocksDB's manifest. The manifest is a
 * log of edits. RocksDB defines its formats in {@code db/log_format.h} and {@code
 * db/version_edit.h}.
 */
final class Manifest {
  static final String DEFAULT_FAMILY = "default";

  private static final int LOG_BLOCK_BYTES = 32 << 10;
  private static final int LOG_HEADER_BYTES = 7;
  private static final int FULL_RECORD = 1;
  private static final int LAST_FRAGMENT = 4;

  private static final int COMPARATOR = 1;
  private static final int COMPACT_CURSOR = 5;
  private static final int DELETED_FILE = 6;
  private static final int NEW_FILE = 103;
  private static final int FAMILY = 200;
  private static final int FAMILY_ADDED = 201;
  private static final int FAMILY_DROPPED = 202;
  private static final int ATOMIC_GROUP = 300;
  private static final int END_OF_FILE_FIELDS = 1;

  /** The tags of counters, such as the next file number, which a reader does not need. */
  private static final Set<Integer> COUNTERS = Set.of(2, 3, 4, 9, 10, 203);

  /** A tag with this bit is followed by a length, and readers may skip it. */
  private static final int IGNORABLE = 1 << 13;

  /**
   * A live SST file.
   *
   * @param smallest the first key, which may be the start of a range tombstone
   * @param until the first key after the file's range
   * @param sequence the sequence number of all entries if they have the same one, and otherwise 0.
   *     RocksDB gives such a number to a file that it ingests, without changing the file.
   */
  @SuppressWarnings("ArrayRecordComponent") // Nothing changes the keys or compares these records.
  record LiveFile(int level, long number, byte[] smallest, byte[] until, long sequence) {}

  private static final class Edit {
    private int family;
    private @Nullable String added;
    private boolean dropped;
    private int restOfGroup;
    private final List<Long> deleted = new ArrayList<>();
    private final List<LiveFile> created = new ArrayList<>();
  }

  private final Map<Integer, String> names = new HashMap<>(Map.of(0, DEFAULT_FAMILY));
  private final Map<Integer, Map<Long, LiveFile>> files = new HashMap<>();

  /** The edits of an atomic group, which count only once the group is complete. */
  private final List<Edit> group = new ArrayList<>();

  private Manifest() {}

  /** A column family, with the id by which write batches name it. */
  record Family(int id, List<LiveFile> files) {}

  /** Returns the column families by name. */
  static Map<String, Family> read(SnapshotReader.StoredFile file) throws IOException {
    Manifest manifest = new Manifest();
    SnapshotReader.Input input = file.open();
    ByteArrayOutputStream record = new ByteArrayOutputStream();
    for (long start = 0; start < file.length(); start += LOG_BLOCK_BYTES) {
      byte[] block = input.read(start, Math.min(LOG_BLOCK_BYTES, file.length() - start));
      for (int at = 0; at + LOG_HEADER_BYTES <= block.length; ) {
        int length = (block[at + 4] & 0xff) | (block[at + 5] & 0xff) << 8;
        int type = block[at + 6];
        at += LOG_HEADER_BYTES + length;
        if (type == 0 || at > block.length) {
          break; // This is padding, or a record that was being written when the snapshot was taken.
        }
        record.write(block, at - length, length);
        if (type == FULL_RECORD || type == LAST_FRAGMENT) {
          manifest.apply(edit(new LittleEndian(record.toByteArray(), 0)));
          record.reset();
        }
      }
    }
    Map<String, Family> live = new TreeMap<>();
    manifest.names.forEach(
        (id, name) -> live.put(name, new Family(id, List.copyOf(manifest.filesOf(id).values()))));
    return live;
  }

  private Map<Long, LiveFile> filesOf(int family) {
    return files.computeIfAbsent(family, id -> new TreeMap<>());
  }

  private void apply(Edit last) {
    group.add(last);
    if (last.restOfGroup > 0) {
      return;
    }
    for (Edit edit : group) {
      if (edit.added != null) {
        names.put(edit.family, edit.added);
      }
      if (edit.dropped) {
        names.remove(edit.family);
      }
      Map<Long, LiveFile> live = filesOf(edit.family);
      edit.deleted.forEach(live::remove);
      edit.created.forEach(file -> live.put(file.number(), file));
    }
    group.clear();
  }

  private static Edit edit(LittleEndian in) throws IOException {
    Edit edit = new Edit();
    while (in.hasMore()) {
      int tag = in.varInt();
      switch (tag) {
        case FAMILY -> edit.family = in.varInt();
        case FAMILY_ADDED -> edit.added = new String(in.string(), StandardCharsets.UTF_8);
        case FAMILY_DROPPED -> edit.dropped = true;
        case ATOMIC_GROUP -> edit.restOfGroup = in.varInt();
        case NEW_FILE -> edit.created.add(liveFile(in));
        case DELETED_FILE -> {
          in.varInt(); // the level
          edit.deleted.add(in.varLong());
        }
        default -> skip(tag, in);
      }
    }
    return edit;
  }

  private static void skip(int tag, LittleEndian in) throws IOException {
    boolean hasNumber = COUNTERS.contains(tag) || tag == COMPACT_CURSOR;
    boolean hasString = tag == COMPARATOR || tag == COMPACT_CURSOR || (tag & IGNORABLE) != 0;
    if (!hasNumber && !hasString) {
      throw StoredRows.unsupported("the manifest entry " + tag);
    }
    if (hasNumber) {
      in.varLong();
    }
    if (hasString) {
      in.string();
    }
  }

  private static LiveFile liveFile(LittleEndian in) {
    int level = in.varInt();
    long number = in.varLong();
    in.varLong(); // the file's size
    byte[] smallest = in.string();
    byte[] largest = in.string();
    long firstSequence = in.varLong();
    long lastSequence = in.varLong();
    while (in.varInt() != END_OF_FILE_FIELDS) {
      in.string();
    }
    // The highest sequence number marks the end of a range tombstone, which is exclusive. In all
    // other cases, a zero byte after the largest key gives the first key that is outside the file.
    int length = largest.length - SstBlock.SUFFIX_BYTES;
    boolean exclusive = LittleEndian.longAt(largest, length) >> Byte.SIZE == -1;
    byte[] last = Arrays.copyOf(largest, length);
    return new LiveFile(
        level,
        number,
        Arrays.copyOf(smallest, smallest.length - SstBlock.SUFFIX_BYTES),
        exclusive ? last : Arrays.copyOf(last, length + 1),
        firstSequence == lastSequence ? lastSequence : 0);
  }
}
