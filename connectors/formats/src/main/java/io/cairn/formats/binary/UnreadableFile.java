package io.cairn.formats.binary;

import io.cairn.api.files.Compression;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Explains why the Avro or Parquet library cannot open a file. */
public final class UnreadableFile {

  /**
   * The magic bytes of a Parquet file whose footer is encrypted, so that even its schema is
   * unreadable.
   */
  private static final String ENCRYPTED = "PARE";

  private UnreadableFile() {}

  /**
   * Returns the reason in one line.
   *
   * @param format the name of the format that the file should have
   * @param magic the bytes with which files of that format begin
   */
  public static String refusal(BlobInput bytes, String format, String magic, Exception cause)
      throws IOException {
    Optional<Compression> compression = Compression.of(bytes);
    if (compression.isPresent()) {
      return "it is compressed with " + compression.get().name() + "; decompress it first";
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
        ? "it ends too early or is damaged, or uses a feature that Cairn does not support: " + why
        : "it is not a valid " + format + " file: " + why;
  }
}
