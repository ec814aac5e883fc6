package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;

/** Finds a last line without a line break, which the file's writer may not have finished. */
final class LastLine {
  /** The first search covers this many bytes at the end of the file, which hold a usual line. */
  private static final long TAIL_BYTES = 1 << 12;

  private LastLine() {}

  /**
   * Such a line while it waits.
   *
   * @param content the {@link Fingerprint} of the file with this line
   */
  record Waiting(FileSplit split, long content) {}

  /**
   * Returns the offset at which the whole records of a split end. That is the split's own end,
   * unless the file is plain text and its last line has no line break.
   */
  static long endOfWholeRecords(FileSplit split, BlobInput bytes, ReadFormat<?> format)
      throws IOException {
    if (split.left() == 0 || endsLine(bytes, split.to()) || Compression.of(bytes).isPresent()) {
      return split.to();
    }
    RecordFile<?> file;
    try {
      file = format.open(bytes);
    } catch (IOException | RuntimeException reportedWhenItIsRead) {
      return split.to();
    }
    return file.lineOf(0) == 0 ? split.to() : beginOfLastRecord(split, file);
  }

  /** In little-endian UTF-16, a zero follows the byte of the line break. */
  private static boolean endsLine(BlobInput bytes, long end) throws IOException {
    byte[] last = new byte[(int) Math.min(2, end)];
    bytes.readFully(end - last.length, last, 0, last.length);
    byte character = last[last.length - 1] == 0 ? last[0] : last[last.length - 1];
    return character == '\n' || character == '\r';
  }

  private static long beginOfLastRecord(FileSplit split, RecordFile<?> file) throws IOException {
    long first = Math.max(split.from(), file.begin());
    for (long tail = TAIL_BYTES; ; tail *= 16) {
      long from = Math.max(first, split.to() - tail);
      long last = split.from();
      try (RecordReader<?> records = file.from(from)) {
        while (records.position() < split.to()) {
          last = records.position();
          skip(records);
        }
      }
      if (last > split.from() || from == first) {
        return last;
      }
    }
  }

  private static void skip(RecordReader<?> records) throws IOException {
    try {
      var unused = records.next();
    } catch (BrokenRecordException reportedWhenItIsRead) {
      // The reader has moved past the record.
    }
  }
}
