package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.task.AligningTask;
import io.cairn.agent.task.Barrier;
import io.cairn.agent.task.ChainMachine;
import io.cairn.agent.task.ChainOutputs;
import io.cairn.agent.task.CheckpointView;
import io.cairn.agent.task.Control;
import io.cairn.agent.task.TaskException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Where a chain's thread waits: for buffers, for credit, for word from outside, for a time. Others
 * put in, on any thread; only the chain takes out. Bounded: buffers by the credits of the channels,
 * words by being levels.
 */
final class ChainInbox implements InputChannel.Listener {
  private final Consumer<String> onFailure;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition something = lock.newCondition();
  private List<Arrival> arrivals = new ArrayList<>();
  private List<Arrival> taken = new ArrayList<>();

  /** Of what has arrived: buffers with records, and those with a barrier alone. */
  private int records;

  private int barriers;
  private final BitSet credited = new BitSet();
  private final TreeMap<Long, Barrier> triggers = new TreeMap<>();
  private CheckpointView view = CheckpointView.NOTHING;
  private long completed;
  private boolean draining;

  /** After how many nanoseconds barriers overtake, by the checkpoint. */
  private final TreeMap<Long, Long> overtaking = new TreeMap<>();

  private int connected;

  /** What the thread waits for; null: it does not. */
  private @Nullable Wait wait;

  private long idleNanos;
  private long blockedNanos;
  private long waitsSince;

  private volatile @Nullable AligningTask aligning;

  /** Whether {@link #deliver} has something to do. */
  private volatile boolean news;

  /** Whether user code has something to emit since the last {@link #deliver}. */
  private volatile boolean woken;

  private volatile boolean told;
  private volatile long toldNanos;
  private volatile boolean stopped;

  private record Arrival(int port, ChannelBuffer buffer) {}

  /**
   * What is worth waking up for.
   *
   * @param barriers so many, if there are no records; 0: no input at all, but credit
   * @param word whether what coordinators say is
   */
  record Wait(int barriers, boolean word) {}

  /** Empty; {@code onFailure} is told the reason if an input channel breaks. */
  ChainInbox(Consumer<String> onFailure) {
    this.onFailure = onFailure;
  }

  /** The barriers that the chain has and lacks; null: it does not wait for any. By it alone. */
  void aligning(@Nullable AligningTask now) {
    aligning = now;
  }

  /** What was said last to {@link #aligning(AligningTask)}. */
  @Nullable AligningTask aligning() {
    return aligning;
  }

  @Override
  public void connected(InputChannel channel) {
    lock.lock();
    try {
      connected++;
      something.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void available(InputChannel channel, ChannelBuffer buffer) {
    boolean barrier = ChainMachine.isBarrier(buffer);
    lock.lock();
    try {
      arrivals.add(new Arrival(channel.port(), buffer));
      barriers += barrier ? 1 : 0;
      records += barrier ? 0 : 1;
      come();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void failed(InputChannel channel, String reason) {
    onFailure.accept(reason);
  }

  /** There is credit again for the output channel with this number, or it has failed. */
  void credited(int port) {
    lock.lock();
    try {
      credited.set(port);
      come();
    } finally {
      lock.unlock();
    }
  }

  /** Whether {@link #deliver} has something to do. */
  boolean hasNews() {
    return news;
  }

  /** The chain shall step, as its user code has something to emit. */
  void wake() {
    if (woken) {
      return;
    }
    lock.lock();
    try {
      woken = true;
      come();
    } finally {
      lock.unlock();
    }
  }

  void tell(Orders orders) {
    change(
        () -> {
          orders.settled().ifPresent(over -> view = view.next(over.upTo(), over.running()));
          orders.triggers().forEach(barrier -> triggers.put(barrier.checkpointId(), barrier));
          orders.overtaking().forEach((id, after) -> overtaking.put(id, after.toNanos()));
          triggers.keySet().removeIf(view::isOver);
          overtaking.keySet().removeIf(view::isOver);
          completed = Math.max(completed, orders.completed());
          draining |= orders.draining();
        });
  }

  /** The chain shall end; for user code that swallows interrupts. */
  void stop() {
    change(() -> stopped = true);
  }

  /** Whether the chain was told to end: whatever else ends it is a failure. */
  boolean isStopped() {
    return stopped;
  }

  /** For how long the chain has not looked at what it was told; 0: there is nothing. */
  long unheardMillis() {
    return told ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - toldNanos) : 0;
  }

  /**
   * Brings the machine all that has come, triggers once.
   *
   * @param now by the clock of the machine
   * @throws InterruptedException if the chain shall end
   */
  void deliver(ChainMachine machine, long now)
      throws InterruptedException, ChannelException, TaskException {
    if (stopped) {
      throw new InterruptedException();
    }
    if (!news) {
      return;
    }
    Control control = null;
    int[] ready;
    lock.lock();
    try {
      news = false;
      woken = false;
      List<Arrival> come = arrivals;
      arrivals = taken;
      taken = come;
      records = 0;
      barriers = 0;
      ready = takeCredits();
      if (told) {
        told = false;
        control =
            new Control(
                view,
                List.copyOf(triggers.values()),
                completed,
                draining,
                new TreeMap<>(overtaking));
        triggers.clear();
      }
    } finally {
      lock.unlock();
    }
    for (int port : ready) {
      machine.credited(port, now);
    }
    for (Arrival arrival : taken) {
      machine.arrived(arrival.port(), arrival.buffer());
    }
    taken.clear();
    if (control != null) {
      machine.obey(control, now);
    }
  }

  private int[] takeCredits() {
    int[] ready = credited.stream().toArray();
    credited.clear();
    return ready;
  }

  /**
   * Waits until there is something for {@link #deliver}, or until the time has come.
   *
   * @param untilNanos by {@link System#nanoTime}
   * @param wanted how many barriers are worth waking up for; 0: buffers are not, as there is no
   *     credit for what they would lead to
   */
  void await(long untilNanos, int wanted) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      await(new Wait(wanted, true), untilNanos);
    } finally {
      lock.unlock();
    }
  }

  /** Waits, in the middle of a record, until some of what was emitted can be sent; sends it. */
  void awaitCredit(ChainOutputs outputs) throws InterruptedException, ChannelException {
    int[] ready;
    lock.lockInterruptibly();
    try {
      await(new Wait(0, false), System.nanoTime() + TimeUnit.HOURS.toNanos(1));
      if (stopped) {
        throw new InterruptedException();
      }
      ready = takeCredits();
    } finally {
      lock.unlock();
    }
    for (int port : ready) {
      outputs.credited(port, System.nanoTime());
    }
  }

  private void await(Wait what, long untilNanos) throws InterruptedException {
    waitsSince = System.nanoTime();
    wait = what;
    try {
      long rest = untilNanos - waitsSince;
      while (rest > 0 && !isWorthIt(what)) {
        rest = something.awaitNanos(rest);
      }
    } finally {
      long waited = System.nanoTime() - waitsSince;
      idleNanos += what.barriers() > 0 ? waited : 0;
      blockedNanos += what.barriers() > 0 ? 0 : waited;
      wait = null;
    }
  }

  /** Whether something is here that ends such a wait. Under the lock. */
  boolean isWorthIt(Wait what) {
    return stopped
        || !credited.isEmpty()
        || (what.word() && (told || woken))
        || (what.barriers() > 0 && (records > 0 || barriers >= what.barriers()));
  }

  /** How long the chain has waited for input in all, with the wait that goes on. */
  long idleNanos() {
    lock.lock();
    try {
      return idleNanos + (wait != null && wait.barriers() > 0 ? System.nanoTime() - waitsSince : 0);
    } finally {
      lock.unlock();
    }
  }

  /** How long it has waited until receivers took more. */
  long blockedNanos() {
    lock.lock();
    try {
      boolean blocked = wait != null && wait.barriers() == 0;
      return blockedNanos + (blocked ? System.nanoTime() - waitsSince : 0);
    } finally {
      lock.unlock();
    }
  }

  /** Waits until so many input channels have a sender; false if they have not in time. */
  boolean awaitConnected(int count, long untilNanos) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long rest = untilNanos - System.nanoTime();
      while (connected < count && rest > 0) {
        if (stopped) {
          throw new InterruptedException();
        }
        rest = something.awaitNanos(rest);
      }
      return connected >= count;
    } finally {
      lock.unlock();
    }
  }

  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
      if (!told) {
        toldNanos = System.nanoTime();
      }
      told = true;
      news = true;
      something.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Under the lock. */
  private void come() {
    news = true;
    if (wait != null && isWorthIt(wait)) {
      something.signal();
    }
  }
}
