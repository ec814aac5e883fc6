package io.cairn.coordinator.checkpoint.graph;

import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.Hash64;
import org.pcollections.TreePMap;

/**
 * With which attempt the tasks of each {@link FailoverRegions part} of a job have begun. A task
 * failure ends the part that it is in; the others go on, with the number that they have.
 *
 * @param whole with which all parts began that are not in {@code apart}
 * @param apart those that began anew since, or do not run while others do, by their numbers
 */
public record RegionAttempts(Attempt whole, TreePMap<Integer, Part> apart) {
  /**
   * One part.
   *
   * @param attempt with which it began last
   * @param down whether its tasks do not run, while those of others do
   */
  public record Part(Attempt attempt, boolean down) {}

  /** All began together. */
  public static RegionAttempts of(Attempt number) {
    return new RegionAttempts(number, TreePMap.empty());
  }

  /** Whether all began together, and share their fate. */
  public boolean isWhole() {
    return apart.isEmpty();
  }

  /** With which attempt a part began. */
  public Attempt attempt(int part) {
    Part one = apart.get(part);
    return one == null ? whole : one.attempt();
  }

  /** Whether a part does not run while others do. */
  public boolean isDown(int part) {
    Part one = apart.get(part);
    return one != null && one.down();
  }

  /** Whether there is such a part. */
  public boolean isAnyDown() {
    return apart.values().stream().anyMatch(Part::down);
  }

  /** These too are down. */
  public RegionAttempts down(Iterable<Integer> parts) {
    TreePMap<Integer, Part> next = apart;
    for (int part : parts) {
      next = next.plus(part, new Part(attempt(part), true));
    }
    return new RegionAttempts(whole, next);
  }

  /** Those that are down begin with this attempt. */
  public RegionAttempts begun(Attempt number) {
    TreePMap<Integer, Part> next = apart;
    for (var entry : apart.entrySet()) {
      if (entry.getValue().down()) {
        next = next.plus(entry.getKey(), new Part(number, false));
      }
    }
    return new RegionAttempts(whole, next);
  }

  /** None runs any more. */
  public RegionAttempts over() {
    TreePMap<Integer, Part> next = apart;
    for (var entry : apart.entrySet()) {
      next = next.plus(entry.getKey(), new Part(entry.getValue().attempt(), false));
    }
    return new RegionAttempts(whole, next);
  }

  /** Adds nothing while all share their fate. */
  public void addTo(Hash64 hash) {
    if (!isWhole()) {
      hash.add("parts").add(whole.value());
      apart.forEach((part, one) -> hash.add(part).add(one.attempt().value()).add(one.down()));
    }
  }
}
