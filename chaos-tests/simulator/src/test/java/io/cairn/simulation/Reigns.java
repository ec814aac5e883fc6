package io.cairn.simulation;

import io.cairn.coordinator.state.event.MemberEvent.LeaderStarted;
import io.cairn.coordinator.state.member.LeaderChange;
import java.util.HashMap;
import java.util.Map;

/** Knows when each term really had a leader, and checks the gaps that new leaders record. */
final class Reigns {
  /** A leader's last message arrives within this time, and a leader is noted once in a tick. */
  private static final long LATE = 400 * World.MILLI;

  private record Reign(long from, long to) {}

  private final World world;
  private final Map<Long, Reign> byTerm = new HashMap<>();

  Reigns(World world) {
    this.world = world;
  }

  /** A coordinator leads in this term now. */
  void leads(long term) {
    long now = world.micros();
    byTerm.merge(term, new Reign(now, now), (old, same) -> new Reign(old.from(), now));
  }

  /**
   * A new leader is about to record the time since the last recorded term.
   *
   * @param resumed the end of its last pause, during which it could not tell the age of a message
   */
  void check(LeaderChange last, LeaderStarted started, long resumed) {
    if (world.exempt(
        Exemption.GAP_BY_WALL_CLOCKS, started.cause().endsWith("the last entry of the log"))) {
      return;
    }
    Reign reign = byTerm.get(last.term());
    long begin = world.micros() - started.gapMillis() * World.MILLI;
    world.count("time without a leader is checked");
    Violation.unless(
        begin >= reign.from() && begin <= Math.max(reign.to(), resumed) + LATE,
        "term %d led from %d to %d us, but %s lets the gap begin at %d us",
        last.term(),
        reign.from(),
        reign.to(),
        started,
        begin);
  }
}
