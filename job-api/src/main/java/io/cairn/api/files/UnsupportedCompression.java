package io.cairn.api.files;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognizes compressed files for which there may be no {@link Compression}, so that they are not
 * read as text. This class is thread-safe.
 */
final class UnsupportedCompression {
  private static final int HEAD_BYTES = 10;

  /**
   * One compression format.
   *
   * @param magic the pattern for the first bytes of such a file, in hexadecimal digits
   */
  private record Kind(String name, Pattern magic) {
    Kind(String name, String magic) {
      this(name, Pattern.compile(magic));
    }
  }

  private static final List<Kind> KINDS =
      List.of(
          new Kind("xz", "fd377a585a00"),
          new Kind("bzip2", "425a683[1-9](314159265359|177245385090)"),
          new Kind("lz4", "04224d18|02214c18"),
          new Kind("compress", "1f9d"),
          new Kind("lzop", "894c5a4f000d0a1a0a"),
          new Kind("lzip", "4c5a495001"),
          new Kind("snappy", "ff060000734e61507059"),
          new Kind("7z", "377abcaf271c"));

  private UnsupportedCompression() {}

  /** Returns the name of a file's compression format, or nothing if it is none of these. */
  static Optional<String> of(BlobInput file) throws IOException {
    String head;
    try (InputStream in = file.stream(0)) {
      head = HexFormat.of().formatHex(in.readNBytes(HEAD_BYTES));
    }
    return KINDS.stream()
        .filter(kind -> kind.magic.matcher(head).lookingAt())
        .map(Kind::name)
        .findFirst();
  }
}
