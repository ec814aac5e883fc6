package io.cairn.coordinator.state.rules.restores;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CutReturn;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the savepoint or checkpoint from which a submitted job starts, and checks that the saved
 * state fits the job's graph. That savepoint or checkpoint is called the job's origin.
 */
public final class RestoreRules {
  private RestoreRules() {}

  /**
   * The result of the search. It holds either the job's origin or the reason for refusing the job.
   * Both are absent if the job starts without state.
   */
  public record Resolved(@Nullable RestoreOrigin origin, Outcome.Code code, String why) {
    /** The result for a job that starts without state. */
    public static final Resolved EMPTY = new Resolved(null, Outcome.Code.INVALID, "");

    static Resolved refused(Outcome.Code code, String why) {
      return new Resolved(null, code, why);
    }

    /** Returns a copy whose origin leaves the transactions in its state to another job. */
    Resolved leavingTransactions(boolean leaves) {
      return origin == null || !leaves
          ? this
          : new Resolved(
              new RestoreOrigin(origin.job(), origin.savepoint(), origin.dropped(), true),
              code,
              why);
    }

    public boolean isRefused() {
      return !why.isEmpty();
    }
  }

  public static Resolved resolve(ClusterState state, JobSpec spec, RestoreWish wish) {
    JobId of = wish.job();
    if (of == null) {
      return state.hasLevel(RuleLevel.NAME_HISTORY)
          ? Continuation.resolve(state, spec, wish)
          : continued(state, spec, wish);
    }
    JobState source = state.job(of);
    if (source == null) {
      return Resolved.refused(Outcome.Code.NOT_FOUND, "no " + of);
    }
    CheckpointState savepoint = SavepointRules.named(source, wish.savepoint());
    if (savepoint == null) {
      return Resolved.refused(
          Outcome.Code.NOT_FOUND, source.id() + " has no savepoint " + wish.savepoint());
    }
    if (savepoint.status() != CheckpointStatus.COMPLETED) {
      return Resolved.refused(
          Outcome.Code.CONFLICT,
          "savepoint " + wish.savepoint() + " is " + savepoint.status() + ", not COMPLETED yet");
    }
    return from(state, "the savepoint", source, savepoint, spec.graph(), wish);
  }

  /**
   * Finds the newest checkpoint of the last job with the same name, by the rule that applies below
   * format level {@value RuleLevel#NAME_HISTORY}. If that job has completed no checkpoint, the
   * result is the origin from which that job started.
   */
  private static Resolved continued(ClusterState state, JobSpec spec, RestoreWish wish) {
    JobState last = state.jobNamed(spec.name());
    List<CheckpointState> completed = last == null ? List.of() : last.completed();
    if (last != null && !completed.isEmpty()) {
      CheckpointState newest = completed.get(completed.size() - 1);
      return newest.kind() == CheckpointKind.FINAL
          ? Resolved.refused(
              Outcome.Code.CONFLICT,
              last.id()
                  + " of this name came to the end of its input, so there is nothing to continue;"
                  + " begin afresh, or choose another name")
          : from(state, new NameHistory.Stored(last, newest), spec.graph(), wish);
    }
    if (last != null && last.savepoints().foreign() != null) {
      return Resolved.refused(
          Outcome.Code.CONFLICT,
          last.id()
              + " of this name was restored from another cluster and has no completed checkpoint of"
              + " its own; restore it again, or begin afresh");
    }
    RestoreOrigin origin = last == null ? null : last.savepoints().origin();
    if (last != null && origin != null) {
      return asBefore(state, last, origin, spec, wish);
    }
    return withoutState(wish);
  }

  static Resolved withoutState(RestoreWish wish) {
    return wish.dropped().isEmpty()
        ? Resolved.EMPTY
        : Resolved.refused(
            Outcome.Code.INVALID, "no job of this name left any state that could be dropped");
  }

  /**
   * Finds the origin from which the last job with the same name started. The new job starts from
   * the same origin, because the last job completed no checkpoint of its own.
   */
  private static Resolved asBefore(
      ClusterState state, JobState last, RestoreOrigin origin, JobSpec spec, RestoreWish wish) {
    JobState source = state.job(origin.job());
    CheckpointState cut = source == null ? null : source.checkpoint(origin.savepoint());
    if (source == null || cut == null || cut.status() != CheckpointStatus.COMPLETED) {
      return Resolved.refused(
          Outcome.Code.CONFLICT,
          last.id()
              + " of this name completed no checkpoint, and what it began from, checkpoint "
              + origin.savepoint()
              + " of "
              + origin.job()
              + ", is gone; begin afresh, or from a savepoint");
    }
    return asBefore(state, new NameHistory.Stored(source, cut), origin, spec, wish);
  }

  /** Starts from the origin of an earlier job, without the state that this job has dropped. */
  static Resolved asBefore(
      ClusterState state,
      NameHistory.Stored cut,
      RestoreOrigin origin,
      JobSpec spec,
      RestoreWish wish) {
    TreeSet<String> dropped = new TreeSet<>(origin.dropped());
    dropped.addAll(wish.dropped());
    if (dropped.size() > JobGraph.MAX_OPERATORS) {
      return Resolved.refused(
          Outcome.Code.INVALID,
          "at most " + JobGraph.MAX_OPERATORS + " operators and states can be dropped");
    }
    return from(state, cut, spec.graph(), RestoreWish.continuing(List.copyOf(dropped)));
  }

  public static Resolved from(
      ClusterState state, NameHistory.Stored cut, JobGraph graph, RestoreWish wish) {
    String what = "checkpoint " + cut.checkpoint().id() + " of " + cut.job().id();
    return from(state, what, cut.job(), cut.checkpoint(), graph, wish);
  }

  private static Resolved from(
      ClusterState state,
      String what,
      JobState source,
      CheckpointState cut,
      JobGraph graph,
      RestoreWish wish) {
    String misfit = misfit(state, what, source.graphOf(cut), graph, wish);
    if (misfit != null) {
      return Resolved.refused(Outcome.Code.INVALID, misfit);
    }
    boolean taken = cut.kind() == CheckpointKind.SAVEPOINT && !source.status().isEnded();
    RestoreOrigin origin =
        new RestoreOrigin(source.id(), cut.id(), new TreeSet<>(wish.dropped()), taken);
    return new Resolved(origin, Outcome.Code.INVALID, "");
  }

  /** Returns why a job with this graph cannot take over the old state, or null if it can. */
  public static @Nullable String misfit(
      ClusterState state, String what, JobGraph old, JobGraph graph, RestoreWish wish) {
    if (old.keyGroups() != graph.keyGroups()) {
      return what
          + " has "
          + old.keyGroups()
          + " key groups, the job has "
          + graph.keyGroups()
          + "; they must be equal";
    }
    for (String dropped : wish.dropped()) {
      String operator = RestoreWish.operatorOf(dropped);
      if (old.operator(operator) == null) {
        return "state of operator " + operator + " cannot be dropped: " + what + " has none";
      }
    }
    // Tasks that assign their state themselves refuse the state that none of them claims.
    return graph.assignsState() && old.operator(graph.operators().get(0).id()) != null
        ? null
        : misfitOfOperators(state, what, old, graph, wish);
  }

  private static @Nullable String misfitOfOperators(
      ClusterState state, String what, JobGraph old, JobGraph graph, RestoreWish wish) {
    List<String> lacking =
        old.operators().stream()
            .map(OperatorNode::id)
            .filter(id -> graph.operator(id) == null && !wish.dropped().contains(id))
            .toList();
    // Below this level the text is part of the state's hash, and must be that of older releases.
    if (!lacking.isEmpty() && state.hasLevel(RuleLevel.HASH_WITHOUT_TEXTS)) {
      return "%s has state of operator %s, which the job lacks; to go on without it, add %s"
          .formatted(
              what,
              String.join(" and of ", lacking),
              "--drop-state " + String.join(" --drop-state ", lacking));
    }
    for (OperatorNode node : old.operators()) {
      OperatorNode now = graph.operator(node.id());
      if (wish.dropped().contains(node.id())) {
        continue;
      }
      if (now == null) {
        return what
            + " has state of operator "
            + node.id()
            + ", which the job lacks; to go on without it, drop it by name";
      }
      if (now.kind() != node.kind()
          || (now.parallelism() != node.parallelism() && !wish.rescales())) {
        return "operator "
            + node.id()
            + " is a "
            + node.kind()
            + " of parallelism "
            + node.parallelism()
            + " in "
            + what
            + " and a "
            + now.kind()
            + " of "
            + now.parallelism()
            + " in the job; they must be equal, or its state dropped";
      }
    }
    return null;
  }

  /**
   * Returns a job whose origin is a checkpoint of the job {@code job} and that still needs this
   * origin, or null if there is none. Only checkpoints that match the predicate count. A job needs
   * its origin until it has ended or has completed a checkpoint of its own.
   */
  static @Nullable JobState user(ClusterState state, JobId job, Predicate<CheckpointId> cut) {
    for (JobState other : state.jobs().values()) {
      CutReturn back = other.versions().returning();
      if (back != null && back.origin().job().equals(job) && cut.test(back.origin().savepoint())) {
        return other;
      }
      RestoreOrigin origin = other.savepoints().origin();
      if (origin != null
          && origin.job().equals(job)
          && cut.test(origin.savepoint())
          && !other.status().isEnded()
          && other.newestCompleted().isNone()) {
        return other;
      }
    }
    return null;
  }
}
