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
 * Reads files of this machine without a job: an input before it is submitted, an output in a test.
 */
public final class Records {

  private Records() {}

  /**
   * Takes the records of a file.
   *
   * @param <T> the record type
   */
  @FunctionalInterface
  public interface Visitor<T> {
    void record(T record);

    /**
     * One cannot be understood. If nothing else is said, this ends the reading.
     *
     * @param line in which it begins; 0 if the format has no lines
     */
    default void broken(long line, String why) throws IOException {
      throw new IOException((line == 0 ? "" : line + ": ") + why);
    }
  }

  /** Reads a file from its beginning to its end. */
  public static <T> void forEach(Path file, ReadFormat<T> format, Visitor<? super T> visitor)
      throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      BlobInput octets = new Local(channel, file, channel.size());
      RecordFile<T> records = format.open(octets);
      try (RecordReader<T> reader = records.at(records.begin(), 0)) {
        while (reader.position() < octets.length()) {
          long octet = reader.position();
          try {
            T record = reader.next();
            if (record != null) {
              visitor.record(record);
            }
          } catch (BrokenRecordException e) {
            visitor.broken(records.lineOf(octet), String.valueOf(e.getMessage()));
          }
        }
      }
    }
  }

  /**
   * All records of the files in a directory, such as a sink's {@code committed}; none without it.
   * Files whose names begin with a point or an underscore are notes of who has written the others.
   */
  public static <T> List<T> in(Path directory, ReadFormat<T> format) throws IOException {
    List<T> records = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file : files.filter(Records::isMeant).sorted().toList()) {
          forEach(file, format, records::add);
        }
      }
    }
    return records;
  }

  private static boolean isMeant(Path file) {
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
