package io.cairn.coordinator.replication;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.rules.checkpoints.ReservationRules;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Whether this process knows that its log is no old copy. A process that has just started does not,
 * because a restored directory looks healthy. As the leader, it must then compare its log with the
 * blob store before it acts on any job.
 *
 * <p>A follower inherits the trust of a leader that it sees acting, so that a failover need not
 * wait for the store. The entries of a restored log prove nothing, because the restart begins a new
 * term. This class is thread-safe.
 */
public final class LogTrust {

  private enum Level {
    UNKNOWN,
    TRUSTED,
    DOUBTED
  }

  private final AtomicReference<Level> level;

  private LogTrust(Level first) {
    this.level = new AtomicReference<>(first);
  }

  /** Returns the trust in a log that cannot have been restored. */
  static LogTrust granted() {
    return new LogTrust(Level.TRUSTED);
  }

  /** Returns the trust of a process that has just started, and lets it watch the replica. */
  public static LogTrust watching(ReplicatedState replica) {
    LogTrust trust = new LogTrust(Level.UNKNOWN);
    AppliedListener listener =
        applied -> {
          if (trust.level.get() == Level.UNKNOWN
              && applied.term().value() == replica.leadership().currentTerm()
              && (!applied.before().isBootstrapped()
                  || applied.batch().events().stream().anyMatch(LogTrust::showsTrust))) {
            trust.level.compareAndSet(Level.UNKNOWN, Level.TRUSTED);
          }
        };
    replica.subscribe(listener);
    return trust;
  }

  private static boolean showsTrust(Event event) {
    return event instanceof CheckpointEvent.MetadataDurable || allocatesId(event);
  }

  private static boolean allocatesId(Event event) {
    return event instanceof CheckpointEvent.CheckpointRequest
        || event instanceof JobEvent.StartAttempt
        || event instanceof JobEvent.SubmitJob
        || event instanceof JobEvent.RestoreJob
        || event instanceof VersionEvent.ReturnToCut;
  }

  public boolean isGranted() {
    return level.get() == Level.TRUSTED;
  }

  /** Records that the blob store has no checkpoint that the log lacks. */
  public void grant() {
    level.set(Level.TRUSTED);
  }

  /** Makes the leader compare its log with the blob store again. */
  public void doubt() {
    level.set(Level.DOUBTED);
  }

  /**
   * Proposes events, unless they might allocate an id that lost entries have used, or abort a
   * checkpoint that lost entries have completed.
   */
  public CompletableFuture<List<Outcome>> guard(
      ClusterState state, List<Event> events, Supplier<CompletableFuture<List<Outcome>>> propose) {
    return isGranted()
            || (events.stream().noneMatch(LogTrust::allocatesId)
                && !abortsStoredAcks(state, events))
        ? propose.get()
        : CompletableFuture.failedFuture(
            new NotLeaderException("the leader has not compared its log with the blob store yet"));
  }

  /** A user can always cancel a job, and the adoption reads the store itself. */
  private static boolean abortsStoredAcks(ClusterState state, List<Event> events) {
    if (events.stream()
        .anyMatch(
            event ->
                event instanceof OldLogEvent
                    || (event instanceof JobEvent.StopJob stop
                        && stop.mode() == StopMode.CANCEL))) {
      return false;
    }
    ClusterState after = null;
    for (JobState job : state.jobs().values()) {
      for (CheckpointState open : ReservationRules.withReservedBegun(state, job).unfinished()) {
        if (open.context().storesAcks() && open.status().wantsAcks()) {
          after =
              after == null
                  ? StateMachine.apply(state, new Batch(0, state.wallMillis(), events)).next()
                  : after;
          JobState later = after.job(job.id());
          CheckpointState decided = later == null ? null : later.checkpoint(open.id());
          if (decided != null && decided.abort() != null) {
            return true;
          }
        }
      }
    }
    return false;
  }
}
