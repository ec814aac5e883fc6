package io.cairn.coordinator.admin.views;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.cairn.coordinator.checkpoint.graph.Edge;
import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.graph.OperatorChains;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.checkpoint.rules.HoldRules;
import io.cairn.coordinator.checkpoint.rules.Slots;
import io.cairn.coordinator.checkpoint.state.AttemptState;
import io.cairn.coordinator.checkpoint.state.CheckpointPolicy;
import io.cairn.coordinator.checkpoint.state.CheckpointSchedule;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.ForeignCheckpoint;
import io.cairn.coordinator.checkpoint.state.JobScale;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.JobStatus;
import io.cairn.coordinator.checkpoint.state.Pace;
import io.cairn.coordinator.checkpoint.state.Placement;
import io.cairn.coordinator.checkpoint.state.RestoreOrigin;
import io.cairn.coordinator.checkpoint.state.Setting;
import io.cairn.coordinator.checkpoint.value.AttemptTask;
import io.cairn.coordinator.checkpoint.value.HashedMap;
import io.cairn.coordinator.http.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A job as the HTTP API shows it. An <em>attempt</em> is one run of the job, and each restart
 * begins a new attempt. The job's <em>placement</em> says which agent runs each task.
 *
 * @param since when the field {@code state} last changed, in milliseconds since 1970; absent if
 *     unknown
 * @param attempt the number of the newest attempt, or 0 before the first
 * @param runningTasks the number of tasks that have reported RUNNING
 * @param reason why the job last failed, restarted or ended; empty if none of this has happened.
 *     The text is kept when the job runs again
 * @param waitsFor what the next attempt waits for, and the remedy; absent if it waits for nothing
 * @param lastCompleted the newest completed checkpoint, or 0 if there is none
 * @param lastCompletedAt when that checkpoint completed, in milliseconds since 1970; absent if
 *     there is none
 * @param running the ids of the unfinished checkpoints, ascending
 * @param checkpointing whether periodic checkpoints are ON, OFF or PAUSED
 * @param pace how often periodic checkpoints are due, and why; absent if none are taken
 * @param origin the savepoint or checkpoint that the job started from; absent if the job started
 *     without state. If that checkpoint belongs to another cluster, the origin also names that
 *     cluster's blob store
 * @param rescale the pending rescale; absent if there is none
 * @param scaling what automatic scaling makes of the job's load; absent if it is switched off
 * @param upgrade the newest upgrade; absent if there has been none
 * @param standby the job's standbys; only in the answer about a single job that wants standbys
 * @param move the progress of a drain or a rescale that is copying state or waiting for slots; only
 *     in the answer about a single job
 * @param operators the operators in graph order, with their current parallelism. An operator can
 *     have a fixed parallelism, which a rescale does not change. Operators that are connected to
 *     such an operator by forward edges are shown as fixed too
 * @param edges the edges of the graph; only in the answer about a single job
 * @param placement a list of {@link PlacementJson}; only in the answer about a single job. The list
 *     is empty before the first attempt
 * @param slots the number of slots that the job needs
 * @param reasonAt when the event in {@code reason} happened, in milliseconds since 1970. It is
 *     absent if there is no reason, or if an older release recorded the reason without a time
 */
public record JobJson(
    long id,
    String name,
    String state,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long since,
    long attempt,
    int tasks,
    int slots,
    int runningTasks,
    long restarts,
    String reason,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) long reasonAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String waitsFor,
    long lastCompleted,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long lastCompletedAt,
    List<Long> running,
    CountsJson counts,
    String checkpointing,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable PaceJson pace,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable OriginJson origin,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ScaleJson rescale,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ScalingJson scaling,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UpgradeJson upgrade,
    @JsonInclude(JsonInclude.Include.NON_NULL) CopiesJson.@Nullable StandbysJson standby,
    @JsonInclude(JsonInclude.Include.NON_NULL) CopiesJson.@Nullable MoveJson move,
    List<OperatorNode> operators,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Edge> edges,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Json placement) {

  /** The counts of a job's checkpoints. The last four fields use Flink's names. */
  record CountsJson(
      long completed,
      long aborted,
      int inProgress,
      long failed,
      @JsonProperty("in_progress") int inProgressToo,
      long total,
      long restored) {
    static CountsJson of(JobState job) {
      int open = job.unfinished().size();
      return new CountsJson(
          job.counters().completed(),
          job.counters().aborted(),
          open,
          job.counters().aborted(),
          open,
          job.counters().lastCheckpoint().value(),
          job.counters().restores().count());
    }
  }

  record OriginJson(
      long jobId,
      long checkpointId,
      List<String> dropped,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String store) {
    static @Nullable OriginJson of(JobState job) {
      ForeignCheckpoint foreign = job.savepoints().foreign();
      if (foreign != null) {
        return new OriginJson(
            foreign.job().value(), foreign.checkpoint().value(), List.of(), foreign.store());
      }
      RestoreOrigin origin = job.savepoints().origin();
      return origin == null
          ? null
          : new OriginJson(
              origin.job().value(),
              origin.savepoint().value(),
              List.copyOf(origin.dropped()),
              null);
    }
  }

  /**
   * How often periodic checkpoints are due, and the consequences of that interval.
   *
   * @param costPercent the share of the job's time that checkpoints cost; absent until a checkpoint
   *     has completed
   * @param replayMillis at most this many milliseconds' worth of input is processed again after a
   *     failure; absent until a checkpoint has completed
   * @param reason a summary in one line
   */
  record PaceJson(
      long everyMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long replayMillis,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double costPercent,
      String reason) {
    static @Nullable PaceJson of(JobState job, long elapsedMillis) {
      if (job.status().isEnded() || job.schedule().mode() != CheckpointSchedule.Mode.ON) {
        return null;
      }
      Pace pace = Pace.of(job, elapsedMillis);
      return new PaceJson(
          pace.everyMillis(),
          pace.measured() ? pace.replayMillis() : null,
          pace.measured() ? Math.round(pace.costPercent() * 100) / 100.0 : null,
          pace.summary());
    }
  }

  /**
   * A rescale that has not finished. A rescale first takes a checkpoint, and then deploys the job
   * from that checkpoint with the new parallelism.
   *
   * @param phase CUT until that checkpoint has completed, which includes the time in which state is
   *     copied, and then DEPLOYING
   * @param operators the new parallelism of each operator
   * @param who the user who asked for the rescale; empty in the phase DEPLOYING
   */
  record ScaleJson(String phase, SortedMap<String, Integer> operators, String who) {
    static @Nullable ScaleJson of(JobState job) {
      JobScale.Wish wish = job.scale().wish();
      if (job.status().isEnded() || (wish == null && !job.scale().unproven())) {
        return null;
      }
      JobGraph now = job.spec().graph();
      JobGraph wanted = wish == null ? now : now.withParallelism(wish.parallelism());
      TreeMap<String, Integer> operators = new TreeMap<>();
      wanted.operators().forEach(node -> operators.put(node.id(), node.parallelism()));
      return new ScaleJson(
          wish == null ? "DEPLOYING" : "CUT", operators, wish == null ? "" : wish.who());
    }
  }

  /**
   * The state of automatic scaling.
   *
   * @param reason why the job has its parallelism, or gets another one, in one line
   */
  record ScalingJson(long minParallelism, long maxParallelism, boolean adviceOnly, String reason) {
    static @Nullable ScalingJson of(JobState job) {
      CheckpointPolicy policy = job.policy();
      if (job.status().isEnded() || !policy.isScaled()) {
        return null;
      }
      String reason = job.scaling().reason();
      return new ScalingJson(
          policy.get(Setting.MIN_PARALLELISM),
          policy.get(Setting.MAX_PARALLELISM),
          policy.get(Setting.SCALING_ADVICE_ONLY) == 1,
          reason.isEmpty() ? "measuring the load" : reason);
    }
  }

  record PlacementJson(int task, String operator, int instance, String agent, String phase) {}

  /** Builds the cacheable JSON of a job. */
  static final JsonCache.View<Inputs> VIEW = new JsonCache.View<>(inputs -> of(inputs, null));

  private static final JsonCache.View<PlacementInputs> PLACEMENT =
      new JsonCache.View<>(JobJson::placementOf);

  /**
   * The objects of the replicated state from which a job's JSON is built.
   *
   * @param state the whole cluster state, or null if the JSON depends only on the job. The cluster
   *     state is needed if the job waits for slots, or if its checkpoint interval is adjusted over
   *     time
   * @param placement the placement as JSON; only in the answer about a single job
   */
  record Inputs(
      JobState job, Integer formatLevel, @Nullable ClusterState state, @Nullable Json placement)
      implements JsonCache.Inputs {
    static Inputs of(ClusterState state, JobState job, @Nullable Json placement) {
      boolean alone = !waits(job) && !job.policy().hasGoal();
      return new Inputs(job, state.members().format(), alone ? null : state, placement);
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
  static JobJson of(Inputs inputs, @Nullable CopiesJson copies) {
    JobState job = inputs.job();
    ClusterState state = inputs.state();
    Set<String> fixed = job.spec().graph().fixedOperators();
    long since = job.counters().statusSinceWallMillis();
    return new JobJson(
        job.id().value(),
        job.spec().name(),
        job.status().name(),
        since == 0 ? null : since,
        job.attemptNumber().value(),
        job.spec().graph().taskCount(),
        OperatorChains.of(job.spec().graph(), inputs.formatLevel()).count(),
        Slots.running(job),
        job.counters().restarts(),
        job.reason(),
        job.counters().reasonWallMillis(),
        waitsFor(state, job),
        job.newestCompleted().value(),
        completedAt(job),
        job.unfinished().stream().map((CheckpointState c) -> c.id().value()).toList(),
        CountsJson.of(job),
        job.schedule().mode().name(),
        PaceJson.of(job, state == null ? 0 : state.elapsedMillis()),
        OriginJson.of(job),
        ScaleJson.of(job),
        ScalingJson.of(job),
        UpgradeJson.of(job),
        copies == null ? null : copies.standby(),
        copies == null ? null : copies.move(),
        job.spec().graph().operators().stream()
            .map(node -> node.withFixed(fixed.contains(node.id())))
            .toList(),
        inputs.placement() == null ? null : job.spec().graph().edges(),
        inputs.placement());
  }

  private static @Nullable Long completedAt(JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return newest == null ? null : newest.requestedWallMillis() + newest.durationMillis();
  }

  private static @Nullable String waitsFor(@Nullable ClusterState state, JobState job) {
    if (job.status() == JobStatus.HELD) {
      return HoldRules.remedy(job);
    }
    return state != null && waits(job) ? Slots.lack(state, job, job.spec().graph()) : null;
  }

  private static boolean waits(JobState job) {
    return job.status() == JobStatus.SUBMITTED || job.status() == JobStatus.RESTARTING;
  }

  private static List<PlacementJson> placementOf(PlacementInputs placed) {
    List<PlacementJson> views = new ArrayList<>();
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
          new PlacementJson(
              task,
              graph.operatorOf(task).id(),
              graph.instanceOf(task),
              placement.get(task).agent().value(),
              reported == null ? "DEPLOYING" : reported.phase().name()));
    }
    return views;
  }
}
