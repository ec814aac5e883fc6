package io.cairn.coordinator.state.value;

import java.util.regex.Pattern;

/**
 * The names of pools. A pool is a set of agents, and a job runs only on the agents of its pool. A
 * pool exists while an agent or a job names it.
 */
public final class Pools {
  /** The pool of the agents and jobs that name none. */
  public static final String DEFAULT = "default";

  private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

  private Pools() {}

  /**
   * Returns the pool that a name stands for. An empty name stands for the default pool.
   *
   * @throws IllegalArgumentException if no pool can have this name
   */
  public static String checked(String name) {
    if (!name.isEmpty() && !NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "the pool '%s' should be up to 63 lower-case letters, digits and inner dashes"
              .formatted(Text.cut(name, 64)));
    }
    return name.isEmpty() ? DEFAULT : name;
  }

  /** Returns the name as it is stored. The default pool is left out, as in older releases. */
  public static String stored(String name) {
    return checked(name).equals(DEFAULT) ? "" : name;
  }
}
