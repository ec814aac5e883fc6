package io.cairn.examples.flights.verdict;

/**
 * Checksums over the {@code update} lines that the flight example writes for one key, which is an
 * airport or a route. The job writes one such line for each flight. It holds the flight's sequence
 * number within the key, its delay, and the key's running totals.
 *
 * <p>Each checksum is the sum of one hash per line, so it does not depend on the order of the
 * lines. The expected checksums can be computed from the input. Wrong lines produce the expected
 * checksums only with a probability of about 1 in 2^64. This class is not thread-safe.
 */
final class Checksums {
  private static final int LATE_ABOVE_MINUTES = 15;

  private long lines;
  private long sequences;
  private long links;
  private long delays;

  /**
   * Adds the line of one flight. The total delay and the number of late flights include this
   * flight.
   */
  void add(long sequence, long delay, long total, long late) {
    lines++;
    sequences += mixed(sequence, 0, 0);
    // Add the hash of the values that the previous line must have had, and subtract the hash of
    // this line's values. If no line is wrong, all hashes but the first and the last cancel out.
    long lateBefore = late - (delay > LATE_ABOVE_MINUTES ? 1 : 0);
    links += mixed(sequence - 1, total - delay, lateBefore) - mixed(sequence, total, late);
    delays += mixed(delay, 1, 0);
  }

  /** Returns the number of lines. */
  long lines() {
    return lines;
  }

  /** Returns whether the lines are exactly the expected lines of a key. */
  boolean areOf(ExpectedResults.OfKey key) {
    FinalValues last = key.last();
    if (lines != last.count()) {
      return false;
    }
    long expectedDelays = 0;
    for (var delay : key.delays().entrySet()) {
      expectedDelays += delay.getValue() * mixed(delay.getKey(), 1, 0);
    }
    long expectedSequences = 0;
    for (long sequence = 1; sequence <= lines; sequence++) {
      expectedSequences += mixed(sequence, 0, 0);
    }
    return delays == expectedDelays
        && sequences == expectedSequences
        && links == mixed(0, 0, 0) - mixed(last.count(), last.total(), last.late());
  }

  /** Returns a hash of three numbers, in which each bit depends on all of their bits. */
  private static long mixed(long a, long b, long c) {
    return mixed(a + mixed(b + mixed(c)));
  }

  private static long mixed(long value) {
    long bits = value + 0x9E3779B97F4A7C15L;
    bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
    bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
    return bits ^ (bits >>> 31);
  }
}
