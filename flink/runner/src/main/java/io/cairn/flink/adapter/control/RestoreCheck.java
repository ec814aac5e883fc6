package io.cairn.flink.adapter.control;

import io.cairn.api.JobDefinitionException;
import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.StoredJob;
import io.cairn.flink.adapter.control.ControlState.Chain;
import io.cairn.flink.adapter.control.StateClaims.Claim;
import io.cairn.flink.adapter.operatorstate.StoredSubtask;
import io.cairn.flink.adapter.plan.ChainedOperator;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import io.cairn.flink.adapter.state.StoredKeyedState;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.runtime.jobgraph.OperatorID;

/**
 * Checks that a new version of a job fits the state of Cairn from which it starts. A subtask
 * refuses unclaimed state in its own snapshot. This class finds the remaining ways in which state
 * could get lost: that of coordinators, and that of chains which the job no longer has.
 */
final class RestoreCheck {
  private RestoreCheck() {}

  /**
   * Checks a plan against a stored state, and returns that state under the plan's operator ids.
   *
   * @throws JobDefinitionException if the plan does not fit
   */
  static ControlState adopt(ControlState stored, Plan plan, BareContext context, ClassLoader loader)
      throws IOException {
    checkOrigin(stored, plan);
    StateClaims claims = new StateClaims(plan, stored.chains(), context.droppedStates());
    Optional<StoredJob> job = context.restoredJob();
    // A job that stops may restart from its own savepoint, only to commit.
    if (job.isPresent() || context.restoredCheckpoint() == 0) {
      refuseOverwrite(plan);
    }
    Map<OperatorID, byte[]> coordinators = new LinkedHashMap<>();
    for (Claim claim : claims.all()) {
      if (claim.stays()) {
        checkKeyGroups(claim.chain(), claim.vertex());
      } else if (job.isEmpty()) {
        throw new JobDefinitionException(
            ("operator '%s' has moved from the chain %s to the chain %s, which needs format"
                    + " level 13;"
                    + " write the savepoint with 'cairn flink export', and start the job"
                    + " from the result")
                .formatted(claim.now().name(), claim.chain().id(), claim.vertex().id()));
      }
      Optional.ofNullable(stored.coordinators().get(claim.old().id()))
          .ifPresent(state -> coordinators.put(claim.now().id(), state));
    }
    for (Chain chain : stored.chains()) {
      boolean exists = plan.vertices().stream().anyMatch(vertex -> vertex.id().equals(chain.id()));
      int tasks = job.map(all -> all.parallelism(chain.id())).orElse(0);
      List<OperatorID> unclaimed =
          chain.operators().stream().map(ChainedOperator::id).filter(claims::isUnclaimed).toList();
      if (!exists && tasks > 0) {
        requireFinished(chain, claims, context, loader);
      }
      // A chain that is neither in the job nor in the checkpoint was dropped by the user.
      if (exists || tasks > 0) {
        refuse(unclaimed.stream().filter(stored.coordinators()::containsKey).toList(), claims);
      }
      for (int i = 0; !exists && !unclaimed.isEmpty() && i < tasks; i++) {
        try (StoredJob.Task task = job.orElseThrow().open(chain.id(), i)) {
          StoredSubtask subtask = StoredSubtask.read(task);
          StoredKeyedState keyed = new StoredKeyedState(task.rows(), loader);
          refuse(
              unclaimed.stream()
                  .filter(id -> keyed.hasStates(id) || subtask.hasStateOf(id))
                  .toList(),
              claims);
        }
      }
    }
    return new ControlState(
        stored.checkpointId(),
        stored.checkpointOffset(),
        stored.origin(),
        stored.chains(),
        coordinators);
  }

  /** Repeats that part of the {@link UpgradeCheck} for a start that had no such check. */
  static void requireSameMeanings(StoredLayout stored, Plan plan, BareContext context) {
    StateClaims claims = new StateClaims(plan, stored.control().chains(), context.droppedStates());
    claims.all().forEach(claim -> stored.requireSameMeaning(plan, claims, claim));
  }

  /**
   * Searches a chain that a rollback removes for unfinished work, because no subtask restores it.
   */
  private static void requireFinished(
      Chain chain, StateClaims claims, BareContext context, ClassLoader loader) throws IOException {
    List<OperatorID> dropped =
        chain.operators().stream()
            .map(ChainedOperator::id)
            .filter(id -> !claims.isUnclaimed(id) && claims.mustHaveFinished(id, context))
            .toList();
    StoredJob job = context.restoredJob().orElseThrow();
    for (int i = 0; !dropped.isEmpty() && i < job.parallelism(chain.id()); i++) {
      try (StoredJob.Task task = job.open(chain.id(), i)) {
        StoredSubtask subtask = StoredSubtask.read(task);
        StoredKeyedState keyed = new StoredKeyedState(task.rows(), loader);
        for (OperatorID id : dropped) {
          claims.requireFinished(id, subtask.filledStates(id));
          claims.requireFinished(id, keyed.filledStates(id));
        }
      }
    }
  }

  private static void refuse(List<OperatorID> unclaimed, StateClaims claims) {
    if (!unclaimed.isEmpty()) {
      throw new JobDefinitionException(claims.refusal(unclaimed));
    }
  }

  /**
   * Refuses the state of another job or version if the job overwrites a table. The state lacks the
   * rows that were committed before it, and the next commit would delete them.
   */
  static void refuseOverwrite(Plan plan) {
    if (plan.overwrites()) {
      throw new JobDefinitionException(
          ("a job that overwrites a table cannot continue from state, because the table would keep"
                  + " only the remaining rows; start it without state, or upgrade it with"
                  + " --drop-state %s; %s")
              .formatted(Plan.CONTROL_ID, plan.reasonAgainstCheckpoints().orElseThrow()));
    }
  }

  static void checkOrigin(ControlState stored, Plan plan) {
    Optional<String> named = plan.savepoint().map(Plan.Savepoint::path);
    if (named.isPresent() && !named.equals(stored.origin())) {
      throw new JobDefinitionException(
          ("the job should start from the Flink savepoint %s, but it continues a"
                  + " job of Cairn; give it another name, or leave the savepoint out")
              .formatted(named.get()));
    }
  }

  static void checkKeyGroups(Chain chain, Vertex vertex) {
    if (chain.maxParallelism() != vertex.maxParallelism()) {
      throw new JobDefinitionException(
          ("operator '%s' has the maximum parallelism %d, but its state has %3$d"
                  + " key groups; set its maximum parallelism to %3$d")
              .formatted(vertex.name(), vertex.maxParallelism(), chain.maxParallelism()));
    }
  }
}
