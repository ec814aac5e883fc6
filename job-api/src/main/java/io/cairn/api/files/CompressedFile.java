package io.cairn.api.files;

import io.cairn.api.Internal;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a compressed file. Such a file is not seekable, so one task reads all of it.
 * Only the task's thread may use this class.
 *
 * <p>A {@link RecordFile} locates each record by a byte offset and an index. Here the byte offset
 * is 0 for all records, and the index is the record's offset in the decompressed content.
 *
 * @param <T> the record type
 */
@Internal
public final class CompressedFile<T> implements RecordFile<T> {
  private final long length;
  private final RecordFile<T> content;
  private final DecompressedInput decompressed;

  /** The offset in the decompressed content of the record that was read last. */
  private long last;

  private CompressedFile(long length, RecordFile<T> content, DecompressedInput decompressed) {
    this.length = length;
    this.content = content;
    this.decompressed = decompressed;
  }

  /**
   * Opens a file in the given format, and decompresses it if it is compressed.
   *
   * @param format the format of the decompressed content. The format must work without knowing the
   *     content's length in advance.
   * @throws IOException if the file cannot be read, or if its compression is not supported
   */
  public static <T> RecordFile<T> open(BlobInput file, ReadFormat<T> format) throws IOException {
    Optional<Compression> compression = Compression.of(file);
    if (compression.isPresent()) {
      return open(file, compression.get(), format);
    }
    Optional<String> other = UnsupportedCompression.of(file);
    if (other.isPresent()) {
      throw new IOException(
          "the file is compressed with " + other.get() + ", and only gzip and zstd can be read");
    }
    return format.open(file);
  }

  static <T> RecordFile<T> open(BlobInput file, Compression compression, ReadFormat<T> format)
      throws IOException {
    DecompressedInput decompressed = new DecompressedInput(file, compression);
    return new CompressedFile<>(file.length(), format.open(decompressed), decompressed);
  }

  @Override
  public long begin() {
    return 0;
  }

  @Override
  public RecordReader<T> from(long offset) throws IOException {
    return at(offset, 0);
  }

  @Override
  public RecordReader<T> at(long offset, long index) throws IOException {
    return new Reader(offset > 0 ? null : content.at(Math.max(index, content.begin()), 0));
  }

  /**
   * Returns the line number of the record that was read last. The argument is ignored, because all
   * records have the same offset.
   */
  @Override
  public long lineOf(long offset) throws IOException {
    return content.lineOf(last);
  }

  private final class Reader implements RecordReader<T> {
    private final @Nullable RecordReader<T> records;

    /**
     * Wraps the reader of the decompressed content. If the argument is null, this reader has no
     * records.
     */
    Reader(@Nullable RecordReader<T> records) {
      this.records = records;
    }

    @Override
    public long position() {
      return records == null || records.position() >= decompressed.length() ? length : 0;
    }

    @Override
    public long index() {
      return records == null || position() > 0 ? 0 : records.position();
    }

    @Override
    public @Nullable T next() throws IOException, BrokenRecordException {
      if (records == null) {
        return null;
      }
      last = records.position();
      return records.next();
    }

    @Override
    public void close() throws IOException {
      if (records != null) {
        records.close();
      }
    }
  }
}
