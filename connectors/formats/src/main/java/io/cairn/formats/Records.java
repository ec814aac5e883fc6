package io.cairn.formats;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.ReadFormat;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordReader;
import io.cairn.storage.blob.BlobInput;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads local files without running a job. Use it to check an input before you submit a job, or to
 * check a job's output in a test.
 */
public final class Records {

  private Records() {}

  /**
   * Receives the records of a file.
   *
   * @param <T> the record type
   */
  @FunctionalInterface
  public interface Visitor<T> {
    void record(T record);

    /**
     * Handles a record that cannot be parsed. By default it throws an exception, which ends the
     * reading.
     *
     * @param line the line on which the record begins, or 0 if the format has no lines
     */
    default void broken(long line, String why) throws IOException {
      throw new IOException((line == 0 ? "" : line + ": ") + why);
    }
  }

  /** Reads a whole file and passes each record to the visitor. */
  public static <T> void forEach(Path file, ReadFormat<T> format, Visitor<? super T> visitor)
      throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      BlobInput input = new Local(channel, file, channel.size());
      RecordFile<T> records = format.open(input);
      try (RecordReader<T> reader = records.at(records.begin(), 0)) {
        while (reader.position() < input.length()) {
          long offset = reader.position();
          try {
            T record = reader.next();
            if (record != null) {
              visitor.record(record);
            }
          } catch (BrokenRecordException e) {
            visitor.broken(records.lineOf(offset), String.valueOf(e.getMessage()));
          }
        }
      }
    }
  }

  /**
   * Returns the records of all files in a directory, such as the {@code committed} directory of a
   * file sink. Returns an empty list if the directory does not exist. Files whose names begin with
   * a dot or an underscore hold metadata and are skipped.
   */
  public static <T> List<T> in(Path directory, ReadFormat<T> format) throws IOException {
    List<T> records = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file : files.filter(Records::isDataFile).sorted().toList()) {
          forEach(file, format, records::add);
        }
      }
    }
    return records;
  }

  private static boolean isDataFile(Path file) {
    String name = file.getFileName().toString();
    return !name.startsWith("_") && !name.startsWith(".") && Files.isRegularFile(file);
  }

  private record Local(FileChannel channel, Path file, long length) implements BlobInput {
    @Override
    public void readFully(long position, byte[] bytes, int offset, int length) throws IOException {
      ByteBuffer target = ByteBuffer.wrap(bytes, offset, length);
      while (target.hasRemaining()) {
        if (channel.read(target, position + length - target.remaining()) < 0) {
          throw new EOFException("it ends too early");
        }
      }
    }

    @Override
    public InputStream stream(long from) throws IOException {
      return Channels.newInputStream(FileChannel.open(file).position(from));
    }

    @Override
    public void close() {}
  }
}
