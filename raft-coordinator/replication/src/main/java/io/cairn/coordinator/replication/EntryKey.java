package io.cairn.coordinator.replication;

import java.nio.ByteBuffer;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The name by which an operator refers to an entry of the log, such as {@code 1716-3fa94c01}. The
 * checksum covers the entry's term and bytes, so a key that is left in a configuration file does
 * not match an entry of another cluster.
 */
public record EntryKey(long index, int checksum) {
  private static final Pattern TEXT = Pattern.compile("[1-9][0-9]{0,17}-[0-9a-f]{8}");

  public static EntryKey of(long index, long term, ByteBuffer data) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, term));
    crc.update(data.duplicate());
    return new EntryKey(index, (int) crc.getValue());
  }

  /**
   * Parses what {@link #toString} returns.
   *
   * @throws IllegalArgumentException if the text is not a key
   */
  public static EntryKey parse(String text) {
    if (!TEXT.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "'%s' names no entry; copy the key, such as 1716-3fa94c01, from the halting message"
              .formatted(text));
    }
    int dash = text.indexOf('-');
    return new EntryKey(
        Long.parseLong(text.substring(0, dash)),
        Integer.parseUnsignedInt(text.substring(dash + 1), 16));
  }

  @Override
  public String toString() {
    return "%d-%08x".formatted(index, checksum);
  }
}
