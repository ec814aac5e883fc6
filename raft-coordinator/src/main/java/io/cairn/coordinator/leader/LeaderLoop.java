package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.process.FaultHandler;
import io.cairn.storage.blob.BlobStore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader's loop: whenever something was applied, ended or is due, it takes a {@link #turn}, and
 * while this coordinator leads, asks the {@link Reconciler} what should be going on. Runs on every
 * coordinator, idle unless it leads.
 *
 * <p>One thread takes the turns: one of its own after {@link #start}, or the caller's, as in a
 * simulation. Others only post to its mailbox. It never blocks on the log or the blob store, so
 * that a timeout fires while the store hangs.
 */
public final class LeaderLoop implements AutoCloseable {
  private static final long STOP_MILLIS = 2_000;

  private final ReplicatedState replicated;
  private final LongSupplier nanoClock;
  private final StoreWork work;
  private final LeadershipTransfers transfers;
  private final AgentLiveness liveness;
  private final LeaderSettings settings;
  private final Mailbox mailbox = new Mailbox();
  private volatile Latest latest;
  private volatile @Nullable Thread thread;
  private volatile boolean closed;
  private @Nullable LeaderTerm leading;
  private AgentTroubles troubles = AgentTroubles.NONE;

  /** The newest applied state and when it was applied, by the monotonic clock. */
  record Latest(ClusterState state, long nanos) {}

  /**
   * Makes a loop that neither listens nor runs yet.
   *
   * @param store is the caller's to close, after this
   * @param threads where the store is worked on; closed with this
   * @param nanoClock monotonic
   */
  public LeaderLoop(
      ReplicatedState replicated,
      BlobStore store,
      StoreThreads threads,
      AgentLiveness liveness,
      LeaderSettings settings,
      LongSupplier nanoClock) {
    this.replicated = replicated;
    this.work = new StoreWork(store, threads, nanoClock);
    this.liveness = liveness;
    this.settings = settings;
    this.nanoClock = nanoClock;
    this.transfers = new LeadershipTransfers(replicated, settings.leaseMillis(), nanoClock);
    this.latest = new Latest(replicated.state(), nanoClock.getAsLong());
  }

  /** Whom to ask why uploads do not get on; before the start. */
  public void ask(AgentTroubles known) {
    troubles = known;
  }

  /**
   * Listens, and takes turns on a thread of its own; once.
   *
   * @param faults told when a turn fails: a leader whose loop has ended would lead and do nothing
   */
  public void start(FaultHandler faults) {
    listenToState();
    Thread made = new Thread(() -> run(faults), "leader-loop");
    thread = made;
    made.start();
    listenToLeadership();
  }

  /** Subscribes to the state; once. */
  public void listenToState() {
    replicated.subscribe(
        new AppliedListener() {
          @Override
          public void onApplied(Applied applied) {
            latest = new Latest(applied.after(), nanoClock.getAsLong());
            if (!applied.step().isProgress()) {
              mailbox.signal();
            }
          }

          @Override
          public void onReplaced(long index, ClusterState state) {
            applied(state);
          }
        });
    applied(replicated.state());
  }

  /** Subscribes to the leadership; once, after {@link #listenToState}. */
  public void listenToLeadership() {
    replicated.subscribe(
        new LeadershipListener() {
          @Override
          public void onLeaderReady(Term term) {
            mailbox.post(() -> begin(term));
          }

          @Override
          public void onLeaderLost(Term term) {
            mailbox.post(() -> end(term));
          }
        });
  }

  /**
   * Waits for news, at most so long, and acts on them.
   *
   * @return milliseconds after which another turn is due even without news
   */
  public long turn(long waitMillis) throws InterruptedException {
    mailbox.take(TimeUnit.MILLISECONDS.toNanos(waitMillis)).forEach(Runnable::run);
    return leading == null ? Plan.MAX_WAKE_MILLIS : leading.step(latest);
  }

  /** Whether a turn would begin at once. */
  public boolean hasNews() {
    return mailbox.isFilled();
  }

  /** Stops the thread and the work on the blob store; waits two seconds at most. Idempotent. */
  @Override
  public void close() {
    closed = true;
    mailbox.signal();
    work.close();
    Thread running = thread;
    if (running == null) {
      return;
    }
    try {
      running.join(STOP_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run(FaultHandler faults) {
    try {
      long waitMillis = 0;
      while (!closed) {
        waitMillis = turn(waitMillis);
      }
    } catch (InterruptedException | RuntimeException | Error broken) { // nobody interrupts it
      faults.halt("the leader's loop failed: " + broken, broken);
    }
  }

  private void applied(ClusterState state) {
    latest = new Latest(state, nanoClock.getAsLong());
    mailbox.signal();
  }

  private void begin(Term term) {
    LeaderViewBuilder views =
        new LeaderViewBuilder(liveness, replicated::lateness, troubles, nanoClock, settings);
    leading = new LeaderTerm(term, replicated, work, views, transfers, mailbox);
  }

  private void end(Term term) {
    if (leading != null && leading.term().equals(term)) {
      leading.stop();
      leading = null;
    }
  }
}
