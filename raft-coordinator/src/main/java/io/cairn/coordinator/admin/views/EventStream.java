package io.cairn.coordinator.admin.views;

import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.http.Json;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.process.Repeated;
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
 * Server-sent events about what this replica applies, for pages and scripts that follow it. Not a
 * log of events but of states: whoever is slow skips what lies between, and whoever comes anew gets
 * all at first. So nothing is kept for anyone, and nothing can be missed for good.
 *
 * <p>The format is that of the WHATWG's HTML standard, "Server-sent events".
 */
public final class EventStream implements AutoCloseable {
  /** Pages left open by a whole team. Each costs a connection and a few references. */
  public static final int MAX_SUBSCRIBERS = 64;

  private static final long LOOK_MILLIS = 100;

  /** After so many looks it is asked again whether a listener may listen: each second. */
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
   * Takes over the response: it ends when the client goes, or with the server.
   *
   * @param mayListen asked each second; when it says no, the response ends
   */
  public void open(Response response, Callback callback, BooleanSupplier mayListen) {
    if (subscribers.size() >= MAX_SUBSCRIBERS) {
      throw ProblemException.of(
          429, "overloaded", MAX_SUBSCRIBERS + " streams are open here; close one");
    }
    response.setStatus(200);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/event-stream");
    response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
    subscribers.add(new Subscriber(response, callback, mayListen));
  }

  /** How many are open. */
  public int size() {
    return subscribers.size();
  }

  private void look() {
    if (subscribers.isEmpty()) {
      return;
    }
    if (++looks % LOOKS_PER_CHECK == 0) {
      subscribers.forEach(Subscriber::endIfForbidden);
    }
    Observed now = Observed.of(replica);
    long nanos = System.nanoTime();
    subscribers.removeIf(subscriber -> !subscriber.tell(now, nanos));
  }

  @Override
  public void close() {
    subscribers.forEach(Subscriber::end);
    subscribers.clear();
  }

  /**
   * One open stream of events. Told by the stream's thread; one write is under way at most, and
   * what comes meanwhile is told with the next.
   */
  private static final class Subscriber {
    /** Shows that the other side is gone, and keeps the connection from being idle. */
    private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Response response;
    private final Callback callback;
    private final BooleanSupplier mayListen;
    private final AtomicBoolean writing = new AtomicBoolean();
    private final AtomicBoolean ended = new AtomicBoolean();
    private @Nullable Observed told;
    private long wroteAtNanos;

    Subscriber(Response response, Callback callback, BooleanSupplier mayListen) {
      this.response = response;
      this.callback = callback;
      this.mayListen = mayListen;
      this.wroteAtNanos = System.nanoTime();
    }

    /** Tells what is new, if anything is and the last was taken; false when nobody listens. */
    boolean tell(Observed now, long nanos) {
      if (ended.get()) {
        return false;
      }
      if (writing.get()) {
        return true;
      }
      Observed.Change change = now.since(told);
      if (change != null) {
        told = now;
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

    /** Ends the response when whoever listens may no more. */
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
   * What one replica knew at one moment, to be compared with what a subscriber was told last. Pure.
   *
   * @param index that the state has reached, or one shortly before
   * @param leader empty when none is known
   */
  private record Observed(ClusterState state, long index, long term, String leader) {

    /**
     * What a subscriber is told.
     *
     * @param index of the log
     * @param cluster whether agents or leadership are others than before
     * @param jobs those that are others than before
     */
    record Change(long index, long term, String leader, boolean cluster, List<JobChange> jobs) {}

    /** A job and its checkpoints in progress, oldest first. */
    record JobChange(
        long id,
        String name,
        String state,
        long attempt,
        long lastCompleted,
        List<Progress> running) {
      static JobChange of(JobState job) {
        return new JobChange(
            job.id().value(),
            job.spec().name(),
            job.status().name(),
            job.attemptNumber().value(),
            job.newestCompleted().value(),
            job.unfinished().stream().map(Progress::of).toList());
      }
    }

    /** How far a checkpoint is. */
    record Progress(long id, String state, int acks, int local, int taskCount) {
      static Progress of(CheckpointState checkpoint) {
        return new Progress(
            checkpoint.id().value(),
            checkpoint.status().name(),
            checkpoint.acks(),
            checkpoint.tally().local(),
            checkpoint.taskCount());
      }
    }

    static Observed of(ReplicatedState replica) {
      long index = replica.appliedIndex();
      Leadership leadership = replica.leadership();
      return new Observed(
          replica.state(), index, leadership.currentTerm(), leadership.leaderId().orElse(""));
    }

    /** What is new since then; null when nothing is. All, when there was nothing before. */
    @Nullable Change since(@Nullable Observed before) {
      List<JobChange> jobs = new ArrayList<>();
      for (JobState job : state.jobs().values()) {
        if (before == null || isOther(before.state.job(job.id()), job)) {
          jobs.add(JobChange.of(job));
        }
      }
      boolean cluster =
          before == null
              || before.term != term
              || !before.leader.equals(leader)
              || before.state.agents().sum() != state.agents().sum();
      return cluster || !jobs.isEmpty() ? new Change(index, term, leader, cluster, jobs) : null;
    }

    @SuppressWarnings("ReferenceEquality") // an equal job that is another object is told once more
    private static boolean isOther(@Nullable JobState before, JobState now) {
      return before != now;
    }
  }
}
