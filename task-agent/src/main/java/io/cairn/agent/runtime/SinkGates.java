package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.api.bare.SinkGate;
import io.cairn.process.threads.Daemons;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gates of the sinks without fencing that one attempt has on this agent.
 *
 * <p>Java cannot end a thread, and a job's code may swallow interrupts. But it cannot pass a gate
 * that has been stopped. So a stuck task is harmless once its sinks are closed, unless it is stuck
 * behind a gate.
 *
 * <p>This class is thread-safe. Its lock guards the state of all gates, and is never held while the
 * job's code runs. A call passes an open gate without that lock.
 */
public final class SinkGates {
  private static final Logger log = LoggerFactory.getLogger(SinkGates.class);

  /** The gates whose sinks may still write. */
  private final List<Gate> gates = new ArrayList<>();

  private boolean paused;
  private boolean stopped;
  private volatile Runnable listener = () -> {};

  /** Sets what is called when {@link #mayWrite} changes. It must not block. */
  public void onChange(Runnable changed) {
    listener = changed;
  }

  /** Returns a new gate. The calling thread must have the job's context class loader. */
  public synchronized SinkGate guard(SinkGate.Sinks sinks) {
    Gate gate = new Gate(sinks);
    gates.add(gate);
    gate.update();
    if (gates.size() == 1) {
      listener.run();
    }
    return gate;
  }

  /** Returns whether a sink is still open, or a call is still behind a gate. */
  public synchronized boolean mayWrite() {
    return !gates.isEmpty();
  }

  public synchronized boolean isStopped() {
    return stopped;
  }

  /** Makes all further calls wait. Sinks that are paused when their attempt ends stay unclosed. */
  public synchronized void pause() {
    if (!paused) {
      paused = true;
      gates.forEach(Gate::update);
      gates.forEach(gate -> gate.aside("pause sinks", gate.sinks::paused));
    }
  }

  /** Ends a pause, unless the attempt is over. */
  public synchronized void resume() {
    if (paused && !stopped) {
      paused = false;
      gates.forEach(Gate::update);
      notifyAll();
    }
  }

  /** Refuses all further calls, because the attempt is over. */
  public synchronized void stop() {
    stopped = true;
    gates.forEach(Gate::update);
    notifyAll();
  }

  /**
   * Closes the sinks of stopped tasks that are stuck elsewhere. Sinks that are in a call are left
   * for a later try.
   */
  public synchronized void cutOff() {
    for (Gate gate : gates) {
      if (stopped && !gate.claimed && gate.inside.get() == 0) {
        gate.claimed = true;
        gate.aside("close sinks", gate::closeForStuckTask);
      }
    }
  }

  /**
   * A counter with a cache line of its own. Each record changes its gate's counter twice, and the
   * garbage collector moves the gates of parallel tasks side by side. Without the padding, those
   * tasks would slow each other down by false sharing.
   */
  private static final class PaddedCounter {
    /** The unused cells on each side. They take 128 bytes, as processors fetch lines in pairs. */
    private static final int PADDING = 32;

    private final AtomicIntegerArray cells = new AtomicIntegerArray(2 * PADDING + 1);

    int get() {
      return cells.get(PADDING);
    }

    void increment() {
      cells.incrementAndGet(PADDING);
    }

    int decrementAndGet() {
      return cells.decrementAndGet(PADDING);
    }
  }

  private final class Gate implements SinkGate {
    private final Sinks sinks;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final PaddedCounter inside = new PaddedCounter();

    /** A call counts itself before it reads this flag, so a shut gate never overlooks a call. */
    private volatile boolean shut;

    /** Whether a thread has taken on the closing of the sinks. */
    private boolean claimed;

    private boolean closed;

    Gate(Sinks sinks) {
      this.sinks = sinks;
    }

    /** Runs the job's code on a thread of its own, because it may hang. */
    void aside(String name, Runnable work) {
      Thread thread = Daemons.of(name, work);
      thread.setContextClassLoader(loader);
      thread.start();
    }

    void update() {
      shut = paused || stopped || claimed;
    }

    @Override
    public void enter() {
      inside.increment();
      if (shut) {
        exit();
        awaitOpen();
      }
    }

    private void awaitOpen() {
      synchronized (SinkGates.this) {
        try {
          while (paused && !stopped && !claimed) {
            SinkGates.this.wait();
          }
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
        if (shut) {
          throw new CancellationException("the attempt is over, and may not write any more");
        }
        inside.increment();
      }
    }

    @Override
    public void exit() {
      if (inside.decrementAndGet() == 0 && shut) {
        endIfIdle();
      }
    }

    private void endIfIdle() {
      synchronized (SinkGates.this) {
        if (closed && inside.get() == 0 && gates.remove(this) && gates.isEmpty()) {
          listener.run();
        }
      }
    }

    @Override
    public void closeSinks() throws Exception {
      synchronized (SinkGates.this) {
        if (claimed) {
          return;
        }
        claimed = true;
        update();
        SinkGates.this.notifyAll();
      }
      closeUnlessPaused();
    }

    private void closeUnlessPaused() throws Exception {
      boolean mayFlush;
      synchronized (SinkGates.this) {
        mayFlush = !paused;
      }
      try {
        if (mayFlush) {
          sinks.close();
        } else {
          log.warn("paused sinks are not closed, because they would flush outdated records");
        }
      } finally {
        synchronized (SinkGates.this) {
          closed = true;
        }
        endIfIdle();
      }
    }

    void closeForStuckTask() {
      try {
        closeUnlessPaused();
      } catch (Throwable e) { // The job's code may throw anything.
        log.warn("closing the sinks of a stuck task failed: {}", OneLine.of(e));
      }
    }
  }
}
