package io.cairn.storage.snapshot;

import io.cairn.encoding.format.NewerFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Writes and reads the envelope that all small binary files of this module have. The envelope wraps
 * the actual content, which is called the <em>body</em>. To <em>seal</em> a body is to wrap it in
 * this envelope.
 *
 * <p>The envelope starts with a magic string of 8 ASCII characters, the last of which is the format
 * version. The body follows. The last 4 bytes are the big-endian CRC32C of the magic string and the
 * body.
 */
public final class SealedBytes {

  /** The number of bytes that the envelope adds to a body. */
  public static final int OVERHEAD = 12;

  private static final int MAGIC_LENGTH = 8;

  private SealedBytes() {}

  /** Writes a body. */
  @FunctionalInterface
  public interface BodyWriter {
    /** Writes the body. The stream is in memory and never fails by itself. */
    void write(DataOutputStream out) throws IOException;
  }

  /** Reads a body. */
  @FunctionalInterface
  public interface BodyReader<T> {
    /** Reads the body. Any exception is reported as corruption. */
    T read(DataInputStream in) throws IOException;
  }

  /** The location from which sealed bytes were read, for use in error messages. */
  public record Origin(String file, long offset, String task) {

    /** Returns an exception for damage that begins {@code relative} bytes after this location. */
    public CorruptSnapshotException corrupt(long relative, String problem) {
      return new CorruptSnapshotException(file, offset + relative, task, problem);
    }
  }

  /** Returns the body that the writer produces, wrapped in the envelope. */
  public static byte[] seal(String magic, BodyWriter body) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.write(magicBytes(magic));
      body.write(out);
      out.flush();
      out.writeInt(Crc32c.of(bytes.toByteArray()));
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
    return bytes.toByteArray();
  }

  /**
   * Verifies the envelope and reads the body. The reader must consume the whole body.
   *
   * @throws CorruptSnapshotException if the magic string, the checksum or the body is wrong
   */
  public static <T> T unseal(String magic, byte[] sealed, Origin origin, BodyReader<T> body)
      throws CorruptSnapshotException {
    if (sealed.length < OVERHEAD) {
      throw origin.corrupt(0, "has only " + sealed.length + " bytes, " + magic + " needs more");
    }
    int end = sealed.length - Integer.BYTES;
    CRC32C crc = new CRC32C();
    crc.update(sealed, 0, end);
    int written = ByteBuffer.wrap(sealed, end, Integer.BYTES).getInt();
    boolean whole = written == (int) crc.getValue();
    byte[] expectedMagic = magicBytes(magic);
    if (!ByteBuffer.wrap(sealed, 0, MAGIC_LENGTH).equals(ByteBuffer.wrap(expectedMagic))) {
      Optional<String> newer = whole ? NewerFormat.of(magic, sealed) : Optional.empty();
      throw origin.corrupt(0, newer.orElse("does not begin with " + magic));
    }
    if (!whole) {
      throw origin.corrupt(0, Crc32c.mismatch(written, (int) crc.getValue()));
    }
    int length = end - MAGIC_LENGTH;
    try (DataInputStream in =
        new DataInputStream(new ByteArrayInputStream(sealed, MAGIC_LENGTH, length))) {
      T result = body.read(in);
      if (in.available() != 0) {
        throw origin.corrupt(end - in.available(), "has " + in.available() + " bytes too many");
      }
      return result;
    } catch (CorruptSnapshotException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      CorruptSnapshotException corrupt = origin.corrupt(MAGIC_LENGTH, "body: " + e);
      corrupt.initCause(e);
      throw corrupt;
    }
  }

  /**
   * Reads an element count, and rejects it if that many elements cannot fit into the rest of the
   * body.
   *
   * @param minimumBytes the minimum size of one element
   */
  public static int readCount(DataInputStream in, int minimumBytes) throws IOException {
    int count = in.readInt();
    if (count < 0 || (long) count * minimumBytes > in.available()) {
      throw new IOException("impossible count " + count);
    }
    return count;
  }

  /** Returns whether sealed bytes begin with a magic string. */
  static boolean hasMagic(String magic, byte[] sealed) {
    return sealed.length >= MAGIC_LENGTH
        && Arrays.equals(sealed, 0, MAGIC_LENGTH, magicBytes(magic), 0, MAGIC_LENGTH);
  }

  private static byte[] magicBytes(String magic) {
    byte[] bytes = magic.getBytes(StandardCharsets.US_ASCII);
    if (bytes.length != MAGIC_LENGTH) {
      throw new IllegalArgumentException(
          "a magic string must have " + MAGIC_LENGTH + " bytes: " + magic);
    }
    return bytes;
  }
}
