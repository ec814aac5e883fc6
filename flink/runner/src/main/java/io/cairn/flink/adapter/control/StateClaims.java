package io.cairn.flink.adapter.control;

import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.StoredJob;
import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.control.ControlState.Chain;
import io.cairn.flink.adapter.operatorstate.SnapshotSlot;
import io.cairn.flink.adapter.plan.ChainedOperator;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.flink.runtime.jobgraph.OperatorID;

/**
 * Matches the operators of a plan with those that have written a checkpoint, as Flink does: by an
 * operator's uid hash if the checkpoint has that id, and otherwise by its own id. Chains and names
 * do not matter. This class is immutable.
 */
public final class StateClaims {
  private final Plan plan;
  private final List<Chain> stored;
  private final Set<String> dropped;
  private final Map<OperatorID, Claim> byOldId = new LinkedHashMap<>();

  /** A stored operator, and the operator of the plan that gets its state. */
  public record Claim(Chain chain, ChainedOperator old, Vertex vertex, ChainedOperator now) {
    /** Returns whether the state stays in the tasks of its chain, under its id. */
    public boolean stays() {
      return chain.id().equals(vertex.id()) && old.id().equals(now.id());
    }
  }

  /**
   * Matches the operators.
   *
   * @param dropped the states that the user has asked to drop, as {@code operator/state}
   */
  public StateClaims(Plan plan, List<Chain> stored, Set<String> dropped) {
    this.plan = plan;
    this.stored = stored;
    this.dropped = dropped;
    for (Vertex vertex : plan.vertices()) {
      for (ChainedOperator now : vertex.operators()) {
        now.uidHash()
            .flatMap(hash -> claim(hash, vertex, now))
            .or(() -> claim(now.id(), vertex, now))
            .ifPresent(claim -> byOldId.put(claim.old().id(), claim));
      }
    }
  }

  /** Matches a plan with the checkpoint that a task restores, if other code may have written it. */
  public static Optional<StateClaims> of(Plan plan, BareContext context) throws IOException {
    StoredJob job = context.restoredJob().orElse(null);
    if (job == null || job.parallelism(Plan.CONTROL_ID) != 1) {
      return Optional.empty();
    }
    try (StoredJob.Task control = job.open(Plan.CONTROL_ID, 0)) {
      List<Rope> stored = SnapshotSlot.read(control);
      return stored.isEmpty() || stored.get(0).length() == 0
          ? Optional.empty()
          : Optional.of(
              new StateClaims(
                  plan,
                  ControlState.decode(stored.get(0).toArray()).chains(),
                  context.droppedStates()));
    }
  }

  private Optional<Claim> claim(OperatorID id, Vertex vertex, ChainedOperator now) {
    for (Chain chain : stored) {
      for (ChainedOperator old : chain.operators()) {
        if (old.id().equals(id) && !isDroppedByName(id)) {
          return Optional.of(new Claim(chain, old, vertex, now));
        }
      }
    }
    return Optional.empty();
  }

  public Collection<Claim> all() {
    return byOldId.values();
  }

  public Optional<Claim> on(OperatorID old) {
    return Optional.ofNullable(byOldId.get(old));
  }

  /** Returns whether any state of a stored operator would be lost without the user's consent. */
  public boolean isUnclaimed(OperatorID old) {
    return !byOldId.containsKey(old) && !plan.allowsNonRestoredState() && !isDroppedByName(old);
  }

  /** Returns whether an operator's state is dropped, but only if it is empty. */
  public boolean mustHaveFinished(OperatorID old, BareContext context) {
    return !byOldId.containsKey(old) && !context.mayLoseWork();
  }

  /**
   * Checks the states of an operator that {@link #mustHaveFinished}.
   *
   * @param filled the names of the states that are not empty
   * @throws JobDefinitionException if there is any, because records may wait in it
   */
  public void requireFinished(OperatorID old, List<String> filled) {
    Set<UnfinishedWork> work = UnfinishedWork.in(filled);
    if (!work.isEmpty()) {
      throw UnfinishedWork.refusal(UnfinishedWork.describe(work, describe(old)));
    }
    if (!filled.isEmpty()) {
      throw UnfinishedWork.refusal(UnfinishedWork.OTHER_STATE + describe(old));
    }
  }

  private boolean isDroppedByName(OperatorID old) {
    return dropped.contains(Plan.CONTROL_ID + "/" + old.toHexString());
  }

  /** Returns a stored operator's name and uid for a message. */
  public String describe(OperatorID old) {
    return stored.stream()
        .flatMap(chain -> chain.operators().stream())
        .filter(operator -> operator.id().equals(old))
        .findFirst()
        .map(one -> "'" + one.name() + "' (" + one.uid().map("uid "::concat).orElse("no uid") + ")")
        .orElse(old.toHexString());
  }

  /** Returns the reason for refusing a job that does not claim the state of these operators. */
  public String refusal(List<OperatorID> unclaimed) {
    String names = unclaimed.stream().map(this::describe).collect(Collectors.joining(", "));
    // SQL numbers its operators, as in Calc[7].
    String wayOut =
        names.matches(".*\\[\\d+].*")
            ? "the plan of the SQL has changed, so keep the old query or its compiled plan"
            : "give each operator its former uid";
    return ("no operator of the job claims the state of %s; %s,"
            + " or drop that state with -n (allowNonRestoredState)")
        .formatted(names, wayOut);
  }
}
