package io.cairn.chaos.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Combines several faults so that they are in effect at the same time. They are injected in list
 * order, and healed in the same order.
 */
record CombinedNemesis(List<Nemesis> parts) implements Nemesis {
  @Override
  public String name() {
    return parts.stream().map(Nemesis::name).collect(Collectors.joining("+"));
  }

  @Override
  public BlastRadius blastRadius() {
    return parts.stream()
        .map(Nemesis::blastRadius)
        .reduce(BlastRadius.COORDINATORS, BlastRadius::and);
  }

  @Override
  public Set<Need> needs() {
    return parts.stream()
        .flatMap(part -> part.needs().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    List<Fault> faults = new ArrayList<>();
    Fault all = new Faults(faults);
    try {
      for (Nemesis part : parts) {
        faults.add(part.inject(cluster, random));
      }
      return all;
    } catch (Exception | AssertionError e) {
      all.heal();
      throw e;
    }
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  private record Faults(List<Fault> parts) implements Fault {
    @Override
    public String evidence() {
      return parts.stream().map(Fault::evidence).collect(Collectors.joining("; "));
    }

    @Override
    public Duration minDuration() {
      return parts.stream().map(Fault::minDuration).reduce(Duration.ZERO, CombinedNemesis::longer);
    }

    @Override
    public boolean lastsUntilProgress() {
      return parts.stream().anyMatch(Fault::lastsUntilProgress);
    }

    /** The jobs cannot make progress without the processes that the other faults have killed. */
    @Override
    public boolean inspect() throws Exception {
      boolean reported = true;
      for (Fault part : parts) {
        if (!part.lastsUntilProgress()) {
          part.heal();
        }
      }
      for (Fault part : parts) {
        reported &= part.inspect();
      }
      return reported;
    }

    @Override
    public void heal() throws Exception {
      for (Fault part : parts) {
        part.heal();
      }
    }
  }
}
