package io.cairn.chaos.nemesis;

import java.util.Random;
import java.util.Set;

/**
 * Wraps a fault injector (a {@link Nemesis}) to give it a different name. All other methods
 * delegate to the wrapped injector.
 */
public record NamedNemesis(String name, Nemesis delegate) implements Nemesis {
  @Override
  public BlastRadius blastRadius() {
    return delegate.blastRadius();
  }

  @Override
  public Set<Need> needs() {
    return delegate.needs();
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    return delegate.inject(cluster, random);
  }
}
