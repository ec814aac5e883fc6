package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.clock.FakeClock;
import io.cairn.chaos.faults.clock.Strobe;
import io.cairn.localcluster.Await;
import io.cairn.process.history.HistoryEvent;
import io.cairn.process.history.LineTail;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.Set;

/**
 * Faults that make the leader's wall clock wrong by adding an offset to it. The leader's monotonic
 * clock stays correct. The process reads the offset from a file once a second, so injecting and
 * healing each take up to a second.
 */
enum Clocks implements Nemesis {
  /** Sets the clock several hours ahead or behind. Healing corrects it. */
  CLOCK_JUMP {
    @Override
    Fault inject(FakeClock clock, Victim victim, Random random) throws Exception {
      Duration fast = hours(random);
      clock.set(fast);
      try {
        Await.until(
            SEEN_WITHIN,
            () -> victim.goesBy(fast),
            () -> victim + " uses a clock that is ahead by " + fast);
      } catch (AssertionError e) {
        clock.set(Duration.ZERO);
        throw new InjectionFailed(String.valueOf(e.getMessage()));
      }
      String evidence = "the leader %s wrote its history with a clock that is %s";
      return new InjectedFault(
          evidence.formatted(victim, describe(fast)),
          true,
          Links.drawn(LEAST_MILLIS, random),
          () -> clock.set(Duration.ZERO));
    }
  },

  /**
   * Makes the clock jump back and forth. After each jump, the fault waits until the leader has used
   * the new time, and then makes the next jump.
   */
  CLOCK_STROBE {
    @Override
    Fault inject(FakeClock clock, Victim victim, Random random) throws Exception {
      Duration width = hours(random);
      Strobe strobe = Strobe.start(clock, width, victim::goesBy);
      try {
        Await.until(SEEN_WITHIN, () -> strobe.jumps() >= LEAST_JUMPS, () -> strobe.jumps() + "");
      } catch (AssertionError e) {
        strobe.close();
        throw new InjectionFailed(
            "too few jumps of the clock of " + victim + ": " + e.getMessage());
      }
      String evidence = "the leader %s followed %d jumps of its clock, which is %s";
      return new InjectedFault(
          evidence.formatted(victim, strobe.jumps(), describe(width) + " and correct in turn"),
          true,
          Links.drawn(LEAST_MILLIS, random),
          strobe::close);
    }
  };

  private static final Duration SEEN_WITHIN = Duration.ofSeconds(60);
  private static final int LEAST_JUMPS = 3;
  private static final int LEAST_MILLIS = 2_000;
  private static final int MOST_HOURS = 48;

  abstract Fault inject(FakeClock clock, Victim victim, Random random) throws Exception;

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.COORDINATORS;
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.CLOCKS);
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    String leader = cluster.leader();
    FakeClock clock =
        cluster
            .clock(leader)
            .orElseThrow(() -> new InjectionFailed(leader + " has no adjustable clock"));
    return inject(clock, new Victim(leader, cluster.history(leader)), random);
  }

  private static Duration hours(Random random) {
    Duration width = Duration.ofHours(1 + random.nextInt(MOST_HOURS));
    return random.nextBoolean() ? width : width.negated();
  }

  private static String describe(Duration fast) {
    return fast.abs().toHours() + (fast.isNegative() ? " h slow" : " h fast");
  }

  /**
   * The coordinator whose clock is changed. It records its events in a history file, and the
   * timestamps of these events show which time it uses.
   */
  private static final class Victim {
    /**
     * How much the timestamp of the newest event in the history may differ from the expected time.
     * This is much less than any jump of the clock.
     */
    private static final Duration TOLERANCE = Duration.ofSeconds(30);

    private final String name;
    private final LineTail history;
    private long newest;

    Victim(String name, Path history) {
      this.name = name;
      this.history = new LineTail(history);
    }

    synchronized boolean goesBy(Duration fast) throws IOException {
      for (String line : history.poll()) {
        HistoryEvent.parse(line).ifPresent(event -> newest = event.at());
      }
      return Math.abs(newest - System.currentTimeMillis() - fast.toMillis()) < TOLERANCE.toMillis();
    }

    @Override
    public String toString() {
      return name;
    }
  }
}
