package io.cairn.coordinator.replication;

import io.cairn.coordinator.replication.LeaderWatch.ProbeResult;
import io.cairn.process.Daemons;
import io.cairn.process.HostPort;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a leader is dead, so that nobody waits for the silence of one who is.
 *
 * <p>The kernel closes the connections of a process that ends, and refuses new ones in its name.
 * Either alone proves nothing: a connection may break though both ends live, and a port may refuse
 * though messages come another way. Both together, and not a word since, are taken for proof. A
 * leader that is merely slow, or behind a cut cable, refuses nobody.
 *
 * <p>And whether one that was given up for its silence lives: then this replica was too impatient.
 *
 * <p>One thread of its own probes, as that may take a while; the rest may be called by any.
 */
final class DeathCheck implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DeathCheck.class);

  /** The kernel closes one socket after the other: the listening one may be the last. */
  private static final int ATTEMPTS = 10;

  private static final long PAUSE_MILLIS = 20;

  private final LeaderWatch watch;
  private final PortProbe probe;
  private final Runnable died;
  private final LongSupplier nanoClock;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final ExecutorService thread;
  private volatile Led led = new Led(0, Optional.empty());

  /** Who leads in a term; empty: this replica. */
  private record Led(long term, Optional<HostPort> leader) {}

  /** Tries to connect to an address. */
  interface PortProbe {
    ProbeResult at(HostPort address);
  }

  /**
   * Knows no leader yet.
   *
   * @param died told when the leader is proved dead
   */
  DeathCheck(String id, LeaderWatch watch, PortProbe probe, Runnable died, LongSupplier nanoClock) {
    this.watch = watch;
    this.probe = probe;
    this.died = died;
    this.nanoClock = nanoClock;
    this.thread = Executors.newSingleThreadExecutor(Daemons.named(id + "-death-check"));
  }

  /**
   * The leader of that term has spoken.
   *
   * @param leader asked once a term
   */
  void heard(long term, Supplier<Optional<HostPort>> leader) {
    boolean givenUp = watch.heard(term, nanoClock.getAsLong());
    Led before = led;
    if (term > before.term()) {
      led = new Led(term, leader.get());
      if (givenUp) {
        lookBack(before);
      }
    }
  }

  /** This replica leads in that term. */
  void leads(long term) {
    boolean givenUp = watch.leads(term, nanoClock.getAsLong());
    Led before = led;
    led = new Led(term, Optional.empty());
    if (givenUp) {
      lookBack(before);
    }
  }

  /** Who led last, if it was another. */
  Optional<HostPort> leader() {
    return led.leader();
  }

  /** A connection of another coordinator has ended; perhaps the leader's. */
  void connectionLost() {
    Led now = led;
    watch.connectionLost(nanoClock.getAsLong());
    now.leader().ifPresent(leader -> execute(() -> look(now.term(), leader)));
  }

  private void look(long term, HostPort leader) {
    for (int attempt = 0; attempt < ATTEMPTS && closed.getCount() > 0; attempt++) {
      if (led.term() != term || watch.isDead(term)) {
        return;
      }
      if (watch.probed(term, probe.at(leader), nanoClock.getAsLong())) {
        LOG.info(
            "{}, the leader of term {}, is dead: it hung up, and its port refuses", leader, term);
        died.run();
        return;
      }
      pause();
    }
  }

  private void lookBack(Led before) {
    before.leader().ifPresent(leader -> execute(() -> lookBack(leader)));
  }

  private void lookBack(HostPort leader) {
    if (probe.at(leader) == ProbeResult.ACCEPTS) {
      long now = nanoClock.getAsLong();
      watch.patience().wasTooShort(now);
      LOG.warn(
          "{} was given up though it lives; a leader may be silent for {} ms from now on",
          leader,
          TimeUnit.NANOSECONDS.toMillis(watch.patience().nanos(now)));
    }
  }

  private void pause() {
    try {
      var unused = closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void execute(Runnable task) {
    try {
      thread.execute(task);
    } catch (RejectedExecutionException over) {
      LOG.debug("closed: nobody is looked after");
    }
  }

  @Override
  public void close() {
    closed.countDown();
    thread.shutdown();
  }
}
