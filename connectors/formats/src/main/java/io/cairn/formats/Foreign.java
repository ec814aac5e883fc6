package io.cairn.formats;

import io.cairn.api.files.Compression;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Says what is wrong with a file that a library does not take. */
final class Foreign {

  /** With which a file of Parquet begins and ends whose columns cannot even be listed. */
  private static final String ENCRYPTED = "PARE";

  private Foreign() {}

  /**
   * The reason, in a line.
   *
   * @param format it should be of
   * @param magic with which files of that format begin
   */
  static String refusal(BlobInput bytes, String format, String magic, Exception cause)
      throws IOException {
    Optional<Compression> compression = Compression.of(bytes);
    if (compression.isPresent()) {
      return "it is packed with " + compression.get().name() + "; unpack it first";
    }
    String head;
    try (InputStream in = bytes.stream(0)) {
      head = new String(in.readNBytes(magic.length()), StandardCharsets.ISO_8859_1);
    }
    if (head.equals(ENCRYPTED)) {
      return "it is encrypted";
    }
    String why = String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
    return head.equals(magic)
        ? "it ends too early or is damaged, or needs what is not known here: " + why
        : "it is no file of " + format + ": " + why;
  }
}
