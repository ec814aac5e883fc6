package io.cairn.coordinator.protocol.value;

import java.util.Arrays;

/** A small, immutable array of bytes. */
public final class InlineBytes {
  /** The empty array. */
  public static final InlineBytes EMPTY = new InlineBytes(new byte[0]);

  private final byte[] value;

  private InlineBytes(byte[] value) {
    this.value = value;
  }

  /** Creates an instance from a copy of the bytes. */
  public static InlineBytes of(byte[] bytes) {
    return bytes.length == 0 ? EMPTY : new InlineBytes(bytes.clone());
  }

  /** Returns a copy of the bytes. */
  public byte[] toArray() {
    return value.clone();
  }

  /** Returns the number of bytes. */
  public int size() {
    return value.length;
  }

  public Hash64 addTo(Hash64 hash) {
    return hash.add(value);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof InlineBytes bytes && Arrays.equals(value, bytes.value);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(value);
  }

  @Override
  public String toString() {
    return value.length + " bytes";
  }
}
