package io.cairn.coordinator.replication.election;

import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import io.cairn.process.HostPort;
import io.cairn.process.threads.Daemons;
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
 * Detects that the leader's process has died, so that followers can start an election without
 * waiting for the election timeout.
 *
 * <p>When a process ends, the kernel closes its connections and refuses new ones. Neither sign is
 * proof on its own: a connection can break between live processes, and a port can refuse
 * connections while messages arrive by another route. The leader therefore counts as dead only if
 * both signs appear and the leader has sent no message since the connection closed. A leader that
 * is merely slow or partitioned does not refuse connections.
 *
 * <p>When a silent leader has been replaced after a timeout, this class also checks whether that
 * leader is in fact alive. If so, the election timeout was too short and is increased.
 *
 * <p>Both checks probe the leader, which means that they try to connect to its Raft port. Probing
 * can be slow, so it runs on a separate thread. This class is thread-safe.
 */
public final class DeathCheck implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DeathCheck.class);

  /**
   * The maximum number of times that the leader's port is probed. One probe is not enough, because
   * a dying process may close its connections first and its listening socket only later.
   */
  private static final int ATTEMPTS = 10;

  private static final long PAUSE_MILLIS = 20;

  private final LeaderWatch watch;
  private final PortProbe probe;
  private final Runnable died;
  private final LongSupplier nanoClock;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final ExecutorService thread;
  private volatile Led led = new Led(0, Optional.empty());

  /** The leader of a term. The address is empty if this replica is the leader. */
  private record Led(long term, Optional<HostPort> leader) {}

  /** Tries to connect to an address. */
  public interface PortProbe {
    ProbeResult at(HostPort address);
  }

  /**
   * Creates an instance that knows no leader yet.
   *
   * @param died runs when the leader has been proved dead
   */
  public DeathCheck(
      String id, LeaderWatch watch, PortProbe probe, Runnable died, LongSupplier nanoClock) {
    this.watch = watch;
    this.probe = probe;
    this.died = died;
    this.nanoClock = nanoClock;
    this.thread = Executors.newSingleThreadExecutor(Daemons.named(id + "-death-check"));
  }

  /**
   * Records a message from the leader of a term.
   *
   * @param leader supplies the leader's address, and is called once per term
   */
  public void heard(long term, Supplier<Optional<HostPort>> leader) {
    boolean givenUp = watch.heard(term, nanoClock.getAsLong());
    Led before = led;
    if (term > before.term()) {
      led = new Led(term, leader.get());
      if (givenUp) {
        checkIfAlive(before);
      }
    }
  }

  /** Records that this replica is the leader of a term. */
  public void leads(long term) {
    boolean givenUp = watch.leads(term, nanoClock.getAsLong());
    Led before = led;
    led = new Led(term, Optional.empty());
    if (givenUp) {
      checkIfAlive(before);
    }
  }

  /** Returns the most recent leader, or empty if it is unknown or was this replica. */
  public Optional<HostPort> leader() {
    return led.leader();
  }

  /**
   * Records that a connection from another coordinator has closed. That coordinator may have been
   * the leader, so this method starts probing the leader.
   */
  public void connectionLost() {
    Led now = led;
    watch.connectionLost(nanoClock.getAsLong());
    now.leader().ifPresent(leader -> execute(() -> probeUntilDead(now.term(), leader)));
  }

  private void probeUntilDead(long term, HostPort leader) {
    for (int attempt = 0; attempt < ATTEMPTS && closed.getCount() > 0; attempt++) {
      if (led.term() != term || watch.isDead(term)) {
        return;
      }
      if (watch.probed(term, probe.at(leader), nanoClock.getAsLong())) {
        LOG.info(
            "{}, the leader of term {}, is dead: it disconnected and its port is closed",
            leader,
            term);
        died.run();
        return;
      }
      pause();
    }
  }

  private void checkIfAlive(Led before) {
    before.leader().ifPresent(leader -> execute(() -> checkIfAlive(leader)));
  }

  private void checkIfAlive(HostPort leader) {
    if (probe.at(leader) == ProbeResult.ACCEPTS) {
      long now = nanoClock.getAsLong();
      watch.patience().wasTooShort(now);
      LOG.warn(
          "the former leader {} timed out but is alive; the election timeout is now {} ms",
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
      LOG.debug("the leader is not probed, because this replica is closed");
    }
  }

  @Override
  public void close() {
    closed.countDown();
    thread.shutdown();
  }
}
