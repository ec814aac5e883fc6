package io.cairn.coordinator.state.graph;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.Hash64;
import org.pcollections.TreePMap;

/**
 * Records the {@linkplain Attempt attempt} with which each {@linkplain FailoverRegions failover
 * region} of a job started. A task failure stops only its own region. The other regions keep
 * running under their old attempt number.
 *
 * @param whole the attempt of all regions that are not listed in {@code apart}
 * @param apart the regions that have restarted since the attempt {@code whole}, and the regions
 *     that are down. The key is the region's number
 */
public record RegionAttempts(Attempt whole, TreePMap<Integer, Region> apart) {
  /**
   * The state of one region.
   *
   * @param attempt the attempt with which it last started
   * @param down whether its tasks are stopped while other regions run
   */
  public record Region(Attempt attempt, boolean down) {}

  /** Returns the state in which all regions started with this attempt. */
  public static RegionAttempts of(Attempt number) {
    return new RegionAttempts(number, TreePMap.empty());
  }

  /**
   * Returns whether all regions started with the same attempt, and no region is stopped while
   * others run.
   */
  public boolean isWhole() {
    return apart.isEmpty();
  }

  /** Returns the attempt with which a region started. */
  public Attempt attempt(int region) {
    Region one = apart.get(region);
    return one == null ? whole : one.attempt();
  }

  /** Returns whether a region is stopped while others run. */
  public boolean isDown(int region) {
    Region one = apart.get(region);
    return one != null && one.down();
  }

  /** Returns whether any region is stopped while others run. */
  public boolean isAnyDown() {
    return apart.values().stream().anyMatch(Region::down);
  }

  /** Returns a copy in which these regions are down too. */
  public RegionAttempts down(Iterable<Integer> regions) {
    TreePMap<Integer, Region> next = apart;
    for (int region : regions) {
      next = next.plus(region, new Region(attempt(region), true));
    }
    return new RegionAttempts(whole, next);
  }

  /** Returns a copy in which the regions that were down have started with this attempt. */
  public RegionAttempts begun(Attempt number) {
    TreePMap<Integer, Region> next = apart;
    for (var entry : apart.entrySet()) {
      if (entry.getValue().down()) {
        next = next.plus(entry.getKey(), new Region(number, false));
      }
    }
    return new RegionAttempts(whole, next);
  }

  /**
   * Returns a copy for the case that all regions have stopped. No region is marked as down in the
   * copy, because "down" means stopped while others run.
   */
  public RegionAttempts over() {
    TreePMap<Integer, Region> next = apart;
    for (var entry : apart.entrySet()) {
      next = next.plus(entry.getKey(), new Region(entry.getValue().attempt(), false));
    }
    return new RegionAttempts(whole, next);
  }

  /** Adds the regions to a hash. It adds nothing if {@link #isWhole} is true. */
  public void addTo(Hash64 hash) {
    if (!isWhole()) {
      hash.add("parts").add(whole.value());
      apart.forEach((region, one) -> hash.add(region).add(one.attempt().value()).add(one.down()));
    }
  }
}
