package io.cairn.chaos.nemesis;

import java.util.Random;
import java.util.Set;

/** Gives another nemesis a different name, and delegates everything else to it. */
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
