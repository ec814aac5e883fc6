package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.ClusterEvent;
import io.cairn.coordinator.http.Json;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.process.threads.Repeated;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Streams server-sent events to the dashboard and to scripts. One thread polls this replica's state
 * ten times a second, and sends an event whenever the state has changed.
 *
 * <p>An event gives the current values of whatever has changed, and not the individual steps that
 * led there. A slow subscriber skips intermediate states, and a new subscriber first gets the whole
 * state. So nothing is buffered for a subscriber, yet every subscriber eventually receives the
 * newest state.
 *
 * <p>The format is defined in the WHATWG HTML standard, section "Server-sent events".
 */
public final class EventStream implements AutoCloseable {
  /**
   * The maximum number of open streams, which is enough for the dashboards of a whole team. Each
   * subscriber costs a connection and a few references.
   */
  public static final int MAX_SUBSCRIBERS = 64;

  private static final long LOOK_MILLIS = 100;

  /**
   * The credentials of subscribers are checked again after this many polls, which is once a second.
   */
  private static final int LOOKS_PER_CHECK = 10;

  private final ReplicatedState replica;
  private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
  private int looks;

  public EventStream(ReplicatedState replica) {
    this.replica = replica;
  }

  public Repeated.Running start() {
    return new Repeated("tell of events", this::look).start("admin-events", 0, LOOK_MILLIS);
  }

  /**
   * Turns the response into an event stream. The stream ends when the client disconnects or the
   * server stops.
   *
   * @param mayListen checks the client's credentials every second. If the check returns false, the
   *     stream ends
   */
  public void open(Response response, Callback callback, BooleanSupplier mayListen) {
    if (subscribers.size() >= MAX_SUBSCRIBERS) {
      throw ProblemException.of(
          429,
          "overloaded",
          MAX_SUBSCRIBERS + " event streams are already open on this coordinator; close one");
    }
    response.setStatus(200);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/event-stream");
    response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
    // Without this header, nginx holds the events back until its buffer is full.
    response.getHeaders().put("X-Accel-Buffering", "no");
    subscribers.add(new Subscriber(response, callback, mayListen));
    synchronized (this) {
      notifyAll();
    }
  }

  /** Returns the number of open streams. */
  public int size() {
    return subscribers.size();
  }

  /** Waits until there is a subscriber. Returns false if the schedule has ended. */
  private synchronized boolean awaitSubscriber() {
    try {
      while (subscribers.isEmpty()) {
        wait();
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void look() {
    if (!awaitSubscriber()) {
      return;
    }
    if (++looks % LOOKS_PER_CHECK == 0) {
      subscribers.forEach(Subscriber::endIfForbidden);
    }
    Observed now = Observed.of(replica);
    long nanos = System.nanoTime();
    subscribers.removeIf(subscriber -> !subscriber.send(now, nanos));
  }

  @Override
  public void close() {
    subscribers.forEach(Subscriber::end);
    subscribers.clear();
  }

  /**
   * One open event stream. Only the polling thread sends to it. At most one write is in progress,
   * and changes that happen meanwhile are sent with the next write.
   */
  private static final class Subscriber {
    /**
     * The interval between the empty comment lines that are sent on a quiet stream. They prevent an
     * idle timeout, and a failed write reveals that the client is gone.
     */
    private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Response response;
    private final Callback callback;
    private final BooleanSupplier mayListen;
    private final AtomicBoolean writing = new AtomicBoolean();
    private final AtomicBoolean ended = new AtomicBoolean();
    private @Nullable Observed sent;
    private long wroteAtNanos;

    Subscriber(Response response, Callback callback, BooleanSupplier mayListen) {
      this.response = response;
      this.callback = callback;
      this.mayListen = mayListen;
      this.wroteAtNanos = System.nanoTime();
    }

    /**
     * Sends the changes, if there are any and the previous write has finished. Returns false if the
     * stream has ended.
     */
    boolean send(Observed now, long nanos) {
      if (ended.get()) {
        return false;
      }
      if (writing.get()) {
        return true;
      }
      ClusterEvent change = now.since(sent);
      if (change != null) {
        sent = now;
        write("id: " + change.index() + "\ndata: " + Json.of(change) + "\n\n", nanos);
      } else if (nanos - wroteAtNanos > KEEP_ALIVE_NANOS) {
        write(":\n\n", nanos);
      }
      return true;
    }

    private void write(String text, long nanos) {
      writing.set(true);
      wroteAtNanos = nanos;
      response.write(
          false,
          StandardCharsets.UTF_8.encode(text),
          Callback.from(() -> writing.set(false), this::fail));
    }

    private void fail(Throwable gone) {
      if (ended.compareAndSet(false, true)) {
        callback.failed(gone);
      }
    }

    /** Ends the response if the subscriber's credentials are no longer valid. */
    void endIfForbidden() {
      if (!mayListen.getAsBoolean()) {
        end();
      }
    }

    /** Ends the response. */
    void end() {
      if (ended.compareAndSet(false, true)) {
        callback.succeeded();
      }
    }
  }

  /**
   * The replica's state at one moment. It is compared with the state that a subscriber received
   * last.
   *
   * @param index the log index of the state, or a slightly earlier one
   * @param leader the leader's id; empty if no leader is known
   */
  private record Observed(ClusterState state, long index, long term, String leader) {

    static ClusterEvent.JobChange change(JobState job) {
      return new ClusterEvent.JobChange(
          job.id().value(),
          job.spec().name(),
          job.status().name(),
          job.attemptNumber().value(),
          job.newestWithState().value(),
          job.unfinished().stream().map(Observed::progress).toList());
    }

    static ClusterEvent.Progress progress(CheckpointState checkpoint) {
      return new ClusterEvent.Progress(
          checkpoint.id().value(),
          checkpoint.status().name(),
          checkpoint.acks(),
          checkpoint.tally().local(),
          checkpoint.taskCount());
    }

    static Observed of(ReplicatedState replica) {
      long index = replica.appliedIndex();
      Leadership leadership = replica.leadership();
      return new Observed(
          replica.state(), index, leadership.currentTerm(), leadership.leaderId().orElse(""));
    }

    /**
     * Returns the changes since an earlier state, or null if there are none. If {@code before} is
     * null, everything counts as changed.
     */
    @Nullable ClusterEvent since(@Nullable Observed before) {
      List<ClusterEvent.JobChange> jobs = new ArrayList<>();
      for (JobState job : state.jobs().values()) {
        if (before == null || isOther(before.state.job(job.id()), job)) {
          jobs.add(change(job));
        }
      }
      boolean cluster =
          before == null
              || before.term != term
              || !before.leader.equals(leader)
              || before.state.agents().sum() != state.agents().sum();
      return cluster || !jobs.isEmpty()
          ? new ClusterEvent(index, term, leader, cluster, jobs)
          : null;
    }

    // Comparing by identity is safe. At worst, an unchanged job is sent once more.
    @SuppressWarnings("ReferenceEquality")
    private static boolean isOther(@Nullable JobState before, JobState now) {
      return before != now;
    }
  }
}
