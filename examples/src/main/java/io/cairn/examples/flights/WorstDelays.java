package io.cairn.examples.flights;

import java.util.ArrayList;
import java.util.List;

/**
 * Maintains the list of a key's greatest delays in descending order. Equal delays are all listed.
 */
final class WorstDelays {

  /** The maximum length of the list. */
  static final int SIZE = 5;

  private WorstDelays() {}

  /** Returns whether adding this delay would change the list. */
  static boolean admits(List<Integer> worst, int delay) {
    return worst.size() < SIZE || delay > worst.get(SIZE - 1);
  }

  /** Returns the list with the delay inserted, truncated to {@link #SIZE} entries. */
  static List<Integer> with(List<Integer> worst, int delay) {
    List<Integer> longer = new ArrayList<>(worst);
    int place = 0;
    while (place < longer.size() && longer.get(place) >= delay) {
      place++;
    }
    longer.add(place, delay);
    return List.copyOf(longer.subList(0, Math.min(SIZE, longer.size())));
  }
}
