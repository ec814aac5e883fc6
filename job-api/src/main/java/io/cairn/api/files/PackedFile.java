package io.cairn.api.files;

import io.cairn.api.Internal;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;

/**
 * The former name of {@link CompressedFile}.
 *
 * @param <T> the record type
 * @deprecated use {@link CompressedFile}
 */
@Deprecated(since = "0.4.0")
@Internal
public final class PackedFile<T> implements RecordFile<T> {
  private final RecordFile<T> file;

  private PackedFile(RecordFile<T> file) {
    this.file = file;
  }

  /** Calls {@link CompressedFile#open}. The connectors in jars of earlier releases use it. */
  public static <T> RecordFile<T> open(BlobInput file, ReadFormat<T> format) throws IOException {
    RecordFile<T> opened = CompressedFile.open(file, format);
    return opened instanceof CompressedFile ? new PackedFile<>(opened) : opened;
  }

  @Override
  public long begin() {
    return file.begin();
  }

  @Override
  public RecordReader<T> from(long position) throws IOException {
    return file.from(position);
  }

  @Override
  public RecordReader<T> at(long position, long index) throws IOException {
    return file.at(position, index);
  }

  @Override
  public long lineOf(long position) throws IOException {
    return file.lineOf(position);
  }
}
