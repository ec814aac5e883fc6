package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * A compression format for whole files. A file's format is recognized by its first bytes, not by
 * its name. Gzip is built in. Other formats are found with {@link ServiceLoader} in the class
 * loader of this interface, so the job API needs no library for them. Implementations must be
 * thread-safe.
 */
public interface Compression {

  /** The number of bytes at the start of a file that identify its compression. */
  int HEAD_BYTES = 4;

  /** Returns the usual name of the format, such as {@code gzip}. */
  String name();

  /**
   * Returns whether a file that begins with these bytes has this format.
   *
   * @param head the first {@link #HEAD_BYTES} bytes, or fewer if the file is shorter
   */
  boolean matches(byte[] head);

  /**
   * Returns a stream of the decompressed content. If the file is truncated, reading the stream
   * throws an {@link java.io.EOFException}.
   *
   * @param compressed the whole file, which is closed together with the result
   */
  InputStream decompress(InputStream compressed) throws IOException;

  /**
   * Returns the compression of a file, or nothing if it is uncompressed or its format is unknown.
   */
  static Optional<Compression> of(BlobInput file) throws IOException {
    byte[] head;
    try (InputStream in = file.stream(0)) {
      head = in.readNBytes(HEAD_BYTES);
    }
    List<Compression> known = new ArrayList<>(List.of(new Gzip()));
    ServiceLoader.load(Compression.class, Compression.class.getClassLoader()).forEach(known::add);
    return known.stream().filter(one -> one.matches(head)).findFirst();
  }
}
