package io.cairn.statereader.model;

import io.cairn.api.KeyGroupRange;
import java.util.Random;
import java.util.SplittableRandom;

/** The random choices of a walk, and the sizes that its present load prefers. */
final class Dice {
  final Random random;

  /** The usual maximum length of a value. */
  int valueBytes = 20;

  int keysPerGroup = 24;

  /** The present time of windows and timers, which never goes back. */
  long now = 10;

  private int serial;

  Dice(long seed) {
    // Random gives neighbouring seeds nearly the same first numbers.
    random = new Random(new SplittableRandom(seed).nextLong());
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  boolean oneIn(int cases) {
    return below(cases) == 0;
  }

  /** Returns a number that no earlier call has returned. */
  int serial() {
    return ++serial;
  }

  int group(KeyGroupRange range) {
    return range.first() + below(range.last() - range.first() + 1);
  }

  /** Half of the keys are a few hot ones, so that their changes meet in each layer. */
  int key(KeyGroupRange range) {
    return oneIn(2) ? range.first() : group(range) + Model.GROUPS * below(keysPerGroup);
  }

  /** Rarely, a value is too large for the row cache (32 KiB) or for a write batch (256 KiB). */
  byte[] value() {
    boolean huge = valueBytes > 100 && oneIn(500);
    return bytes(huge ? below(oneIn(3) ? 400_000 : 60_000) : below(valueBytes));
  }

  byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}
