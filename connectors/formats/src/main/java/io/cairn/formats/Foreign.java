package io.cairn.formats;

import io.cairn.api.files.Compression;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Explains why the Avro or Parquet library cannot open a file. */
final class Foreign {

  /**
   * The magic bytes of a Parquet file whose footer is encrypted, so that even its schema is
   * unreadable.
   */
  private static final String ENCRYPTED = "PARE";

  private Foreign() {}

  /**
   * Returns the reason in one line.
   *
   * @param format the name of the format that the file should have
   * @param magic the bytes with which files of that format begin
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
