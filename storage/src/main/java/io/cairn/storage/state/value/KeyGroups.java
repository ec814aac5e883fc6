package io.cairn.storage.state.value;

import io.cairn.api.KeyGroupRange;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Maps keys to key groups, and key groups to tasks.
 *
 * <p>These functions are part of the format of stored state, so they must never change.
 */
public final class KeyGroups {

  /** The maximum number of key groups per operator. A key group's number is stored in two bytes. */
  public static final int MAX = 1 << 15;

  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private KeyGroups() {}

  /** Returns the key group of a serialized key, from 0 to {@code keyGroups - 1}. */
  public static int ofKey(byte[] key, int keyGroups) {
    return ofKey(key, key.length, keyGroups);
  }

  /** Returns the key group of the key in the first {@code length} bytes of an array. */
  public static int ofKey(byte[] bytes, int length, int keyGroups) {
    return Math.floorMod(murmur3(bytes, length), checkCount(keyGroups));
  }

  /** Returns the task that owns a key group, from 0 to {@code parallelism - 1}. */
  public static int ownerOf(int keyGroup, int keyGroups, int parallelism) {
    checkParallelism(keyGroups, parallelism);
    return (int) ((long) keyGroup * parallelism / keyGroups);
  }

  /** Returns the key groups that a task owns. This is the inverse of {@link #ownerOf}. */
  public static KeyGroupRange rangeOf(int instance, int keyGroups, int parallelism) {
    checkParallelism(keyGroups, parallelism);
    long first = ((long) instance * keyGroups + parallelism - 1) / parallelism;
    long end = ((long) (instance + 1) * keyGroups + parallelism - 1) / parallelism;
    return new KeyGroupRange((int) first, (int) end - 1);
  }

  /** Returns whether the two ranges have a key group in common. */
  public static boolean overlap(KeyGroupRange one, KeyGroupRange other) {
    return one.first() <= other.last() && other.first() <= one.last();
  }

  /** Returns the intersection of two ranges, which must overlap. */
  public static KeyGroupRange common(KeyGroupRange one, KeyGroupRange other) {
    return new KeyGroupRange(
        Math.max(one.first(), other.first()), Math.min(one.last(), other.last()));
  }

  public static int checkCount(int keyGroups) {
    if (keyGroups < 1 || keyGroups > MAX) {
      throw new IllegalArgumentException("key groups " + keyGroups + ", must be 1 to " + MAX);
    }
    return keyGroups;
  }

  private static void checkParallelism(int keyGroups, int parallelism) {
    if (parallelism < 1 || parallelism > checkCount(keyGroups)) {
      throw new IllegalArgumentException(
          "parallelism " + parallelism + ", must be 1 to the number of key groups " + keyGroups);
    }
  }

  /** Computes MurmurHash3 x86_32 with seed 0 (A. Appleby, public domain). */
  static int murmur3(byte[] bytes, int length) {
    int hash = 0;
    int whole = length & ~3;
    for (int i = 0; i < whole; i += 4) {
      hash = Integer.rotateLeft(hash ^ mix((int) INTS.get(bytes, i)), 13) * 5 + 0xe6546b64;
    }
    int rest = 0;
    for (int i = length - 1; i >= whole; i--) {
      rest = rest << 8 | (bytes[i] & 0xff);
    }
    hash ^= mix(rest) ^ length;
    hash = (hash ^ hash >>> 16) * 0x85ebca6b;
    hash = (hash ^ hash >>> 13) * 0xc2b2ae35;
    return hash ^ hash >>> 16;
  }

  private static int mix(int block) {
    return Integer.rotateLeft(block * 0xcc9e2d51, 15) * 0x1b873593;
  }
}
