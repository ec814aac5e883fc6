package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.JobTrouble;
import io.cairn.admin.answer.RecentProgress;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.CopyStatus;
import io.cairn.coordinator.alarm.CopyTroubles;
import io.cairn.coordinator.alarm.JobTroubles;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.JobLookup;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.placement.CopyBoard;
import io.cairn.coordinator.metrics.HealthMeters;
import io.cairn.coordinator.progress.CommitWaits;
import io.cairn.coordinator.progress.JobProgress;
import io.cairn.coordinator.progress.ReportedProgress;
import io.cairn.coordinator.progress.TaskPace;
import io.cairn.coordinator.progress.Trouble;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Answers queries about the progress of jobs. Only the leader receives the agents' reports, so a
 * follower forwards these queries. This class is thread-safe.
 */
public final class ProgressQueries implements HealthMeters.Reports {
  /**
   * The maximum number of stalled jobs that are reported. If even more jobs stall, the stalls have
   * a common cause, and their alarms are merged into one anyway.
   */
  private static final int MOST = 100;

  /**
   * How long the result of checking all jobs for problems is reused. Many clients ask for it, and
   * agents report only every two seconds.
   */
  private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ReplicatedState replica;
  private final ReportedProgress live;
  private final CommitWaits waits;
  private final CopyBoard board;
  private final LeaderRoute route;
  private final LongSupplier nanoClock;
  private final JobTroubles troubles = new JobTroubles();
  private final CopyTroubles copyTroubles = new CopyTroubles();
  private List<ReplicaInfo.Standstill> last = List.of();
  private long lookedAt;

  public ProgressQueries(
      ReplicatedState replica, LiveProgress live, LeaderRoute route, LongSupplier nanoClock) {
    this.replica = replica;
    this.live = live.tasks();
    this.waits = live.waits();
    this.board = live.copies();
    this.route = route;
    this.nanoClock = nanoClock;
    this.lookedAt = nanoClock.getAsLong() - KEPT_NANOS;
  }

  /** Answers {@code GET /jobs/{job}/movement}. {@code recent} supplies the job's recent history. */
  public CompletableFuture<Reply> progress(
      Call call, BiFunction<Call, JobId, RecentProgress> recent) {
    return route.onLeader(
        call,
        term -> {
          JobState job = JobLookup.asked(replica.state(), call);
          Predicate<OperatorNode> shown = JobLookup.operators(call, job.spec().graph());
          return CompletableFuture.completedFuture(
              Reply.ok(
                  ProgressJson.of(
                      job,
                      of(job),
                      new ProgressJson.Troubles(troubles(job), copyTroubles(job)),
                      shown,
                      recent.apply(call, job.id()),
                      System.currentTimeMillis())));
        });
  }

  @Override
  public ClusterState leaderState() {
    return replica.leadership().isReady() ? replica.state() : ClusterState.empty();
  }

  @Override
  public JobProgress of(JobState job) {
    JobGraph graph = job.spec().graph();
    SortedMap<Integer, TaskPace> tasks = live.of(job.id());
    // Drop the reports of tasks that no longer exist after a rescale.
    tasks.keySet().removeIf(task -> !graph.hasTask(task));
    return new JobProgress(graph, tasks, waits.of(job.id()));
  }

  /**
   * Returns the jobs that have work but make no progress. The list is empty unless this coordinator
   * is the leader.
   */
  public synchronized List<ReplicaInfo.Standstill> standstills() {
    judge();
    return last;
  }

  /**
   * Returns the problems of all jobs with their output, their standbys and their moves. The list is
   * empty unless this coordinator is the leader.
   */
  public synchronized List<JobTrouble> allTroubles() {
    judge();
    List<JobTrouble> all = new ArrayList<>(troubles.all(replica.state(), nowMillis()));
    all.addAll(copyTroubles.all(replica.state(), nowMillis()));
    return all;
  }

  @Override
  public synchronized List<Trouble> troubles(JobState job) {
    judge();
    return troubles.of(job.id(), nowMillis());
  }

  @Override
  public CopyStatus copies(ClusterState state, JobState job) {
    return CopyStatus.of(state, job, board);
  }

  @Override
  public synchronized List<JobTrouble> copyTroubles(JobState job) {
    judge();
    return copyTroubles.of(job, nowMillis());
  }

  private long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong());
  }

  private void judge() {
    long now = nanoClock.getAsLong();
    if (now - lookedAt >= KEPT_NANOS) {
      lookedAt = now;
      last = look();
      if (replica.leadership().isReady()) {
        ClusterState state = replica.state();
        troubles.judge(state, this::of, nowMillis(), System.currentTimeMillis());
        copyTroubles.judge(state, job -> copies(state, job), nowMillis());
      } else {
        troubles.forget();
        copyTroubles.forget();
      }
    }
  }

  private List<ReplicaInfo.Standstill> look() {
    List<ReplicaInfo.Standstill> found = new ArrayList<>();
    for (JobState job : replica.state().jobs().values()) {
      if (job.status() == JobStatus.RUNNING && found.size() < MOST) {
        of(job)
            .standstill()
            .ifPresent(
                still ->
                    found.add(
                        new ReplicaInfo.Standstill(
                            job.spec().name(), still.millis(), still.why())));
      }
    }
    return found;
  }
}
