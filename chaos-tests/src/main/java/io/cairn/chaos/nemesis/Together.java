package io.cairn.chaos.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Combines several faults in one round. They are injected in list order, and healed in the same
 * order.
 */
record Together(List<Nemesis> parts) implements Nemesis {
  @Override
  public String name() {
    return parts.stream().map(Nemesis::name).collect(Collectors.joining("+"));
  }

  @Override
  public Blast blast() {
    return parts.stream().map(Nemesis::blast).reduce(Blast.COORDINATORS, Blast::and);
  }

  @Override
  public Set<Need> needs() {
    return parts.stream()
        .flatMap(part -> part.needs().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public Wound strike(Scene scene, Random random) throws Exception {
    List<Wound> wounds = new ArrayList<>();
    Wound all = new Wounds(wounds);
    try {
      for (Nemesis part : parts) {
        wounds.add(part.strike(scene, random));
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

  private record Wounds(List<Wound> parts) implements Wound {
    @Override
    public String evidence() {
      return parts.stream().map(Wound::evidence).collect(Collectors.joining("; "));
    }

    @Override
    public Duration lasting() {
      return parts.stream().map(Wound::lasting).reduce(Duration.ZERO, Together::longer);
    }

    @Override
    public void heal() throws Exception {
      for (Wound part : parts) {
        part.heal();
      }
    }
  }
}
