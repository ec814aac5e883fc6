package io.cairn.agent.snapshot;

import io.cairn.agent.OneLine;
import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.FollowedSnapshot;
import io.cairn.protocol.v1.JobCopies;
import io.cairn.storage.snapshot.SnapshotMirror;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps copies of snapshots whose tasks run on other agents, so that this agent can take those
 * tasks over without a download. The leader asks for copies in two cases. Either this agent is a
 * task's standby, which takes over after a failure, or a drain or rescale is about to move the task
 * here.
 *
 * <p>Each {@link Follow} message names the snapshots of a job's newest completed checkpoint. The
 * copier downloads these snapshots in short steps, and the copy that has waited longest goes first.
 * A large first copy therefore does not hold up the others. A copier that is too slow skips
 * checkpoints. Nothing ever waits for the copier except a drain or a rescale, and the copier never
 * writes to the blob store.
 *
 * <p>Only the agent's decision thread may use this class.
 */
public final class Copier {
  /** The number of copies that are worked on at once. */
  public static final int PARALLEL_STEPS = 4;

  /** How often to check whether a restore, which has priority over the copies, has ended. */
  private static final long RESTORE_POLL_MILLIS = 100;

  private static final Logger log = LoggerFactory.getLogger(Copier.class);

  private final CopyDisk disk;
  private final ScheduledExecutorService thread;
  private final Executor workers;
  private final LongSupplier nanoClock;
  private final long bytesPerSecond;
  private final SortedMap<CopyId, CopyProgress> copies = new TreeMap<>();
  private int running;
  private boolean news;
  private long timerMillis = CopyProgress.NEVER;

  /** The time before which no step may begin, because of the bandwidth limit. */
  private long throttledUntilMillis = Long.MIN_VALUE;

  /**
   * Creates a copier. The copies that are on the disk already are kept until a leader says what is
   * to become of them.
   *
   * @param thread the agent's decision thread
   * @param workers at least {@link #PARALLEL_STEPS} threads for the blocking work
   * @param bytesPerSecond the limit for the average rate of all downloads, or 0 for no limit
   */
  public Copier(
      CopyDisk disk,
      ScheduledExecutorService thread,
      Executor workers,
      LongSupplier nanoClock,
      long bytesPerSecond) {
    this.disk = disk;
    this.thread = thread;
    this.workers = workers;
    this.nanoClock = nanoClock;
    this.bytesPerSecond = bytesPerSecond;
    disk.copies().forEach(id -> copies.put(id, new CopyProgress()));
  }

  /** Applies a message from the leader, which replaces all earlier ones about that job. */
  public void follow(Follow message) {
    long now = now();
    Map<CopyId, CopyProgress.Wanted> wanted = new HashMap<>();
    for (FollowedSnapshot snapshot : message.getSnapshotsList()) {
      CopyId id = CopyId.of(message.getJobId(), snapshot.getTask());
      wanted.put(
          id,
          new CopyProgress.Wanted(
              message.getCheckpointId(), message.getRoot(), snapshot.getHandle()));
      copies.computeIfAbsent(id, absent -> new CopyProgress());
    }
    long deleteAt = message.getEnded() ? now : now + CopyProgress.LINGER_MILLIS;
    copies.forEach(
        (id, copy) -> {
          CopyProgress.Wanted snapshot = wanted.get(id);
          if (snapshot != null) {
            copy.want(snapshot, now);
          } else if (id.jobId() == message.getJobId()) {
            copy.release(deleteAt);
          }
        });
    beginDueWork();
  }

  /** Returns the state of all copies, for the heartbeat. */
  public List<JobCopies> report() {
    news = false;
    long now = now();
    Map<Long, JobCopies.Builder> jobs = new TreeMap<>();
    copies.forEach(
        (id, copy) ->
            jobs.computeIfAbsent(id.jobId(), job -> JobCopies.newBuilder().setJobId(job))
                .addTasks(copy.report(id, now)));
    return jobs.values().stream().map(JobCopies.Builder::build).toList();
  }

  /** Returns whether a copy has been completed since the last {@link #report}. */
  public boolean hasNews() {
    return news;
  }

  private void beginDueWork() {
    while (running < PARALLEL_STEPS) {
      long now = now();
      Map.Entry<CopyId, CopyProgress> next = null;
      long wakeMillis = CopyProgress.NEVER;
      for (Map.Entry<CopyId, CopyProgress> entry : copies.entrySet()) {
        long start = earliestStart(entry.getKey(), entry.getValue(), now);
        if (start > now) {
          wakeMillis = Math.min(wakeMillis, start);
        } else if (next == null || entry.getValue().dueMillis() < next.getValue().dueMillis()) {
          next = entry;
        }
      }
      if (next == null) {
        wakeAt(wakeMillis, now);
        return;
      }
      begin(next.getKey(), next.getValue());
    }
  }

  /**
   * Returns when work on a copy may begin. While a job is restored here, its copies stay as they
   * are, because the restore uses the files of the copies and downloads the missing files itself.
   */
  private long earliestStart(CopyId id, CopyProgress copy, long now) {
    long due = copy.dueMillis();
    if (disk.isRestoring(id.jobId())) {
      return Math.max(due, now + RESTORE_POLL_MILLIS);
    }
    return copy.wanted() == null ? due : Math.max(due, throttledUntilMillis);
  }

  private void wakeAt(long millis, long now) {
    if (millis < timerMillis) {
      timerMillis = millis;
      Runnable wake =
          () -> {
            if (timerMillis == millis) {
              timerMillis = CopyProgress.NEVER;
              beginDueWork();
            }
          };
      var unused = thread.schedule(wake, millis - now, TimeUnit.MILLISECONDS);
    }
  }

  private void begin(CopyId id, CopyProgress copy) {
    running++;
    copy.workBegins();
    CopyProgress.Wanted wanted = copy.wanted();
    long begun = now();
    workers.execute(
        () -> {
          Runnable result = wanted == null ? delete(id, copy) : advance(id, copy, wanted, begun);
          thread.execute(
              () -> {
                running--;
                result.run();
                beginDueWork();
              });
        });
  }

  /** Makes one step on a worker thread, and returns what the decision thread must then do. */
  private Runnable advance(CopyId id, CopyProgress copy, CopyProgress.Wanted wanted, long begun) {
    try {
      SnapshotMirror.Progress step = disk.advance(id, wanted.root(), wanted.handle());
      return () -> {
        throttle(step.fetchedBytes(), begun);
        news |= step.missingBytes() == 0;
        copy.advanced(wanted, step.missingBytes(), now());
      };
    } catch (IOException | RuntimeException e) { // some clients of blob stores throw unchecked
      log.debug("cannot copy {} of job-{}", id.taskName(), id.jobId(), e);
      return () -> copy.failed(wanted, OneLine.of(e), now());
    }
  }

  /** Deletes a copy on a worker thread, and returns what the decision thread must then do. */
  private Runnable delete(CopyId id, CopyProgress copy) {
    try {
      disk.delete(id);
    } catch (IOException e) {
      log.warn(
          "cannot delete the copy of {} of job-{}: {}", id.taskName(), id.jobId(), OneLine.of(e));
    }
    return () -> {
      if (!copy.deleted()) {
        copies.remove(id);
      }
    };
  }

  private void throttle(long fetchedBytes, long begunMillis) {
    if (bytesPerSecond > 0) {
      long millis = fetchedBytes * 1_000 / bytesPerSecond;
      throttledUntilMillis = Math.max(throttledUntilMillis, begunMillis) + millis;
    }
  }

  private long now() {
    return TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong());
  }
}
