package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.CheckpointCounts;
import io.cairn.admin.answer.JobCopyInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.coordinator.http.EmbeddedList;
import io.cairn.coordinator.http.GraphInfos;
import io.cairn.coordinator.http.Json;
import io.cairn.coordinator.progress.FailingJob;
import io.cairn.coordinator.progress.OpeningTasks;
import io.cairn.coordinator.progress.ShownNames;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.value.HashedMap;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorChains;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobScale;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Pace;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.rules.attempts.HoldRules;
import io.cairn.coordinator.state.rules.checkpoints.IdleJobs;
import io.cairn.coordinator.state.rules.oldlog.OldLogRules;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AttemptTask;
import io.cairn.coordinator.state.value.Pools;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Describes jobs for the HTTP API. */
final class JobJson {
  private JobJson() {}

  static CheckpointCounts counts(JobState job) {
    int open = job.unfinished().size();
    return new CheckpointCounts(
        job.counters().completed(),
        job.counters().aborted(),
        open,
        job.counters().aborted(),
        open,
        job.lastCheckpoint().value(),
        job.counters().restores().count());
  }

  private static JobInfo.@Nullable Origin origin(JobState job) {
    ForeignCheckpoint foreign = job.savepoints().foreign();
    if (foreign != null) {
      return new JobInfo.Origin(
          foreign.job().value(), foreign.checkpoint().value(), List.of(), foreign.store());
    }
    RestoreOrigin origin = job.savepoints().origin();
    return origin == null
        ? null
        : new JobInfo.Origin(
            origin.job().value(), origin.savepoint().value(), List.copyOf(origin.dropped()), null);
  }

  private static JobInfo.@Nullable Pace pace(JobState job, long elapsedMillis) {
    if (job.status().isEnded() || job.schedule().mode() != CheckpointSchedule.Mode.ON) {
      return null;
    }
    Pace pace = Pace.of(job, elapsedMillis);
    return new JobInfo.Pace(
        pace.everyMillis(),
        pace.measured() ? pace.replayMillis() : null,
        pace.measured() ? Math.round(pace.costPercent() * 100) / 100.0 : null,
        IdleJobs.isIdle(job) && pace.everyMillis() < IdleJobs.INTERVAL_MILLIS
            ? pace.summary() + "; every 10 s while the job is idle, as it is now"
            : pace.summary());
  }

  private static JobInfo.@Nullable Rescale rescale(JobState job) {
    JobScale.Wish wish = job.scale().wish();
    if (job.status().isEnded() || (wish == null && !job.scale().unproven())) {
      return null;
    }
    JobGraph now = job.spec().graph();
    JobGraph wanted = wish == null ? now : now.withParallelism(wish.parallelism());
    TreeMap<String, Integer> operators = new TreeMap<>();
    wanted.operators().forEach(node -> operators.put(node.id(), node.parallelism()));
    return new JobInfo.Rescale(
        wish == null ? "DEPLOYING" : "CUT", operators, wish == null ? "" : wish.who());
  }

  private static JobInfo.@Nullable Scaling scaling(JobState job, FailingJob failing) {
    JobSettings policy = job.policy();
    if (job.status().isEnded() || !policy.isScaled()) {
      return null;
    }
    String reason =
        failing == FailingJob.RESTART_LOOP
            ? "waits until the restart loop is over"
            : ShownNames.in(job, job.scaling().reason());
    return new JobInfo.Scaling(
        policy.get(Setting.MIN_PARALLELISM),
        policy.get(Setting.MAX_PARALLELISM),
        policy.get(Setting.SCALING_ADVICE_ONLY) == 1 || job.spec().graph().beginsAgain(),
        reason.isEmpty() ? "measuring the load" : reason);
  }

  /** Builds the cacheable JSON of a job. */
  static final JsonCache.View<Inputs> VIEW = new JsonCache.View<>(inputs -> of(inputs, null));

  private static final JsonCache.View<PlacementInputs> PLACEMENT =
      new JsonCache.View<>(JobJson::placementOf);

  /**
   * The objects of the replicated state from which a job's JSON is built.
   *
   * @param state the whole cluster state, or null if the JSON depends only on the job. The cluster
   *     state is needed if the job waits for slots or for the cut of an upgrade, or if its
   *     checkpoint interval is adjusted over time
   * @param failing whether the job is failing, which depends on the time
   * @param placement the placement as JSON; only in the answer about a single job
   */
  record Inputs(
      JobState job,
      Integer formatLevel,
      @Nullable ClusterState state,
      FailingJob failing,
      @Nullable Json placement)
      implements JsonCache.Inputs {
    static Inputs of(ClusterState state, JobState job, @Nullable Json placement) {
      boolean alone = !waits(job) && !job.policy().hasGoal() && job.versions().pending() == null;
      FailingJob failing = FailingJob.of(job, System.currentTimeMillis());
      return new Inputs(job, state.members().format(), alone ? null : state, failing, placement);
    }
  }

  /**
   * The objects from which the placement's JSON is built. If {@code only} is not null, only that
   * operator's tasks are shown.
   */
  private record PlacementInputs(
      JobGraph graph,
      @Nullable OperatorNode only,
      @Nullable List<Placement> placement,
      @Nullable HashedMap<Integer, AttemptTask> tasks)
      implements JsonCache.Inputs {}

  /**
   * Returns the inputs for the answer about a single job. The placement is cached separately,
   * because checkpoint acks change the job frequently but leave its placement unchanged.
   */
  static Inputs detailed(
      ClusterState state, JobState job, Predicate<OperatorNode> shown, JsonCache kept) {
    // The placement of another version does not fit the graph.
    AttemptState attempt = job.versions().of(job.attemptNumber()) == null ? job.attempt() : null;
    JobGraph graph = job.spec().graph();
    List<OperatorNode> nodes = graph.operators().stream().filter(shown).toList();
    boolean all = nodes.size() == graph.operators().size();
    PlacementInputs placed =
        new PlacementInputs(
            graph,
            all || nodes.isEmpty() ? null : nodes.get(0),
            attempt == null || nodes.isEmpty() ? null : attempt.placement(),
            attempt == null ? null : attempt.tasks());
    String what = job.id() + " with " + (all ? "all" : nodes.size());
    return Inputs.of(state, job, kept.of(PLACEMENT, what, placed));
  }

  /** Builds a job's JSON. The copies come from heartbeats, so JSON with them must not be cached. */
  static JobInfo of(Inputs inputs, @Nullable JobCopyInfo copies) {
    JobState job = inputs.job();
    ClusterState state = inputs.state();
    Set<String> fixed = job.spec().graph().fixedOperators();
    long since = job.counters().statusSinceWallMillis();
    return new JobInfo(
        job.id().value(),
        job.spec().name(),
        Pools.stored(job.pool()),
        job.status().name(),
        since == 0 ? null : since,
        job.attemptNumber().value(),
        job.spec().graph().taskCount(),
        OperatorChains.of(job.spec().graph(), inputs.formatLevel()).count(),
        Slots.running(job),
        job.counters().restarts(),
        ShownNames.in(job, job.reason()),
        job.counters().reasonWallMillis(),
        OperationJson.of(job.counters().cause()),
        FailureJson.failing(job, inputs.failing()),
        inputs.placement() == null ? List.of() : FailureJson.history(job),
        waitsFor(state, job),
        OpeningTasks.of(job).orElse(null),
        job.newestWithState().value(),
        completedAt(job),
        job.unfinished().stream().map((CheckpointState c) -> c.id().value()).toList(),
        counts(job),
        job.schedule().mode().name(),
        job.spec().graph().beginsAgain(),
        pace(job, state == null ? 0 : state.elapsedMillis()),
        origin(job),
        rescale(job),
        StopJson.of(job),
        scaling(job, inputs.failing()),
        UpgradeJson.of(state, job),
        copies == null ? null : copies.standby(),
        copies == null ? null : copies.move(),
        job.spec().graph().operators().stream()
            .map(node -> GraphInfos.operator(node.withFixed(fixed.contains(node.id()))))
            .toList(),
        inputs.placement() == null
            ? List.of()
            : new EmbeddedList<>(GraphInfos.edges(job.spec().graph())),
        inputs.placement() == null ? List.of() : new EmbeddedList<>(inputs.placement()));
  }

  private static @Nullable Long completedAt(JobState job) {
    CheckpointState newest = job.checkpoint(job.newestWithState());
    return newest == null ? null : newest.requestedWallMillis() + newest.durationMillis();
  }

  private static @Nullable String waitsFor(@Nullable ClusterState state, JobState job) {
    if (job.status() == JobStatus.HELD) {
      return OldLogRules.holds(job) ? OldLogRules.REMEDY : HoldRules.remedy(job);
    }
    if (state != null && Slots.isWaitingForThem(state, job)) {
      return Slots.lack(state, job, job.spec().graph());
    }
    List<GivenUp> unmarked =
        job.status() == JobStatus.RESTARTING ? GivenUp.of(job.checkpoints()) : List.of();
    return unmarked.isEmpty()
        ? null
        : "the blob store must first record that checkpoint "
            + unmarked.get(0).last()
            + " was given up";
  }

  private static boolean waits(JobState job) {
    return job.status() == JobStatus.SUBMITTED || job.status() == JobStatus.RESTARTING;
  }

  private static List<JobInfo.Task> placementOf(PlacementInputs placed) {
    List<JobInfo.Task> views = new ArrayList<>();
    JobGraph graph = placed.graph();
    List<Placement> placement = placed.placement();
    HashedMap<Integer, AttemptTask> tasks = placed.tasks();
    if (placement == null || tasks == null || placement.size() != graph.taskCount()) {
      // The list is also empty while a rescaled job waits for its slots, because the old placement
      // does not match the new graph.
      return views;
    }
    for (int task = 0; task < placement.size(); task++) {
      AttemptTask reported = tasks.get(task);
      if (placed.only() != null && !placed.only().equals(graph.operatorOf(task))) {
        continue;
      }
      views.add(
          new JobInfo.Task(
              task,
              graph.operatorOf(task).id(),
              graph.instanceOf(task),
              placement.get(task).agent().value(),
              reported == null ? "DEPLOYING" : reported.phase().name()));
    }
    return views;
  }
}
