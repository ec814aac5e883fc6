package io.cairn.api.files;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Applies a function to each record of a file. It implements {@link ReadFormat#as}. */
record MappedFile<T, R>(RecordFile<T> file, ReadFormat.Mapping<? super T, ? extends R> mapping)
    implements RecordFile<R> {

  @Override
  public long begin() {
    return file.begin();
  }

  @Override
  public RecordReader<R> from(long offset) throws IOException {
    return new Mapped<>(file.from(offset), mapping);
  }

  @Override
  public RecordReader<R> at(long offset, long index) throws IOException {
    return new Mapped<>(file.at(offset, index), mapping);
  }

  @Override
  public long lineOf(long offset) throws IOException {
    return file.lineOf(offset);
  }

  private record Mapped<T, R>(
      RecordReader<T> reader, ReadFormat.Mapping<? super T, ? extends R> mapping)
      implements RecordReader<R> {

    @Override
    public long position() {
      return reader.position();
    }

    @Override
    public long index() {
      return reader.index();
    }

    @Override
    public @Nullable R next() throws IOException, BrokenRecordException {
      T record = reader.next();
      if (record == null) {
        return null;
      }
      try {
        return mapping.apply(record);
      } catch (Exception e) {
        throw new BrokenRecordException(e).in(String.valueOf(record));
      }
    }

    @Override
    public void close() throws IOException {
      reader.close();
    }
  }
}
