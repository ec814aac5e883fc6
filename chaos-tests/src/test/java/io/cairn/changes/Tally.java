package io.cairn.changes;

import java.util.Map;
import java.util.TreeMap;

/** Counts what the runs have done, so that a test can tell that its cases were reached. */
public final class Tally {
  static final String COMMANDS = "commands";
  static final String REFUSED = "refused or failed";

  private final Map<String, Integer> counts = new TreeMap<>();

  synchronized void add(String what) {
    counts.merge(what, 1, Integer::sum);
  }

  /** Returns how often something has happened. */
  public synchronized int of(String what) {
    return counts.getOrDefault(what, 0);
  }

  @Override
  public synchronized String toString() {
    return "%d %% of the commands were refused or failed; %s"
        .formatted(Math.round(100.0 * of(REFUSED) / Math.max(1, of(COMMANDS))), counts);
  }
}
