package io.cairn.chaos.nemesis;

import java.util.Random;
import java.util.Set;

/** Gives another nemesis a different name, and delegates everything else to it. */
public record Named(String name, Nemesis blow) implements Nemesis {
  @Override
  public Blast blast() {
    return blow.blast();
  }

  @Override
  public Set<Need> needs() {
    return blow.needs();
  }

  @Override
  public Wound strike(Scene scene, Random random) throws Exception {
    return blow.strike(scene, random);
  }
}
