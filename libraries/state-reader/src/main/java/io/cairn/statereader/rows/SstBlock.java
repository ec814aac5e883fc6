package io.cairn.statereader.rows;

import java.io.IOException;
import java.util.Arrays;

/**
 * Visits the entries of one uncompressed block of an SST file. Each entry shares the start of its
 * key with the entry before it, except at the <em>restart points</em>, which the end of the block
 * lists. RocksDB defines the format in {@code table/block_based/block_builder.cc}.
 */
final class SstBlock {
  /** The size of the sequence number and the entry type, which follow the key of a row. */
  static final int SUFFIX_BYTES = 8;

  /** Each block is followed by its compression type and a checksum. */
  static final int TRAILER_BYTES = 5;

  private final byte[] bytes;
  private final LittleEndian in;
  private final int suffixBytes;
  private final boolean hasValueLengths;
  private final int restarts;
  private final int end;

  private byte[] key = new byte[64];
  private int keyLength;
  private int valueStart;
  private Handle handle = new Handle(0, 0);

  /** The position and the stored size of a block. */
  record Handle(long offset, long size) {
    static Handle read(LittleEndian in) {
      return new Handle(in.varLong(), in.varLong());
    }
  }

  /**
   * Creates a cursor before the first entry.
   *
   * @param suffixBytes the number of bytes at the end of each key that are not compared
   * @param hasValueLengths false for an index whose values are delta-encoded handles
   */
  SstBlock(byte[] bytes, int suffixBytes, boolean hasValueLengths) throws IOException {
    this.bytes = bytes;
    this.in = new LittleEndian(bytes, 0);
    this.suffixBytes = suffixBytes;
    this.hasValueLengths = hasValueLengths;
    this.restarts = LittleEndian.intAt(bytes, bytes.length - Integer.BYTES);
    if (restarts < 0 || restarts >= bytes.length / Integer.BYTES) {
      throw StoredRows.unsupported("a block with the footer " + Integer.toHexString(restarts));
    }
    this.end = bytes.length - Integer.BYTES * (restarts + 1);
  }

  /** Moves to the next entry. Returns false at the end of the block. */
  boolean next() {
    if (in.position() >= end) {
      return false;
    }
    int shared = in.varInt();
    int own = in.varInt();
    int valueLength = hasValueLengths ? in.varInt() : 0;
    keyLength = shared + own;
    if (key.length < keyLength) {
      key = Arrays.copyOf(key, 2 * keyLength);
    }
    System.arraycopy(bytes, in.position(), key, shared, own);
    valueStart = in.position() + own;
    in.moveTo(valueStart + valueLength);
    if (!hasValueLengths) {
      handle = shared == 0 ? Handle.read(in) : following(in.varLong());
    }
    return true;
  }

  private Handle following(long zigzag) {
    long growth = zigzag >>> 1 ^ -(zigzag & 1);
    return new Handle(handle.offset() + handle.size() + TRAILER_BYTES, handle.size() + growth);
  }

  /** Moves to the first entry whose key is at least the target. Returns false if there is none. */
  boolean seek(byte[] target) {
    int low = 0;
    for (int high = restarts - 1; low < high; ) {
      int middle = (low + high + 1) >>> 1;
      restartAt(middle);
      if (next() && isBefore(target)) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    restartAt(low);
    while (next()) {
      if (!isBefore(target)) {
        return true;
      }
    }
    return false;
  }

  private void restartAt(int point) {
    in.moveTo(LittleEndian.intAt(bytes, end + Integer.BYTES * point));
  }

  boolean isBefore(byte[] target) {
    return Arrays.compareUnsigned(key, 0, keyLength - suffixBytes, target, 0, target.length) < 0;
  }

  /** Returns the key without its suffix. */
  byte[] key() {
    return Arrays.copyOf(key, keyLength - suffixBytes);
  }

  /** Returns the sequence number, shifted left by one byte, and the entry type in that byte. */
  long suffix() {
    return LittleEndian.longAt(key, keyLength - SUFFIX_BYTES);
  }

  byte[] value() {
    return Arrays.copyOfRange(bytes, valueStart, in.position());
  }

  /** Returns the value as the handle of another block. */
  Handle handle() {
    return hasValueLengths ? Handle.read(new LittleEndian(bytes, valueStart)) : handle;
  }
}
