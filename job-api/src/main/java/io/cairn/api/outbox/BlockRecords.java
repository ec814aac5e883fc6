package io.cairn.api.outbox;

import io.cairn.api.Serializer;
import io.cairn.encoding.bytes.ByteReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * Iterates over the records in a list of blocks. A <em>block</em> is a byte array in which a {@link
 * BlockWriter} has stored records, each preceded by its length. Each iterator deserializes the
 * records again.
 */
record BlockRecords<R>(List<byte[]> blocks, Serializer<R> form) implements Iterable<R> {

  /** Returns the number of records in a block. */
  static int count(byte[] block) {
    ByteBuffer bytes = ByteBuffer.wrap(block);
    int records = 0;
    for (int at = 0; at < block.length; at += Integer.BYTES + bytes.getInt(at)) {
      records++;
    }
    return records;
  }

  /**
   * Returns a new block with the records from index {@code from}, inclusive, to index {@code to},
   * exclusive.
   */
  static byte[] slice(byte[] block, int from, int to) {
    return Arrays.copyOfRange(block, offsetOf(block, from), offsetOf(block, to));
  }

  private static int offsetOf(byte[] block, int index) {
    ByteBuffer bytes = ByteBuffer.wrap(block);
    int at = 0;
    for (int i = 0; i < index && at < block.length; i++) {
      at += Integer.BYTES + bytes.getInt(at);
    }
    return at;
  }

  @Override
  public Iterator<R> iterator() {
    return new Iterator<>() {
      private final Iterator<byte[]> rest = blocks.iterator();
      private byte[] block = new byte[0];
      private final ByteReader in = new ByteReader(block, 0, 0);
      private int at;

      @Override
      public boolean hasNext() {
        while (at == block.length && rest.hasNext()) {
          block = rest.next();
          at = 0;
        }
        return at < block.length;
      }

      @Override
      public R next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        try {
          int begin = at + Integer.BYTES;
          in.reset(block, at, block.length);
          int end = begin + in.readInt();
          in.reset(block, begin, end);
          R record = form.read(in);
          at = end;
          return record;
        } catch (IOException e) {
          throw new UncheckedIOException("a staged record cannot be read", e);
        }
      }
    };
  }
}
