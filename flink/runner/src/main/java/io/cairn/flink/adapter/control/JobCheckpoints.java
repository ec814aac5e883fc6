package io.cairn.flink.adapter.control;

import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BarrierKind;
import io.cairn.flink.adapter.control.ControlState.Chain;
import io.cairn.flink.adapter.control.Message.Kind;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.secret.Secrets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.flink.util.FlinkException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the coordinators through the job's checkpoints in the order that Flink keeps, and announces
 * each checkpoint to the subtasks. Only the control task's thread may use this class.
 *
 * <p>On Flink, the events that a subtask sends up to its snapshot precede its acknowledgement, and
 * so the completion. On Cairn, acknowledgements take another way than events. A completion is
 * therefore held until every subtask has reported its snapshot behind its events. The next
 * checkpoint waits for that too.
 */
final class JobCheckpoints {
  private static final Logger log = LoggerFactory.getLogger(JobCheckpoints.class);

  private static final long NONE = -1;

  private final Parts job;
  private final CheckpointIds ids;
  private final boolean enabled;

  /** The running checkpoints whose end the operators and coordinators are to be told. */
  private final NavigableSet<Long> told = new TreeSet<>();

  private final Deque<Notice> notices = new ArrayDeque<>();

  /** Cairn's id of the checkpoint for which the coordinators take snapshots, or {@link #NONE}. */
  private long preparing = NONE;

  private long beganMillis;
  private long lastBarrier;
  private boolean endsJob;

  /** The parts of the control task that checkpoints concern. */
  record Parts(
      Plan plan,
      BareContext context,
      Coordinators coordinators,
      SubtaskSender outbox,
      List<Subtasks> subtasks,
      Secrets secrets) {}

  private record Notice(long checkpointId, boolean completed) {}

  /**
   * Begins without a running checkpoint.
   *
   * @param enabled whether the job takes all checkpoints, or has started with state
   */
  JobCheckpoints(Parts job, CheckpointIds ids, boolean enabled) {
    this.job = job;
    this.ids = ids;
    this.enabled = enabled;
  }

  /** Returns Cairn's id of the newest checkpoint whose barrier has been sent, or 0. */
  long lastBarrier() {
    return lastBarrier;
  }

  /** Returns whether a checkpoint was taken by this attempt of the control task. */
  boolean isOwn(long checkpointId) {
    return ids.isOwn(checkpointId);
  }

  /** Returns the id under which Flink's operators know a checkpoint of this attempt. */
  long flinkId(long checkpointId) {
    return ids.flinkId(checkpointId);
  }

  /** Returns whether the job ends with the newest checkpoint whose barrier has been sent. */
  boolean endsJob() {
    return endsJob;
  }

  /** Advances the coordinators' snapshots, and returns whether the barrier may be sent. */
  boolean prepare(long checkpointId, BarrierKind kind) throws Exception {
    if (!notices.isEmpty()) {
      return false;
    }
    if (preparing != checkpointId) {
      job.coordinators().releaseEvents();
      preparing = checkpointId;
      beganMillis = System.currentTimeMillis();
      ids.begin(checkpointId);
      // As on Flink, nobody hears of the end of a savepoint after which the job goes on.
      boolean savepoint = job.context().isSavepoint(checkpointId);
      if (savepoint ? kind == BarrierKind.SUSPEND : holdsState(checkpointId, kind)) {
        told.add(checkpointId);
      }
    }
    if (!holdsState(checkpointId, kind)) {
      return true;
    }
    job.coordinators().withFailedSnapshot().ifPresent(failed -> decline(checkpointId, failed));
    return preparing == checkpointId && job.coordinators().takeSnapshots(ids.flinkId(checkpointId));
  }

  /**
   * A job without checkpoints keeps its state where that changes no result. It ends as it does on
   * Flink, unless its operators wait for a last checkpoint.
   */
  private boolean holdsState(long checkpointId, BarrierKind kind) {
    return enabled
        || job.context().isSavepoint(checkpointId)
        || (kind == BarrierKind.END_OF_INPUT
            ? job.plan().takesCheckpoints()
            : !job.plan().beginsAgain());
  }

  private void decline(long checkpointId, HostedCoordinator failed) {
    Throwable cause = failed.snapshotFailure().orElseThrow();
    String what =
        "the coordinator of operator '%s' could not take its snapshot".formatted(failed.name());
    log.warn("{}", what, job.secrets().hiddenIn(new FlinkException(what, cause)));
    job.context().decline(checkpointId, what + "; 'cairn job logs' has the cause");
    preparing = NONE;
    job.coordinators().releaseEvents();
  }

  /**
   * Announces the checkpoint whose barrier follows.
   *
   * @return the coordinators' state, or nothing if the checkpoint holds no state
   */
  Optional<ControlState> announce(long checkpointId, BarrierKind kind, Optional<String> origin) {
    long flinkId = ids.flinkId(checkpointId);
    Optional<ControlState> state = Optional.empty();
    if (holdsState(checkpointId, kind)) {
      List<Chain> chains = Chain.allOf(job.plan());
      state =
          Optional.of(
              new ControlState(
                  flinkId, ids.offset(), origin, chains, job.coordinators().snapshots()));
    }
    boolean savepoint = job.context().isSavepoint(checkpointId);
    var announcement = new Announcement(flinkId, beganMillis, savepoint, state.isPresent(), kind);
    post(Message.of(Kind.CHECKPOINT, checkpointId, announcement.encode()));
    job.coordinators().releaseEvents();
    preparing = NONE;
    lastBarrier = checkpointId;
    endsJob =
        kind == BarrierKind.END_OF_INPUT
            || (kind == BarrierKind.SUSPEND && announcement.savepoint());
    return state;
  }

  void completed(long checkpointId) {
    if (told.contains(checkpointId)) {
      post(Message.of(Kind.COMPLETED, checkpointId));
      notices.add(new Notice(checkpointId, true));
    }
    told.headSet(checkpointId, true).clear();
  }

  void aborted(long checkpointId) {
    if (checkpointId == preparing) {
      preparing = NONE;
      job.coordinators().releaseEvents();
    }
    boolean tells = told.remove(checkpointId);
    if (checkpointId <= lastBarrier) {
      post(Message.of(tells ? Kind.ABORTED : Kind.FORGOTTEN, checkpointId));
    }
    if (tells) {
      notices.add(new Notice(checkpointId, false));
    }
  }

  /** Tells the coordinators of the ended checkpoints whose events have all arrived. */
  void notifyCoordinators() {
    for (Notice next = notices.peek(); next != null; next = notices.peek()) {
      long id = next.checkpointId();
      if (!next.completed()) {
        job.coordinators().aborted(ids.flinkId(id));
      } else if (job.subtasks().stream().allMatch(vertex -> vertex.allHaveTaken(id))) {
        job.coordinators().completed(ids.flinkId(id));
      } else {
        return;
      }
      notices.remove();
    }
  }

  private void post(Message message) {
    job.outbox().postToAll(job.plan().vertices(), message);
  }
}
