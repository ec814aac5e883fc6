package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.JobPace;
import io.cairn.admin.answer.Listing;
import io.cairn.admin.answer.RecentProgress;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.progress.FailingJob;
import io.cairn.coordinator.progress.JobProgress;
import io.cairn.coordinator.progress.ProgressText;
import io.cairn.coordinator.progress.RecentPaces;
import io.cairn.coordinator.progress.ShownNames;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskPace;
import io.cairn.coordinator.progress.Trouble;
import io.cairn.coordinator.progress.WatermarkText;
import io.cairn.coordinator.progress.Watermarks;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.threads.Repeated;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@code GET /movement} with the progress of all running jobs, such as their throughput and
 * lag. The answer can include each job's recent history, which has one <em>point</em> for every ten
 * seconds. Many dashboards ask every few seconds, so the answer is built at most once a second.
 *
 * <p>Only the leader knows the progress. The followers fetch it regularly, so that a follower
 * already has the recent history when it becomes the leader. This class is thread-safe.
 */
public final class JobPaces {
  private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The number of adjacent points that are merged into one in the answer about all jobs. This
   * leaves 30 points per job, which is enough for a small chart.
   */
  private static final int TOGETHER = 2;

  private static final Duration LEADER_ANSWERS = Duration.ofSeconds(2);

  private final ReplicatedState replica;
  private final ProgressQueries progressQueries;
  private final LeaderRoute route;
  private final Leading leader;
  private final LongSupplier nanoClock;
  private final RecentPaces recent;
  private final Kept plain = new Kept(false);
  private final Kept withRecent = new Kept(true);

  /** A reply that is cached for one second. */
  private final class Kept {
    private final boolean curves;
    private @Nullable Reply reply;
    private long madeAt;

    private Kept(boolean curves) {
      this.curves = curves;
    }

    private synchronized Reply get() {
      long now = nanoClock.getAsLong();
      Reply made = reply;
      if (made == null || now - madeAt >= KEPT_NANOS) {
        made = Reply.ok(new Listing.Paces(jobs(curves)));
        reply = made;
        madeAt = now;
      }
      return made;
    }
  }

  /**
   * What a follower needs in order to query the leader: the addresses of the coordinators and an
   * HTTP client.
   */
  public record Leading(CurrentMembership members, PeerClient peers) {}

  public JobPaces(
      ReplicatedState replica,
      ProgressQueries progressQueries,
      RecentPaces recent,
      LeaderRoute route,
      Leading leader,
      LongSupplier nanoClock) {
    this.replica = replica;
    this.recent = recent;
    this.leader = leader;
    this.progressQueries = progressQueries;
    this.route = route;
    this.nanoClock = nanoClock;
  }

  public Repeated.Running start() {
    return new Repeated("note how jobs get on", this::note)
        .start("admin-paces", RecentPaces.EVERY_MILLIS, RecentPaces.EVERY_MILLIS);
  }

  /** Answers {@code GET /movement}. */
  public CompletableFuture<Reply> all(Call call) {
    Kept kept = call.query().containsKey("recent") ? withRecent : plain;
    return route.onLeader(call, term -> CompletableFuture.completedFuture(kept.get()));
  }

  /** Returns the history of one job for its charts, over the span that the request asks for. */
  public RecentProgress recent(Call call, JobId job) {
    String span = call.query().get("span");
    if (span != null && !span.equals("day")) {
      throw Body.wrong("span", "should be 'day' or absent, but is '" + span + "'");
    }
    return span == null
        ? RecentJson.of(recent.of(job), 1, recent.millisAgo())
        : RecentJson.of(recent.day(job));
  }

  /** Adds a point to each job's history. */
  private void note() {
    if (replica.leadership().isReady()) {
      Map<JobId, RecentPaces.Point> now = new HashMap<>();
      live().forEach(job -> now.put(job.id(), point(job)));
      recent.add(now);
      return;
    }
    leader.members().otherLeader(replica.leadership()).ifPresent(this::learn);
  }

  /**
   * Fetches the newest points from the leader. If the leader runs an older release that lacks this
   * route, nothing is recorded.
   */
  private void learn(ClusterMember from) {
    var unused =
        leader
            .peers()
            .get(from.admin(), "movement", Listing.Paces.class, LEADER_ANSWERS)
            .thenAccept(
                answer -> {
                  Map<JobId, RecentPaces.Point> now = new HashMap<>();
                  answer.jobs().forEach(job -> now.put(new JobId(job.id()), point(job)));
                  recent.add(now);
                });
  }

  private static RecentPaces.Point point(JobPace job) {
    return new RecentPaces.Point(
        Objects.requireNonNullElse(job.recordsPerSecond(), -1.0),
        Objects.requireNonNullElse(job.left(), -1L),
        Objects.requireNonNullElse(job.busyPercent(), 0));
  }

  private RecentPaces.Point point(JobState job) {
    JobProgress progress = progressQueries.of(job);
    TaskCounters.Input input = progress.input();
    // The rate to use if the job's tasks have not reported one: unknown (-1) while the job is
    // RUNNING, and 0 in any other status.
    double otherwise = job.status() == JobStatus.RUNNING ? -1 : 0;
    return new RecentPaces.Point(
        progress.recordsPerSecond().orElse(otherwise),
        input == null ? -1 : input.left(),
        busyPercent(progress.tasks().get(progress.busiest())));
  }

  private List<JobState> live() {
    List<JobState> live = new ArrayList<>();
    for (JobState job : replica.state().jobs().values()) {
      if (!job.status().isEnded()) {
        live.add(job);
      }
    }
    return live;
  }

  private List<JobPace> jobs(boolean curves) {
    List<JobPace> jobs = new ArrayList<>();
    long agoMillis = recent.millisAgo();
    for (JobState job : live()) {
      RecentProgress past = curves ? RecentJson.of(recent.of(job.id()), TOGETHER, agoMillis) : null;
      jobs.add(view(job, progressQueries.of(job), progressQueries.troubles(job), past));
    }
    return jobs;
  }

  private static JobPace view(
      JobState state, JobProgress job, List<Trouble> troubles, @Nullable RecentProgress past) {
    int busiest = job.busiest();
    TaskPace pace = job.tasks().get(busiest);
    FailingJob failing = FailingJob.of(state, System.currentTimeMillis());
    boolean steady = failing == FailingJob.NO;
    TaskCounters.Input input = steady ? job.input() : null;
    OptionalDouble rate = job.recordsPerSecond();
    OptionalLong caughtUp = steady ? job.caughtUpInMillis() : OptionalLong.empty();
    OptionalLong time = WatermarkText.millis(job);
    long ahead = Watermarks.aheadMillis(job, System.currentTimeMillis());
    return new JobPace(
        state.id().value(),
        ShownNames.in(state, steady ? ProgressText.of(job, troubles) : failing.text(state)),
        rate.isPresent() ? TaskPace.rounded(rate.getAsDouble()) : null,
        pace == null ? null : job.graph().taskName(busiest),
        pace == null ? null : busyPercent(pace),
        input == null ? null : input.left(),
        caughtUp.isPresent() ? caughtUp.getAsLong() : null,
        job.fallsBehind(),
        time.isPresent() ? Math.max(0, System.currentTimeMillis() - time.getAsLong()) : null,
        ahead > 0 ? ahead : null,
        troubles.stream().anyMatch(trouble -> trouble.kind().delaysOutput()),
        past);
  }

  private static int busyPercent(@Nullable TaskPace pace) {
    return pace == null ? 0 : pace.recent().busyPercent();
  }
}
