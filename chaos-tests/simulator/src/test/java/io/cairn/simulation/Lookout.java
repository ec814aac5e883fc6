package io.cairn.simulation;

import io.cairn.coordinator.replication.election.LeaderWatch;
import io.cairn.coordinator.state.event.MemberEvent.LeaderStarted;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.process.Patience;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * When a simulated replica gives its leader up: after a silence that is measured, or at once when
 * it is proved dead. Both are decided by the {@link LeaderWatch} of the product.
 */
final class Lookout {
  private final String id;
  private final World world;
  private final World.Life life;
  private final Network network;
  private final BooleanSupplier follows;
  private final LeaderWatch watch;

  /** This watch learns of an own term only once that has been explained, as in the product. */
  private final LeaderWatch past =
      new LeaderWatch(new Patience(Duration.ofMillis(300), Patience.LONGEST), 0, 0);

  private String lastLeader = "";
  private long due;

  Lookout(String id, World world, World.Life life, Network network, BooleanSupplier follows) {
    this.id = id;
    this.world = world;
    this.life = life;
    this.network = network;
    this.follows = follows;
    Patience patience = new Patience(Duration.ofMillis(300), Duration.ofMillis(1_200));
    this.watch = new LeaderWatch(patience, 0, nanos());
  }

  private long nanos() {
    return TimeUnit.MICROSECONDS.toNanos(world.micros());
  }

  /** Restarts the wait. */
  void restart() {
    long patience = TimeUnit.NANOSECONDS.toMicros(watch.patience().nanos(nanos()));
    dueAt(world.micros() + patience + world.delay(0, 150 * World.MILLI));
  }

  void dueAt(long micros) {
    due = micros;
  }

  long due() {
    return due;
  }

  boolean isDue() {
    return world.micros() >= due;
  }

  boolean isDead(long term) {
    return watch.isDead(term);
  }

  /** This replica leads itself. */
  void leads(long term) {
    var unused = watch.leads(term, nanos());
  }

  void heard(long term, String leader) {
    if (watch.heard(term, nanos()) && !lastLeader.isEmpty() && network.isAlive(lastLeader)) {
      world.count("raft: a leader was given up though it lived");
      watch.patience().wasTooShort(nanos());
    }
    lastLeader = leader;
    restart();
    var unused = past.heard(term, nanos());
    past.succession().led(term, nanos());
  }

  void steppedDown(long term) {
    past.succession().steppedDown(term, nanos());
  }

  /** Lets the shipped class say how the last term ended, and checks that. */
  LeaderStarted explained(LeaderStarted started, ClusterState state, long wallMillis) {
    LeaderStarted told = past.succession().explained(started, state, past, nanos(), wallMillis);
    var unused = past.leads(started.term(), nanos());
    if (!told.cause().isEmpty()) {
      network.reigns.check(state.members().lastLeader(), told, life.pausedUntil());
    }
    return told;
  }

  void connectionLost() {
    watch.connectionLost(nanos());
    String asked = lastLeader;
    long term = watch.term();
    if (follows.getAsBoolean() && !asked.isEmpty()) {
      world.after(world.delay(100, 40 * World.MILLI), life, () -> probe(asked, term));
    }
  }

  private void probe(String asked, long term) {
    if (watch.probed(term, network.probe(id, asked), nanos()) && follows.getAsBoolean()) {
      Violation.unless(
          !network.isAlive(asked), "%s takes %s for dead, which leads in term %d", id, asked, term);
      world.count("raft: a leader is proved dead");
      due = Math.min(due, world.micros() + world.delay(0, 60 * World.MILLI));
    }
  }
}
