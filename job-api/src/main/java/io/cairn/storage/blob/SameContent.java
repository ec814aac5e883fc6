package io.cairn.storage.blob;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;

/** Compares two files of a store byte by byte, for {@link BlobStore#publishOnce}. */
final class SameContent {

  private static final int BUFFER_BYTES = 1 << 18;

  private SameContent() {}

  /** Returns whether both files exist and have the same content. */
  static boolean of(BlobStore store, String one, String other) throws IOException {
    try (BlobInput first = store.open(one);
        BlobInput second = store.open(other)) {
      return first.length() == second.length() && same(first, second);
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  private static boolean same(BlobInput first, BlobInput second) throws IOException {
    try (InputStream one = first.stream(0);
        InputStream other = second.stream(0)) {
      byte[] expected = one.readNBytes(BUFFER_BYTES);
      while (expected.length > 0) {
        if (!Arrays.equals(expected, other.readNBytes(BUFFER_BYTES))) {
          return false;
        }
        expected = one.readNBytes(BUFFER_BYTES);
      }
      return other.read() < 0;
    }
  }
}
