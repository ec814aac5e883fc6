package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A packed file, read as what it holds. It cannot be entered in the middle, so all its records
 * begin at its first byte, one task reads them, and the byte of what it holds tells them apart. Of
 * the task's thread.
 *
 * @param <T> the record type
 */
public final class CompressedFile<T> implements RecordFile<T> {
  private final long length;
  private final RecordFile<T> content;
  private final DecompressedInput unpacked;

  /** Where the record begins that was read last, in what it holds. */
  private long last;

  private CompressedFile(long length, RecordFile<T> content, DecompressedInput unpacked) {
    this.length = length;
    this.content = content;
    this.unpacked = unpacked;
  }

  /**
   * Opens what a packed file holds, and any other file as it is.
   *
   * @param format of the content; must not need its length before it was read to its end
   * @throws IOException also if it is compressed in a way for which there is no {@link Compression}
   */
  public static <T> RecordFile<T> open(BlobInput file, ReadFormat<T> format) throws IOException {
    Optional<Compression> compression = Compression.of(file);
    if (compression.isPresent()) {
      return open(file, compression.get(), format);
    }
    Optional<String> other = UnsupportedCompression.of(file);
    if (other.isPresent()) {
      throw new IOException(
          "it is compressed with " + other.get() + ", and only gzip and zstd can be read");
    }
    return format.open(file);
  }

  static <T> RecordFile<T> open(BlobInput file, Compression compression, ReadFormat<T> format)
      throws IOException {
    DecompressedInput unpacked = new DecompressedInput(file, compression);
    return new CompressedFile<>(file.length(), format.open(unpacked), unpacked);
  }

  @Override
  public long begin() {
    return 0;
  }

  @Override
  public RecordReader<T> from(long octet) throws IOException {
    return at(octet, 0);
  }

  @Override
  public RecordReader<T> at(long octet, long index) throws IOException {
    return new Reader(octet > 0 ? null : content.at(Math.max(index, content.begin()), 0));
  }

  /** Of the record that was read last: only that one can be meant. */
  @Override
  public long lineOf(long octet) throws IOException {
    return content.lineOf(last);
  }

  private final class Reader implements RecordReader<T> {
    private final @Nullable RecordReader<T> records;

    /**
     * @param records null if there are none
     */
    Reader(@Nullable RecordReader<T> records) {
      this.records = records;
    }

    @Override
    public long position() {
      return records == null || records.position() >= unpacked.length() ? length : 0;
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
