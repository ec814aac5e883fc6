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
 * A job in an answer.
 *
 * @param since when its state last changed; absent when not known
 * @param attempt 0 before the first
 * @param runningTasks tasks of the attempt that have reported RUNNING
 * @param reason why it last failed or ended; empty when it never did
 * @param waitsFor what its next attempt waits for, and what to do; absent when for nothing
 * @param lastCompleted 0 when no checkpoint is COMPLETED
 * @param lastCompletedAt when that was, in milliseconds since 1970; absent when none is
 * @param running ids of unfinished checkpoints, ascending
 * @param checkpointing whether periodic checkpoints are ON, OFF or PAUSED
 * @param pace how often they are due, and why; absent when they are not taken
 * @param origin the savepoint or checkpoint that it was submitted from, of another cluster if it
 *     has a store; else absent
 * @param rescale the parallelism that it is about to have, else absent
 * @param operators with their parallelism now, in graph order; fixed are also those in step with
 *     one
 * @param edges only in the answer about one job: which operator feeds which
 * @param placement only in the answer about one job, a list of {@link PlacementJson}; empty before
 *     the first attempt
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
    List<OperatorNode> operators,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Edge> edges,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Json placement) {

  /** The second row says the same under Flink's names, and what only those tell. */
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
   * How often periodic checkpoints are due, and what follows from it.
   *
   * @param costPercent of the job's time; absent, as the next one, until one was completed
   * @param replayMillis so much input at most is processed again after a failure
   * @param reason all of it in a line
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
          pace.told());
    }
  }

  /**
   * A rescale that is not over.
   *
   * @param phase CUT until the checkpoint that it waits for is completed, then DEPLOYING
   * @param operators what their parallelism is to be
   * @param who wants it; empty in DEPLOYING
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

  record PlacementJson(int task, String operator, int instance, String agent, String phase) {}

  /** A job with what is given of it. */
  static final JsonCache.View<Parts> VIEW = new JsonCache.View<>(JobJson::of);

  private static final JsonCache.View<PlacedParts> PLACEMENT =
      new JsonCache.View<>(JobJson::placementOf);

  /**
   * All that the view is made of.
   *
   * @param state where more than the job has a say: it waits for slots, which others may have, or
   *     its pace follows the clock
   * @param placement in the answer about one job
   */
  record Parts(
      JobState job, Integer formatLevel, @Nullable ClusterState state, @Nullable Json placement)
      implements JsonCache.Parts {
    static Parts of(ClusterState state, JobState job, @Nullable Json placement) {
      boolean alone = !waits(job) && !job.policy().hasGoal();
      return new Parts(job, state.members().format(), alone ? null : state, placement);
    }
  }

  /** {@code only}: the operator whose tasks are shown; null: all, or none. */
  private record PlacedParts(
      JobGraph graph,
      @Nullable OperatorNode only,
      @Nullable List<Placement> placement,
      @Nullable HashedMap<Integer, AttemptTask> tasks)
      implements JsonCache.Parts {}

  /** With the placement as JSON that is kept: acks change the job, and not that. */
  static Parts detailed(
      ClusterState state, JobState job, Predicate<OperatorNode> shown, JsonCache kept) {
    AttemptState attempt = job.attempt();
    JobGraph graph = job.spec().graph();
    List<OperatorNode> nodes = graph.operators().stream().filter(shown).toList();
    boolean all = nodes.size() == graph.operators().size();
    PlacedParts placed =
        new PlacedParts(
            graph,
            all || nodes.isEmpty() ? null : nodes.get(0),
            attempt == null || nodes.isEmpty() ? null : attempt.placement(),
            attempt == null ? null : attempt.tasks());
    String what = job.id() + " with " + (all ? "all" : nodes.size());
    return Parts.of(state, job, kept.of(PLACEMENT, what, placed));
  }

  private static JobJson of(Parts parts) {
    JobState job = parts.job();
    ClusterState state = parts.state();
    Set<String> fixed = job.spec().graph().fixedOperators();
    long since = job.counters().statusSinceWallMillis();
    return new JobJson(
        job.id().value(),
        job.spec().name(),
        job.status().name(),
        since == 0 ? null : since,
        job.attemptNumber().value(),
        job.spec().graph().taskCount(),
        OperatorChains.of(job.spec().graph(), parts.formatLevel()).count(),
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
        job.spec().graph().operators().stream()
            .map(node -> node.withFixed(fixed.contains(node.id())))
            .toList(),
        parts.placement() == null ? null : job.spec().graph().edges(),
        parts.placement());
  }

  private static @Nullable Long completedAt(JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return newest == null ? null : newest.requestedWallMillis() + newest.durationMillis();
  }

  private static @Nullable String waitsFor(@Nullable ClusterState state, JobState job) {
    if (job.status() == JobStatus.HELD) {
      return HoldRules.wayOut(job);
    }
    return state != null && waits(job) ? Slots.lack(state, job, job.spec().graph()) : null;
  }

  private static boolean waits(JobState job) {
    return job.status() == JobStatus.SUBMITTED || job.status() == JobStatus.RESTARTING;
  }

  private static List<PlacementJson> placementOf(PlacedParts placed) {
    List<PlacementJson> views = new ArrayList<>();
    JobGraph graph = placed.graph();
    List<Placement> placement = placed.placement();
    HashedMap<Integer, AttemptTask> tasks = placed.tasks();
    if (placement == null || tasks == null || placement.size() != graph.taskCount()) {
      return views; // also when it is to get another parallelism and waits for its slots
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
