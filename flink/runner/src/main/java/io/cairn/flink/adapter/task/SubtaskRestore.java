package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.RowStore;
import io.cairn.api.bare.StoredJob;
import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.bytes.Spool;
import io.cairn.flink.adapter.control.ControlClient;
import io.cairn.flink.adapter.control.ControlState;
import io.cairn.flink.adapter.control.StateClaims;
import io.cairn.flink.adapter.operatorstate.ContinuedFiles;
import io.cairn.flink.adapter.operatorstate.MovedOperatorState;
import io.cairn.flink.adapter.operatorstate.StoredSubtask;
import io.cairn.flink.adapter.operatorstate.SubtaskOperatorState;
import io.cairn.flink.adapter.plan.ChainedOperator;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import io.cairn.flink.adapter.savepoint.SubtaskImport;
import io.cairn.flink.adapter.state.StoredKeyedState;
import io.cairn.flink.adapter.version.FlinkApi;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.apache.flink.runtime.OperatorIDPair;
import org.apache.flink.runtime.checkpoint.TaskStateSnapshot;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.state.KeyGroupRangeAssignment;
import org.jspecify.annotations.Nullable;

/**
 * Finds the state with which a subtask's operators open. It comes from Cairn's checkpoint or from a
 * savepoint of Flink. Only the task's thread may use this class.
 */
final class SubtaskRestore {
  private final Plan plan;
  private final Vertex vertex;
  private final BareContext context;
  private final ClassLoader loader;
  private final SubtaskOperatorState state;
  private final List<OperatorID> ids;
  private final MovedOperatorState moved = new MovedOperatorState();
  private @Nullable SubtaskImport imported;

  /** Reads what Cairn has restored. If there is nothing, it imports the savepoint of Flink. */
  SubtaskRestore(Plan plan, Vertex vertex, BareContext context, ClassLoader loader)
      throws IOException {
    this.plan = plan;
    this.vertex = vertex;
    this.context = context;
    this.loader = loader;
    ids = vertex.operators().stream().map(ChainedOperator::id).toList();
    Optional<StateClaims> found = StateClaims.of(plan, context);
    // Without the old layout, the chain is taken to have had the operators that it has now.
    StateClaims claims =
        found.orElseGet(
            () ->
                new StateClaims(
                    plan,
                    List.of(
                        new ControlState.Chain(
                            vertex.id(), vertex.maxParallelism(), vertex.operators())),
                    Set.of()));
    state = SubtaskOperatorState.open(context.task(), ids, new Claiming(claims, context));
    StoredKeyedState keyed = new StoredKeyedState(context.rows(), loader);
    for (OperatorID owner : keyed.operators()) {
      if (!keeps(claims, owner, keyed.hasStates(owner))) {
        if (claims.mustHaveFinished(owner, context)) {
          claims.requireFinished(owner, keyed.filledStates(owner));
        }
        keyed.drop(owner);
      }
    }
    if (found.isPresent()) {
      takeOver(claims, context.restoredJob().orElseThrow(), keyed);
    } else if (!state.hasCheckpoint()) {
      importSavepoint();
    }
  }

  private record Claiming(StateClaims claims, BareContext context)
      implements SubtaskOperatorState.Claims {
    @Override
    public boolean keeps(OperatorID stored, boolean matters) throws IOException {
      return SubtaskRestore.keeps(claims, stored, matters);
    }

    @Override
    public void leaves(OperatorID stored, List<String> states) {
      if (claims.mustHaveFinished(stored, context)) {
        claims.requireFinished(stored, states);
      }
    }
  }

  private static boolean keeps(StateClaims claims, OperatorID stored, boolean matters)
      throws IOException {
    if (matters && claims.isUnclaimed(stored)) {
      throw new IOException(claims.refusal(List.of(stored)));
    }
    return claims.on(stored).filter(StateClaims.Claim::stays).isPresent();
  }

  /** Copies the state of the operators that were in other chains, or had other ids. */
  private void takeOver(StateClaims claims, StoredJob job, StoredKeyedState keyed)
      throws IOException {
    Map<String, Map<OperatorID, OperatorID>> chains = new TreeMap<>();
    for (StateClaims.Claim claim : claims.all()) {
      String chain = claim.chain().id();
      if (claim.vertex().index() == vertex.index()
          && !claim.stays()
          && job.parallelism(chain) > 0) {
        chains
            .computeIfAbsent(chain, any -> new HashMap<>())
            .put(claim.old().id(), claim.now().id());
      }
    }
    RowStore own = context.rows();
    for (Map.Entry<String, Map<OperatorID, OperatorID>> chain : chains.entrySet()) {
      MovedOperatorState.Source source = moved.from(chain.getValue());
      int tasks = job.parallelism(chain.getKey());
      int last = ownerOf(own.lastKeyGroup(), tasks);
      for (int old = ownerOf(own.firstKeyGroup(), tasks); old <= last; old++) {
        try (StoredJob.Task task = job.open(chain.getKey(), old)) {
          for (Map.Entry<OperatorID, OperatorID> operator : chain.getValue().entrySet()) {
            keyed.copy(task.rows(), operator.getKey(), operator.getValue());
          }
          // Of the subtasks that read an old one, the first offers its operator state.
          if (task.rows().firstKeyGroup() >= own.firstKeyGroup()) {
            source.add(StoredSubtask.read(task), new Spool(context::scratchDirectory));
          }
        }
      }
    }
  }

  private int ownerOf(int keyGroup, int tasks) {
    return KeyGroupRangeAssignment.computeOperatorIndexForKeyGroup(
        context.rows().keyGroups(), tasks, keyGroup);
  }

  /** Returns the restored operator state that the control task redistributes. */
  Rope offer() throws IOException {
    return moved.offer(state.offer());
  }

  /** Returns what the control task needs to restart a subtask from the newest snapshot. */
  byte[] nextOffer() throws IOException {
    return plan.restartsRegions()
        ? MovedOperatorState.offerOf(state.nextOffer()).toArray()
        : new byte[0];
  }

  private void importSavepoint() throws IOException {
    if (plan.savepoint().isPresent()) {
      List<OperatorIDPair> chain = vertex.operators().stream().map(SubtaskRestore::idsOf).toList();
      imported = new SubtaskImport(plan.savepoint().get().path(), chain, context, loader);
    }
  }

  private static OperatorIDPair idsOf(ChainedOperator operator) {
    return FlinkApi.idPair(operator.id(), operator.uidHash());
  }

  SubtaskOperatorState state() {
    return state;
  }

  /**
   * Returns the operators' state, or null if they start without any. The parameters are those of
   * {@link ControlClient.Listener#open}.
   */
  @Nullable TaskStateSnapshot complete(Rope share, OptionalLong restoredId, boolean hasState)
      throws IOException {
    boolean beginsAgain = !hasState && state.hasCheckpoint();
    if (beginsAgain) {
      // The job takes no checkpoints, but Cairn has needed one to rescale, move or end it. Or the
      // user has dropped the control task's state, without which the other state is of no use.
      if (context.isRestoredAfterEnd()) {
        return TaskStateSnapshot.FINISHED_ON_RESTORE;
      }
      List.copyOf(context.rows().names()).forEach(context.rows()::drop);
      state.discard();
      importSavepoint();
    }
    TaskStateSnapshot restored = beginsAgain ? null : moved.restore(state, ids, share);
    if (restored != null) {
      for (var operator : restored.getSubtaskStateMappings()) {
        ContinuedFiles.refuse(context.isCutContinued(), operator.getValue(), loader);
      }
    }
    SubtaskImport savepoint = imported;
    imported = null;
    return savepoint == null ? restored : savepoint.complete(restoredId.orElseThrow());
  }
}
