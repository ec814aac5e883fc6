package io.cairn.storage.snapshot;

/**
 * Defines the segment file format. A <i>segment</i> is a file in the blob store that holds the data
 * of one or more snapshots. It has two kinds of entries. A <i>block</i> is a piece of a snapshot's
 * file. An <i>index</i> lists the locations of all blocks of one snapshot.
 *
 * <p>The numbers in parentheses below are sizes in bytes. All numbers in the file are big-endian.
 *
 * <pre>
 * header    "CRNSEG01" (8)
 * entry*    kind (1), length (4), CRC32C (4), content    kind 0: a block, kind 1: an index
 * footer    "CRNFOOT1" (8), number of entries (4),
 *           for each entry: kind (1), content offset (8), length (4), CRC32C (4),
 *           CRC32C of the footer up to here (4)
 * trailer   footer offset (8), footer length (4), CRC32C of these 12 bytes (4), "CRNSEGND" (8)
 * </pre>
 *
 * <p>A restore does not read the header, the footer or the trailer, because the checkpoint's
 * metadata tells it where each index is. Those three parts allow a tool to verify a segment without
 * any other information.
 *
 * <p>An {@linkplain AppendedSegments open segment} begins with "CRNSEG02". It also has entries of
 * kind 2, which are padding. It has no footer and no trailer while it is written, or if its writer
 * has failed. Its last entry may then be cut off.
 *
 * <p>In a segment whose name says so, each group of snapshots ends with an entry of kind 3, which
 * is an {@link AckRecord}.
 */
final class SegmentFormat {

  /** The maximum length of a block, 1 MiB. An upload thread holds a whole block in memory. */
  static final int MAX_BLOCK_BYTES = 1 << 20;

  static final String MAGIC = "CRNSEG01";
  static final String OPEN_MAGIC = "CRNSEG02";
  static final String FOOTER_MAGIC = "CRNFOOT1";
  static final String END_MAGIC = "CRNSEGND";

  static final int HEADER_BYTES = 8;
  static final int ENTRY_HEADER_BYTES = 1 + 4 + 4;
  static final int FOOTER_ENTRY_BYTES = 1 + 8 + 4 + 4;
  static final int TRAILER_BYTES = 8 + 4 + 4 + 8;

  private SegmentFormat() {}

  /** The kind of an entry. The format stores the code, not the ordinal. */
  enum Kind {
    BLOCK(0),
    INDEX(1),
    PADDING(2),
    ACKS(3);

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    int code() {
      return code;
    }

    static Kind of(int code) {
      for (Kind kind : values()) {
        if (kind.code == code) {
          return kind;
        }
      }
      throw new IllegalArgumentException("unknown kind of segment entry " + code);
    }
  }

  /**
   * The footer's description of one entry.
   *
   * @param offset the position of the entry's content, which follows the entry's header
   */
  record Entry(Kind kind, long offset, int length, int crc32c) {
    Entry {
      int max =
          kind == Kind.INDEX || kind == Kind.ACKS
              ? StoredSnapshot.MAX_INDEX_BYTES
              : MAX_BLOCK_BYTES;
      if (offset < HEADER_BYTES + ENTRY_HEADER_BYTES || length < 1 || length > max) {
        throw new IllegalArgumentException(
            "invalid segment entry at offset " + offset + " of length " + length);
      }
    }
  }
}
