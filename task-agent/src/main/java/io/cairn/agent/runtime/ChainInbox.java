package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.channel.ReplyReceiver;
import io.cairn.agent.task.ChainMachine;
import io.cairn.agent.task.Control;
import io.cairn.agent.task.Machine;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.exchange.AligningTask;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.exchange.CheckpointView;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The mailbox of an operator chain. The chain's thread waits here for input buffers, for credit,
 * for orders from the coordinator, or for a deadline. Any thread may put something in, but only the
 * chain's thread takes it out.
 *
 * <p>The inbox is bounded. The credits of the channels limit the number of buffers. Orders do not
 * pile up, because a new order either replaces the earlier ones or is merged with them.
 */
final class ChainInbox implements InputChannel.Listener {
  private final Consumer<String> onFailure;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final ReplyReceiver replies = new ReplyReceiver();
  private final CreditSignal credits = new CreditSignal();
  private List<Arrival> arrivals = new ArrayList<>();
  private List<Arrival> taken = new ArrayList<>();

  /**
   * The number of arrived buffers that hold records. {@link #barriers} counts the buffers that hold
   * a barrier.
   */
  private int records;

  private int barriers;
  private final BitSet credited = new BitSet();
  private final TreeMap<Long, Barrier> triggers = new TreeMap<>();
  private CheckpointView view = CheckpointView.NOTHING;
  private long completed;
  private Set<String> finishing = Set.of();
  private boolean draining;

  /**
   * The alignment timeout in nanoseconds, by checkpoint. When its timeout expires, a checkpoint
   * becomes unaligned.
   */
  private final TreeMap<Long, Long> alignmentTimeouts = new TreeMap<>();

  private int connected;

  /** Whether each buffer wakes the chain, even if its output is blocked. */
  private boolean watchesInput;

  /** What the chain's thread is waiting for, or null if it is not waiting. */
  private @Nullable Wait wait;

  private WaitTimes waited = WaitTimes.NONE;
  private long waitsSince;

  /** Whether the chain could not read input during its current or last wait. */
  private boolean wasBlocked;

  /** The share of the current wait that is spent on asynchronous calls. */
  private double callShare;

  private volatile @Nullable AligningTask aligning;

  /** Whether {@link #deliver} has something to do. */
  private volatile boolean pending;

  /**
   * Whether feedback has arrived, or user code has called {@link #wake}, since the last {@link
   * #deliver}.
   */
  private volatile boolean woken;

  private volatile boolean hasOrders;
  private volatile long ordersSinceNanos;
  private volatile boolean stopped;

  private final List<Action> actions = new ArrayList<>();

  private record Arrival(int port, ChannelBuffer buffer) {}

  /** Something to do between two steps of the chain. */
  interface Action {
    void run(Machine machine) throws TaskException;
  }

  /**
   * Describes which events end a wait. The arrival of credit ends every wait.
   *
   * @param barriers how many barriers must arrive to end the wait. A buffer of records ends the
   *     wait at once. The value 0 means that no input ends the wait, not even records.
   * @param orders whether orders and {@link #wake} end the wait
   */
  record Wait(int barriers, boolean orders) {}

  /** Creates an empty inbox. If an input channel breaks, {@code onFailure} gets the reason. */
  ChainInbox(Consumer<String> onFailure) {
    this.onFailure = onFailure;
  }

  /**
   * Publishes which barriers the chain has received and which it still lacks. The argument is null
   * if the chain is not aligning barriers. Only the chain's thread may call this method.
   */
  void aligning(@Nullable AligningTask now) {
    aligning = now;
  }

  /** Returns the value that was last passed to {@link #aligning(AligningTask)}. */
  @Nullable AligningTask aligning() {
    return aligning;
  }

  /** Returns the receiver of a bare operator's replies, which do not wait for the thread. */
  ReplyReceiver replies() {
    return replies;
  }

  /** Returns the signal on which a bare operator's own threads wait for credit. */
  CreditSignal credits() {
    return credits;
  }

  @Override
  public void connected(InputChannel channel) {
    lock.lock();
    try {
      connected++;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void available(InputChannel channel, ChannelBuffer buffer) {
    ChannelKey.Lane lane = channel.key().lane();
    if (lane == ChannelKey.Lane.REPLY) {
      replies.arrived(channel, buffer);
      return;
    }
    boolean barrier = ChainMachine.isBarrier(buffer);
    lock.lock();
    try {
      woken |= watchesInput;
      woken |= lane == ChannelKey.Lane.FEEDBACK; // Even a blocked task reads feedback.
      arrivals.add(new Arrival(channel.port(), buffer));
      barriers += barrier ? 1 : 0;
      records += barrier ? 0 : 1;
      signalArrival();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void failed(InputChannel channel, String reason) {
    onFailure.accept(reason);
  }

  /** Signals that the output channel with this number has credit again, or has failed. */
  void credited(int port) {
    credits.arrived();
    lock.lock();
    try {
      credited.set(port);
      signalArrival();
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether {@link #deliver} has something to do. */
  boolean hasNews() {
    return pending;
  }

  /** Wakes the chain's thread, because its user code has something to emit. */
  void wake() {
    if (woken) {
      return;
    }
    lock.lock();
    try {
      woken = true;
      signalArrival();
    } finally {
      lock.unlock();
    }
  }

  /** Lets each buffer wake a blocked chain, or ends that. The wait still counts as backpressure. */
  void watchInput(boolean watches) {
    lock.lock();
    try {
      watchesInput = watches;
      woken |= watches && !arrivals.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  boolean hasOrders() {
    return hasOrders;
  }

  void tell(Orders orders) {
    change(
        () -> {
          orders.settled().ifPresent(over -> view = view.next(over.upTo(), over.running()));
          orders.triggers().forEach(barrier -> triggers.put(barrier.checkpointId(), barrier));
          orders
              .alignmentTimeouts()
              .forEach((id, after) -> alignmentTimeouts.put(id, after.toNanos()));
          triggers.keySet().removeIf(view::isOver);
          alignmentTimeouts.keySet().removeIf(view::isOver);
          completed = Math.max(completed, orders.completed());
          draining |= orders.draining();
          finishing = orders.settled().map(Orders.Settled::finishing).orElse(finishing);
        });
  }

  /** Runs an action on the chain's thread, after the buffers that have arrived so far. */
  void post(Action action) {
    lock.lock();
    try {
      actions.add(action);
      woken = true;
      signalArrival();
    } finally {
      lock.unlock();
    }
  }

  /** Asks the chain to end. Unlike an interrupt, user code cannot swallow this request. */
  void stop() {
    change(() -> stopped = true);
  }

  /**
   * Returns whether the chain was asked to end. A chain that ends without being asked has failed.
   */
  boolean isStopped() {
    return stopped;
  }

  /** Returns for how long the oldest unread orders have waited, or 0 if there are none. */
  long unreadOrdersMillis() {
    return hasOrders ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - ordersSinceNanos) : 0;
  }

  /**
   * Passes everything that has arrived to the chain's state machine. Each order to start a
   * checkpoint is passed only once.
   *
   * @param now the current time in nanoseconds, from the same clock as the times passed to {@link
   *     Machine#step}
   * @throws InterruptedException if the chain has been asked to end
   */
  void deliver(Machine machine, long now)
      throws InterruptedException, ChannelException, TaskException {
    if (stopped) {
      throw new InterruptedException();
    }
    if (!pending) {
      return;
    }
    Control control = null;
    List<Action> due;
    int[] ready;
    lock.lock();
    try {
      pending = false;
      woken = false;
      List<Arrival> arrived = arrivals;
      arrivals = taken;
      taken = arrived;
      records = 0;
      barriers = 0;
      ready = takeCredits();
      due = List.copyOf(actions);
      actions.clear();
      if (hasOrders) {
        hasOrders = false;
        control =
            new Control(
                view,
                List.copyOf(triggers.values()),
                completed,
                draining,
                new TreeMap<>(alignmentTimeouts),
                finishing);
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
    for (Action action : due) {
      action.run(machine);
    }
  }

  private int[] takeCredits() {
    int[] ready = new int[credited.cardinality()];
    int port = -1;
    for (int i = 0; i < ready.length; i++) {
      port = credited.nextSetBit(port + 1);
      ready[i] = port;
    }
    credited.clear();
    return ready;
  }

  /**
   * Waits until {@link #deliver} has something to do, or until the deadline.
   *
   * @param untilNanos the deadline, as a value of {@link System#nanoTime}
   * @param wanted how many barriers must arrive to end the wait if no records arrive. It is 0 if
   *     the chain has no credit and so cannot process any input.
   * @param share what {@link Machine#callShare} has returned
   */
  void await(long untilNanos, int wanted, double share) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      await(new Wait(wanted, true), untilNanos, share);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits until an output channel has credit, and sends the buffers that are queued for that
   * channel. A chain calls this method while it is still processing a record, if too much of its
   * output is waiting for credit.
   */
  void awaitCredit(ChainOutputs outputs) throws InterruptedException, ChannelException {
    int[] ready;
    lock.lockInterruptibly();
    try {
      await(new Wait(0, false), System.nanoTime() + TimeUnit.HOURS.toNanos(1), 0);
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

  private void await(Wait what, long untilNanos, double share) throws InterruptedException {
    callShare = share;
    waitsSince = System.nanoTime();
    wait = what;
    wasBlocked = what.barriers() == 0;
    try {
      long rest = untilNanos - waitsSince;
      while (rest > 0 && !isWorthIt(what)) {
        rest = changed.awaitNanos(rest);
      }
    } finally {
      waited = plusCurrent(what);
      wait = null;
    }
  }

  /**
   * Returns whether the inbox holds something that ends the given wait. The caller must hold the
   * lock.
   */
  boolean isWorthIt(Wait what) {
    return stopped
        || !credited.isEmpty()
        || (what.orders() && (hasOrders || woken))
        || (what.barriers() > 0 && (records > 0 || barriers >= what.barriers()));
  }

  /** Returns the total time spent waiting, including the current wait. */
  WaitTimes waited() {
    lock.lock();
    try {
      return wait == null ? waited : plusCurrent(wait);
    } finally {
      lock.unlock();
    }
  }

  /** Returns what the chain waits for, or has last waited for. */
  SampledChain.State lastWait() {
    lock.lock();
    try {
      if (callShare >= 0.5) {
        return SampledChain.State.CALLING;
      }
      return wasBlocked ? SampledChain.State.BACKPRESSURED : SampledChain.State.IDLE;
    } finally {
      lock.unlock();
    }
  }

  private WaitTimes plusCurrent(Wait what) {
    return waited.plus(System.nanoTime() - waitsSince, what.barriers() == 0, callShare);
  }

  /**
   * Waits until {@code count} input channels have a sender. Returns false if the deadline passes
   * first.
   */
  boolean awaitConnected(int count, long untilNanos) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long rest = untilNanos - System.nanoTime();
      while (connected < count && rest > 0) {
        if (stopped) {
          throw new InterruptedException();
        }
        rest = changed.awaitNanos(rest);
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
      if (!hasOrders) {
        ordersSinceNanos = System.nanoTime();
      }
      hasOrders = true;
      pending = true;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Notes that something has arrived, and wakes the chain's thread if the arrival ends its wait.
   * The caller must hold the lock.
   */
  private void signalArrival() {
    pending = true;
    if (wait != null && isWorthIt(wait)) {
      changed.signal();
    }
  }
}
