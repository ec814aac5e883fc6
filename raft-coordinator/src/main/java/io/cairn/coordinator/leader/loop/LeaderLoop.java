package io.cairn.coordinator.leader.loop;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.leader.placement.CopyBoard;
import io.cairn.coordinator.leader.placement.Preparer;
import io.cairn.coordinator.leader.plan.Diagnosis;
import io.cairn.coordinator.leader.plan.LeaderMemory;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Plan;
import io.cairn.coordinator.leader.sickness.Examiner;
import io.cairn.coordinator.leader.sickness.HealthBoard;
import io.cairn.coordinator.leader.store.RefusedDeletions;
import io.cairn.coordinator.leader.store.StoreThreads;
import io.cairn.coordinator.leader.store.StoreWork;
import io.cairn.coordinator.replication.AppliedListener;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.process.FaultHandler;
import io.cairn.process.health.EssentialThreads;
import io.cairn.process.health.ThreadWork;
import io.cairn.storage.blob.BlobStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader's main loop. It runs one iteration, called a {@link #turn}, whenever a log entry has
 * been applied, a timer is due, or a piece of work that the loop started has ended. In each turn it
 * asks the {@link Reconciler} what to do. The loop runs on every coordinator, but is idle unless
 * that coordinator is the leader.
 *
 * <p>One thread runs all turns. That is the loop's own thread after {@link #start}, or the caller's
 * thread in a simulation. Other threads only post tasks to the loop's mailbox. The loop never
 * blocks on the log or the blob store, so timeouts still fire while the store hangs.
 */
public final class LeaderLoop implements AutoCloseable {
  private static final long STOP_MILLIS = 2_000;

  /** How often a follower plans for practice. */
  private static final int PRACTICES = 10;

  private static final long PRACTICE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final ReplicatedState replicated;
  private final LongSupplier nanoClock;
  private final StoreWork work;
  private final LeadershipTransfers transfers;
  private final AgentLiveness liveness;
  private final LeaderSettings settings;
  private final Mailbox mailbox = new Mailbox();
  private final ThreadWork turns = new ThreadWork();
  private volatile Latest latest;
  private volatile @Nullable Thread thread;
  private volatile boolean closed;
  private volatile long leaseMillis;
  private @Nullable LeaderTerm leading;
  private AgentTroubles troubles = AgentTroubles.NONE;
  private RefusedDeletions deletions = new RefusedDeletions(System::nanoTime);
  private CopyBoard board = new CopyBoard();
  private HealthBoard health = new HealthBoard();
  private int practices;
  private long practisedNanos;

  /** The newest applied state and when it was applied, by the monotonic clock. */
  public record Latest(ClusterState state, long nanos) {}

  /**
   * Creates the loop. It does not run, and hears of no changes to the replicated state, until
   * {@link #start} is called.
   *
   * @param store the blob store, which the caller must close after this loop
   * @param threads the threads for work on the store; they are closed with this loop
   * @param nanoClock a monotonic clock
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

  /**
   * Sets the object that the loop asks for the agents' upload errors and kills. This method must be
   * called before {@link #start}.
   */
  public void ask(AgentTroubles known) {
    troubles = known;
  }

  /**
   * Sets the object to which the loop reports the results of deletions. This method must be called
   * before {@link #start}.
   */
  public void reportTo(RefusedDeletions refused) {
    deletions = refused;
  }

  /**
   * Sets the boards on which the loop publishes which agents are to copy which state, and its
   * diagnosis. This method must be called before {@link #start}.
   */
  public void publishOn(CopyBoard shared, HealthBoard judged) {
    board = shared;
    health = judged;
  }

  /**
   * Subscribes to changes of the replicated state and of the leadership, and starts the loop's
   * thread. It may be called only once.
   *
   * @param faults the handler that halts the coordinator if a turn throws, because a leader whose
   *     loop has stopped would do no work
   */
  public void start(FaultHandler faults) {
    listenToState();
    Thread made = new Thread(() -> run(faults), "leader-loop");
    thread = made;
    made.start();
    listenToLeadership();
  }

  /**
   * Subscribes to changes of the replicated state, and to deaths of agents. It may be called only
   * once.
   */
  public void listenToState() {
    liveness.onDeath(mailbox::signal);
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

  /**
   * Subscribes to changes of leadership. It may be called only once, after {@link #listenToState}.
   */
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
   * Waits up to {@code waitMillis} until the state changes or a task is posted to the mailbox, and
   * then starts the work that is due.
   *
   * @return the milliseconds after which the next turn is due even if nothing happens
   */
  public long turn(long waitMillis) throws InterruptedException {
    List<Runnable> posted = mailbox.take(TimeUnit.MILLISECONDS.toNanos(waitMillis));
    turns.begin();
    try {
      posted.forEach(Runnable::run);
      long dueMillis = leading == null ? Plan.MAX_WAKE_MILLIS : leading.step(latest);
      leaseMillis = leading == null ? 0 : leading.leaseMillis();
      return dueMillis;
    } finally {
      turns.end();
    }
  }

  /**
   * Returns how long an agent may currently stay silent, or 0 if this coordinator does not lead.
   * Any thread may call this method.
   */
  public long leaseMillis() {
    return leaseMillis;
  }

  /** Has the loop's thread watched. */
  public void watchWith(EssentialThreads essential) {
    essential.watch(turns);
  }

  /** Returns whether a turn would begin without waiting. */
  public boolean hasNews() {
    return mailbox.isFilled();
  }

  /**
   * Stops the thread and the work on the blob store. It waits at most two seconds, and may be
   * called repeatedly.
   */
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
        practise();
      }
      // no code interrupts this thread
    } catch (InterruptedException | RuntimeException | Error broken) {
      faults.halt("the leader's loop failed: " + broken, broken);
    }
  }

  /**
   * Lets a follower plan as a leader would, and discards the plan. The JVM links that code at its
   * first use, which should not be in the first moments of a term.
   */
  private void practise() {
    long now = nanoClock.getAsLong();
    if (leading != null
        || practices >= PRACTICES
        || latest.state().jobs().entries().isEmpty()
        || (practices > 0 && now - practisedNanos < PRACTICE_PAUSE_NANOS)) {
      return;
    }
    practices++;
    practisedNanos = now;
    try {
      LeaderView seen =
          new LeaderViewBuilder(liveness, replicated::lateness, troubles, nanoClock, settings)
              .look(latest, false);
      LeaderView view =
          seen.with(new Preparer(new CopyBoard()).update(seen))
              .with(new Examiner(true, CompletableFuture::new).update(seen));
      Plan unused = Reconciler.plan(view, LeaderMemory.EMPTY);
    } catch (RuntimeException bug) {
      practices = PRACTICES; // A bug in the leader's code must not halt the followers too.
    }
  }

  private void applied(ClusterState state) {
    latest = new Latest(state, nanoClock.getAsLong());
    mailbox.signal();
  }

  private void begin(Term term) {
    LeaderViewBuilder views =
        new LeaderViewBuilder(liveness, replicated::lateness, troubles, nanoClock, settings);
    Examiner examiner = new Examiner(settings.selfHealing(), work::testWrite);
    LeaderTerm.Sources sources =
        new LeaderTerm.Sources(views, examiner, new Preparer(board), deletions, health);
    leading = new LeaderTerm(term, replicated, work, sources, transfers, mailbox);
  }

  private void end(Term term) {
    if (leading != null && leading.term().equals(term)) {
      leading.stop();
      leading = null;
      board.clear();
      health.publish(Diagnosis.NONE);
    }
  }
}
