package io.cairn.coordinator.protocol.value;

/**
 * Computes a 64-bit hash over a sequence of fields. {@code Object.hashCode} cannot be used, because
 * its result for enums and arrays differs between JVMs. The mixing step is the finaliser of
 * MurmurHash3 (public domain). An instance is mutable, and belongs to the method that creates it.
 */
public final class Hash64 {
  private static final long STEP = 0x9e3779b97f4a7c15L;
  private long state;

  private Hash64(long state) {
    this.state = state;
  }

  /**
   * Begins a hash. {@code kind} names the type of the hashed value, so that values of different
   * types get different hashes.
   */
  public static Hash64 of(String kind) {
    return new Hash64(STEP).add(kind);
  }

  /** Returns an independent copy, so that many hashes can share a common prefix. */
  public Hash64 copy() {
    return new Hash64(state);
  }

  /** Adds a number. */
  public Hash64 add(long value) {
    state = mix(state + STEP ^ mix(value));
    return this;
  }

  /** Adds a boolean. */
  public Hash64 add(boolean value) {
    return add(value ? 1L : 2L);
  }

  /** Adds a text with its length. */
  public Hash64 add(String text) {
    return add(textHash(text)).add(text.length());
  }

  /** Adds a text for people if it is to count, and an empty text otherwise. */
  public Hash64 addText(String text, boolean counts) {
    return add(counts ? text : "");
  }

  /** Returns the hash of a text's characters, which {@link #add(String)} adds before the length. */
  public static long textHash(String text) {
    long sum = 0xcbf29ce484222325L;
    for (int i = 0; i < text.length(); i++) {
      sum = (sum ^ text.charAt(i)) * 0x100000001b3L;
    }
    return sum;
  }

  /** Adds bytes with their length. */
  Hash64 add(byte[] bytes) {
    long sum = 0xcbf29ce484222325L;
    for (byte b : bytes) {
      sum = (sum ^ (b & 0xff)) * 0x100000001b3L;
    }
    return add(sum).add(bytes.length);
  }

  /** Returns the hash of everything that was added. */
  public long end() {
    return mix(state);
  }

  private static long mix(long value) {
    long h = value;
    h ^= h >>> 33;
    h *= 0xff51afd7ed558ccdL;
    h ^= h >>> 33;
    h *= 0xc4ceb9fe1a85ec53L;
    return h ^ (h >>> 33);
  }
}
