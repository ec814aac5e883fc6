package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.value.Field;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The parallelism that a user has requested for a job, and the parallelisms that the job had
 * earlier. The current parallelism is in the job's specification.
 *
 * @param wish the requested parallelism, or null. It takes effect once the job has completed a
 *     checkpoint of the kind RESCALE
 * @param unproven whether the job was rescaled and has not yet reached RUNNING with the new
 *     parallelism. If a task fails while this is true, the rescale is undone
 * @param former the parallelisms of older {@linkplain Attempt attempts}, each with one number per
 *     operator in graph order. The key is the last attempt that had that parallelism. An entry is
 *     kept as long as a checkpoint that was taken with that parallelism exists
 */
public record JobScale(
    @Field(1) @Nullable Wish wish,
    @Field(2) boolean unproven,
    @Field(3) SortedMap<Attempt, List<Integer>> former) {
  /** The value of a job that was never rescaled. */
  public static final JobScale NONE = new JobScale(null, false, Collections.emptySortedMap());

  /** Copies the map. */
  public JobScale {
    TreeMap<Attempt, List<Integer>> copy = new TreeMap<>();
    former.forEach((attempt, parallelism) -> copy.put(attempt, List.copyOf(parallelism)));
    former = Collections.unmodifiableSortedMap(copy);
  }

  /**
   * A user's request for another parallelism. It stays in force across attempts.
   *
   * @param parallelism the parallelism of each operator, in graph order
   * @param who the user's name
   */
  public record Wish(@Field(1) List<Integer> parallelism, @Field(2) String who) {
    /** Copies the list. */
    public Wish {
      parallelism = List.copyOf(parallelism);
    }
  }

  /**
   * Checks the bounds of a request to rescale.
   *
   * @param parallelism the parallelism of the operators that are not listed, or 0
   * @throws IllegalArgumentException if a value is out of range, or if nothing is requested
   */
  public static void checkRequest(int parallelism, Map<String, Integer> operators) {
    if (operators.size() > JobGraph.MAX_OPERATORS) {
      throw new IllegalArgumentException("at most " + JobGraph.MAX_OPERATORS + " operators");
    }
    operators.forEach(OperatorNode::checkParallelism);
    if (parallelism != 0) {
      OperatorNode.checkParallelism("every operator", parallelism);
    }
    if (parallelism == 0 && operators.isEmpty()) {
      throw new IllegalArgumentException("give a parallelism, or that of some operators");
    }
  }

  /** Returns the graph that an attempt had. {@code now} is the graph in the job's specification. */
  public JobGraph graphOf(Attempt attempt, JobGraph now) {
    for (Map.Entry<Attempt, List<Integer>> entry : former.tailMap(attempt).entrySet()) {
      return now.withParallelism(entry.getValue());
    }
    return now;
  }

  public JobScale withWish(@Nullable Wish wanted) {
    return new JobScale(wanted, unproven, former);
  }

  public JobScale proven() {
    return new JobScale(wish, false, former);
  }

  /**
   * Returns the state after the requested parallelism has taken effect. The job had the parallelism
   * {@code before} up to and including the attempt {@code last}.
   *
   * @param checkpoints the job's checkpoints
   */
  public JobScale switched(
      List<Integer> before, Attempt last, Iterable<CheckpointState> checkpoints) {
    TreeMap<Attempt, List<Integer>> all = new TreeMap<>(former);
    // if there is an entry already, the job was rescaled again before any attempt ran with `before`
    all.putIfAbsent(last, before);
    TreeMap<Attempt, List<Integer>> needed = new TreeMap<>();
    for (CheckpointState checkpoint : checkpoints) {
      Map.Entry<Attempt, List<Integer>> entry = all.ceilingEntry(checkpoint.attempt());
      if (entry != null) {
        needed.put(entry.getKey(), entry.getValue());
      }
    }
    needed.putAll(all.tailMap(last, true));
    return new JobScale(null, true, needed);
  }

  /** Returns the previous parallelism, or the current one if the job was never rescaled. */
  public List<Integer> before(List<Integer> now) {
    List<Integer> newest = now;
    for (List<Integer> parallelism : former.values()) {
      newest = parallelism;
    }
    return newest;
  }

  /** Returns the state after a failed rescale has been undone. */
  public JobScale takenBack() {
    TreeMap<Attempt, List<Integer>> rest = new TreeMap<>(former);
    rest.pollLastEntry();
    return new JobScale(wish, false, rest);
  }

  /** Adds the fields to a hash. It adds nothing for a job that was never rescaled. */
  void addTo(Hash64 hash) {
    if (this.equals(NONE)) {
      return;
    }
    hash.add("scale").add(unproven).add(wish != null);
    if (wish != null) {
      add(hash, wish.parallelism());
      hash.add(wish.who());
    }
    former.forEach((attempt, parallelism) -> add(hash.add(attempt.value()), parallelism));
    hash.add(former.size());
  }

  private static void add(Hash64 hash, List<Integer> parallelism) {
    parallelism.forEach(hash::add);
    hash.add(parallelism.size());
  }
}
