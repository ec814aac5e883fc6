package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * A way to pack whole files, known by how they begin, whatever their names. Gzip is built in;
 * others are found by {@link ServiceLoader} beside this class, so that it needs no library. Any
 * thread.
 */
public interface Compression {

  /** So many bytes of a file tell how it is packed. */
  int HEAD_BYTES = 4;

  /** What people call it. */
  String name();

  /**
   * Whether a file begins so.
   *
   * @param head at most {@link #HEAD_BYTES} of it
   */
  default boolean matches(byte[] head) {
    return packs(head);
  }

  /**
   * What a file holds. Where its data breaks off, a read throws an {@link java.io.EOFException}.
   *
   * @param compressed the whole file; closed with the result
   */
  default InputStream decompress(InputStream compressed) throws IOException {
    return unpack(compressed);
  }

  /** How a file is packed; empty if it is not, or in a way that nobody here knows. */
  static Optional<Compression> of(BlobInput file) throws IOException {
    byte[] head;
    try (InputStream in = file.stream(0)) {
      head = in.readNBytes(HEAD_BYTES);
    }
    List<Compression> known = new ArrayList<>(List.of(new Gzip()));
    ServiceLoader.load(Compression.class, Compression.class.getClassLoader()).forEach(known::add);
    return known.stream().filter(one -> one.matches(head)).findFirst();
  }

  /**
   * The former name of {@link #matches}.
   *
   * @deprecated use {@link #matches}
   */
  @Deprecated(since = "0.4.0")
  default boolean packs(byte[] head) {
    return matches(head);
  }

  /**
   * The former name of {@link #decompress}.
   *
   * @deprecated use {@link #decompress}
   */
  @Deprecated(since = "0.4.0")
  default InputStream unpack(InputStream packed) throws IOException {
    return decompress(packed);
  }
}
