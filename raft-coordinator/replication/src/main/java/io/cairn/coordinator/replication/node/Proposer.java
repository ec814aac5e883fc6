package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.cairn.coordinator.codec.LogCodec;
import io.cairn.coordinator.replication.CommandRejectedException;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.replication.OutcomeUnknownException;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.process.FaultHandler;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.health.ThreadWork;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches the leader's proposals into Raft log entries. A proposal is a list of events that one
 * caller wants applied. Proposals that queue up while earlier entries are in flight share the next
 * entry. If the log is idle, a single proposal is appended at once. Each term begins with an
 * <em>opening</em> proposal, which announces the new leader.
 *
 * <p>One thread executes {@link #run} and does all appending, so entries keep the order of the
 * queue. Any thread may call the other methods. This object's lock guards all state.
 */
final class Proposer implements Runnable {
  /**
   * The maximum number of uncommitted entries. In measurements, a higher limit only added latency.
   */
  static final int MAX_ENTRIES_IN_FLIGHT = 64;

  /**
   * The maximum number of events in one entry. Batching spreads an entry's fixed cost over its
   * events. Checkpoint acks whose state is stored in the same file need only about 20 bytes each,
   * so 2,048 such acks take 40 KiB.
   */
  static final int MAX_EVENTS_PER_ENTRY = 2_048;

  /**
   * The approximate maximum size of an entry. It is a quarter of the largest frame that the Raft
   * port accepts. An entry that holds only one proposal may be larger, up to the size of one
   * message from an agent.
   */
  static final long MAX_BYTES_PER_ENTRY = 4L << 20;

  /**
   * The maximum total size of the uncommitted entries. It allows 64 entries of 256 KiB each, which
   * is the size at which jraft splits its requests.
   */
  static final long MAX_BYTES_IN_FLIGHT = 16L << 20;

  /**
   * The capacity of the queue, in events. This many events fill 32 entries, and take about a second
   * to append when the log is at its slowest.
   */
  static final int MAX_QUEUED_EVENTS = 65_536;

  private static final long BUSY_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final EntryLog log;
  private final Executor answers;
  private final FaultHandler faults;
  private final LongSupplier nanoClock;
  private final LongSupplier wallClock;
  private final ElapsedMeter meter;
  private final Rehearsal rehearsal;
  private final ThreadWork work = new ThreadWork();
  private final ArrayDeque<Proposal> queue = new ArrayDeque<>();
  private int queuedEvents;
  private int entriesInFlight;
  private long bytesInFlight;
  private @Nullable Term leading;
  private boolean ready;
  private boolean stopped;
  private long busyUntilNanos;

  /**
   * Creates a proposer that rehearses nothing, so that a simulation sees every rule that throws.
   */
  Proposer(
      EntryLog log,
      Executor answers,
      FaultHandler faults,
      LongSupplier nanoClock,
      LongSupplier wallClock) {
    this(
        log,
        answers,
        faults,
        nanoClock,
        wallClock,
        new Rehearsal(StateMachine::apply, event -> false));
  }

  /**
   * Creates a proposer for a replica that is not the leader yet.
   *
   * @param answers the executor that completes the futures of proposals
   * @param nanoClock a monotonic clock
   * @param wallClock the time in milliseconds since the epoch, which is only used for display
   */
  Proposer(
      EntryLog log,
      Executor answers,
      FaultHandler faults,
      LongSupplier nanoClock,
      LongSupplier wallClock,
      Rehearsal rehearsal) {
    this.rehearsal = rehearsal;
    this.log = log;
    this.answers = answers;
    this.faults = faults;
    this.nanoClock = nanoClock;
    this.wallClock = wallClock;
    this.meter = new ElapsedMeter(nanoClock);
    this.busyUntilNanos = nanoClock.getAsLong();
  }

  /**
   * Starts a term as leader and queues the opening proposal. All other proposals are refused until
   * {@link #ready} is called.
   */
  synchronized void begin(Term term, List<Event> opening) {
    leading = term;
    ready = false;
    meter.restart();
    enqueue(Proposal.opening(opening));
  }

  /**
   * Starts accepting proposals, once the term's opening entry has been applied. Returns false if
   * this replica no longer leads in that term.
   */
  synchronized boolean ready(Term term) {
    if (!term.equals(leading)) {
      return false;
    }
    meter.restart();
    ready = true;
    return true;
  }

  /** Ends the term and fails the queued proposals. jraft fails the entries that are in flight. */
  void end() {
    List<Proposal> dropped;
    synchronized (this) {
      leading = null;
      ready = false;
      dropped = List.copyOf(queue);
      queue.clear();
      queuedEvents = 0;
    }
    fail(dropped, new NotLeaderException("leadership was lost"));
  }

  /** Ends the term and makes {@link #run} return. */
  void stop() {
    synchronized (this) {
      stopped = true;
      notifyAll();
    }
    end();
  }

  /** Implements {@link io.cairn.coordinator.replication.ReplicatedState#propose}. */
  CompletableFuture<List<Outcome>> propose(Term term, List<Event> events) {
    Proposal proposal = Proposal.of(events);
    if (weight(proposal) > Batch.MAX_EVENTS) {
      throw new IllegalArgumentException(
          weight(proposal) + " events in one proposal; the limit is " + Batch.MAX_EVENTS);
    }
    synchronized (this) {
      if (!ready || !term.equals(leading)) {
        return CompletableFuture.failedFuture(
            new NotLeaderException("not the leader of term " + term));
      }
      if (queuedEvents + weight(proposal) > MAX_QUEUED_EVENTS) {
        return CompletableFuture.failedFuture(
            new CommandRejectedException(queuedEvents + " events are already waiting"));
      }
      enqueue(proposal);
      return proposal.answer();
    }
  }

  /** Returns the tasks of the thread that appends. */
  ThreadWork work() {
    return work;
  }

  /** Appends entries until {@link #stop} is called. */
  @Override
  public void run() {
    try {
      while (awaitWork()) {
        work.begin();
        var unused = appendNow();
        work.end();
      }
    } catch (InterruptedException | RuntimeException | Error broken) {
      // Without this thread, the replica would stay leader but make no progress.
      faults.halt("the appender failed: " + broken, broken);
    }
  }

  /** Records the state after an entry of this proposer. Later rehearsals start from it. */
  void reached(Entry entry, ClusterState state) {
    rehearsal.applied(entry.batch(), state);
  }

  /**
   * Completes the proposals of an applied entry. For each entry, either this method or {@link
   * #onFailed} is called exactly once.
   */
  void onApplied(Entry entry, List<Outcome> outcomes) {
    release(entry);
    answers.execute(
        () -> {
          int from = 0;
          for (Proposal proposal : entry.proposals()) {
            int to = from + proposal.events().size();
            proposal.answer().complete(List.copyOf(outcomes.subList(from, to)));
            from = to;
          }
        });
  }

  /** Fails the proposals of an entry that jraft has rejected or abandoned. */
  void onFailed(Entry entry, Status status) {
    rehearsal.failed(entry.batch());
    release(entry);
    boolean busy = status.getRaftError() == RaftError.EBUSY;
    if (busy) {
      backOff(entry);
      if (entry.isOpening()) {
        // Do not fail the opening proposal. backOff has queued it again, unless the term has ended.
        return;
      }
    }
    String what = "term " + entry.term() + ": " + status.getErrorMsg();
    Exception why;
    if (busy) {
      why = new CommandRejectedException(what);
    } else if (refusedAtOnce(status)) {
      why = new NotLeaderException(what);
    } else {
      why = new OutcomeUnknownException(what);
    }
    fail(entry.proposals(), why);
  }

  /**
   * Returns whether jraft rejected the entry before it reached the log. jraft uses the same error
   * code for such a rejection and for lost leadership, so this method has to look at the error's
   * text. If the text is not recognized, the outcome is treated as unknown.
   */
  private static boolean refusedAtOnce(Status status) {
    String text = String.valueOf(status.getErrorMsg());
    return status.getRaftError() == RaftError.EPERM
        && (text.startsWith("expected_term=") || text.equals("Is not leader."));
  }

  private synchronized void backOff(Entry entry) {
    if (entry.term().equals(leading)) {
      meter.giveBack(entry.batch().elapsedMillis());
      busyUntilNanos = nanoClock.getAsLong() + BUSY_BACKOFF_NANOS;
      if (entry.isOpening()) {
        queue.addFirst(entry.proposals().get(0));
        queuedEvents += weight(entry.proposals().get(0));
      }
    }
    notifyAll();
  }

  /**
   * Takes the proposals for one entry if that is possible without waiting, and returns whether it
   * did. It appends those that pass the {@link Rehearsal}.
   */
  boolean appendNow() {
    Term term;
    List<Proposal> taken;
    Batch clock;
    synchronized (this) {
      boolean busy = busyUntilNanos - nanoClock.getAsLong() > 0;
      if (stopped || leading == null || !isWorkThere() || busy) {
        return false;
      }
      term = leading;
      taken = takeProposals();
      clock = new Batch(meter.take(), wallClock.getAsLong(), List.of());
      if (rehearsal.needed(taken) == 0) {
        append(term, taken, clock);
        return true;
      }
    }
    // The lock is free meanwhile, so that the sessions and the apply thread do not wait for it.
    List<Proposal> passed =
        rehearsal.screen(taken, clock, (command, why) -> fail(List.of(command), why));
    synchronized (this) {
      if (!term.equals(leading)) {
        fail(passed, new NotLeaderException("leadership was lost"));
      } else if (passed.isEmpty()) {
        meter.giveBack(clock.elapsedMillis());
      } else {
        append(term, passed, clock);
      }
    }
    return true;
  }

  private void append(Term term, List<Proposal> taken, Batch clock) {
    List<Event> events = new ArrayList<>();
    taken.forEach(proposal -> events.addAll(proposal.events()));
    Batch batch = new Batch(clock.elapsedMillis(), clock.wallMillis(), events);
    byte[] bytes = LogCodec.encode(batch);
    Entry entry = new Entry(this, term, taken, batch, bytes.length, new AtomicBoolean());
    rehearsal.appended(batch);
    entriesInFlight++;
    bytesInFlight += bytes.length;
    Failpoint.BEFORE_APPEND.reachedIf(() -> CheckpointEntries.isOne(events));
    log.append(ByteBuffer.wrap(bytes), entry);
  }

  /** Waits until an entry can be appended. Returns false if this proposer has been stopped. */
  private synchronized boolean awaitWork() throws InterruptedException {
    while (!stopped) {
      long busyNanos = busyUntilNanos - nanoClock.getAsLong();
      if (leading == null || !isWorkThere()) {
        wait();
      } else if (busyNanos > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, busyNanos);
      } else {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a proposal is queued and the limits allow another entry in flight. */
  private boolean isWorkThere() {
    return !queue.isEmpty()
        && entriesInFlight < MAX_ENTRIES_IN_FLIGHT
        && bytesInFlight < MAX_BYTES_IN_FLIGHT;
  }

  private List<Proposal> takeProposals() {
    List<Proposal> taken = new ArrayList<>();
    int events = 0;
    long bytes = 0;
    for (Proposal head = queue.peek(); head != null; head = queue.peek()) {
      events += Batch.count(head.events());
      bytes += head.roughBytes();
      if (!taken.isEmpty() && (events > MAX_EVENTS_PER_ENTRY || bytes > MAX_BYTES_PER_ENTRY)) {
        break;
      }
      taken.add(queue.remove());
      queuedEvents -= weight(head);
    }
    return taken;
  }

  private void enqueue(Proposal proposal) {
    queue.add(proposal);
    queuedEvents += weight(proposal);
    notifyAll();
  }

  /**
   * Returns how much of the queue's capacity a proposal uses, in events. An empty proposal counts
   * as one event.
   */
  private static int weight(Proposal proposal) {
    return Math.max(1, Batch.count(proposal.events()));
  }

  private synchronized void release(Entry entry) {
    entriesInFlight--;
    bytesInFlight -= entry.bytes();
    notifyAll();
  }

  private void fail(List<Proposal> proposals, Exception why) {
    if (!proposals.isEmpty()) {
      answers.execute(
          () -> proposals.forEach(proposal -> proposal.answer().completeExceptionally(why)));
    }
  }
}
