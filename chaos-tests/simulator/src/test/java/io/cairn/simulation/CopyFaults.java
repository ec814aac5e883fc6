package io.cairn.simulation;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides how long the agents' steps of copying take. A step may be slow, or hang. One that hangs
 * outlasts the other faults, because nothing but a planned move may wait for it.
 */
final class CopyFaults {
  private final World world;
  private final Faults faults;
  private final List<Hanging> hanging = new ArrayList<>();
  private double hangChance;
  private double slowChance;

  /** The duration of every step, or 0 if each step's duration is drawn. */
  private long fixedMicros;

  private record Hanging(Runnable step, World.Life life) {}

  CopyFaults(World world, Faults faults, boolean random) {
    this.world = world;
    this.faults = faults;
    this.hangChance = random && world.chance(0.3) ? 0.1 : 0;
    this.slowChance = random && world.chance(0.4) ? 0.2 : 0;
  }

  /** Runs a step soon, unless it hangs. */
  void begin(Runnable step, World.Life life) {
    if (!faults.isOver() && world.chance(hangChance)) {
      world.count("fault: a copy hangs");
      hanging.add(new Hanging(step, life));
    } else {
      world.after(world.delay(1, 300), life, step);
    }
  }

  long stepDelay() {
    if (fixedMicros > 0) {
      return fixedMicros;
    }
    if (!faults.isOver() && world.chance(slowChance)) {
      world.count("fault: a copy is slow");
      return world.delay(200 * World.MILLI, 3_000 * World.MILLI);
    }
    return world.delay(500, 40 * World.MILLI);
  }

  int filesPerStep() {
    return fixedMicros > 0 || world.chance(0.7) ? Integer.MAX_VALUE : 1;
  }

  /** Makes every step take this long from now on. */
  void slowDown(long micros) {
    fixedMicros = micros;
  }

  /** Makes every step hang from now on. */
  void hang() {
    hangChance = 1;
  }

  boolean isAnyHanging() {
    return hanging.stream().anyMatch(each -> !each.life().isOver());
  }

  /** Lets the hanging steps go on, and all later ones run at their normal speed. */
  void end() {
    hangChance = 0;
    slowChance = 0;
    fixedMicros = 0;
    hanging.forEach(each -> begin(each.step(), each.life()));
    hanging.clear();
  }
}
