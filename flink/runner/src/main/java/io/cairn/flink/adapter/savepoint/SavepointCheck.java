package io.cairn.flink.adapter.savepoint;

import io.cairn.flink.adapter.version.FlinkApi;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.flink.runtime.OperatorIDPair;
import org.apache.flink.runtime.checkpoint.MasterState;
import org.apache.flink.runtime.checkpoint.OperatorState;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.jobgraph.DistributionPattern;
import org.apache.flink.runtime.jobgraph.JobEdge;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.JobVertex;
import org.apache.flink.runtime.jobgraph.OperatorID;

/**
 * Decides at submission whether a job can start from a savepoint. It refuses what Flink would
 * refuse, and also state in a {@linkplain FormatCheck format that Cairn cannot read}.
 */
final class SavepointCheck {
  /** How many subtasks of an operator had ended before the savepoint. */
  private enum Ended {
    NONE,
    SOME,
    ALL
  }

  private final FlinkSavepoint savepoint;
  private final JobGraph job;
  private final Set<OperatorID> claimed = new HashSet<>();

  SavepointCheck(FlinkSavepoint savepoint, JobGraph job) {
    this.savepoint = savepoint;
    this.job = job;
  }

  /** Runs all checks, and returns a line for each state that is dropped. */
  List<String> run(boolean allowNonRestoredState) throws SavepointRefusedException {
    try {
      checkReadable();
    } catch (IOException e) {
      throw new SavepointRefusedException(savepoint.location(), e);
    }
    List<String> dropped = unclaimed();
    if (!dropped.isEmpty() && !allowNonRestoredState) {
      throw refused(
          "it has state of %s, which the job does not have: give an operator that uid, or"
              + " drop the state with --allowNonRestoredState",
          String.join(" and of ", dropped));
    }
    for (JobVertex vertex : job.getVertices()) {
      adoptMaxParallelism(vertex);
      checkEnded(vertex);
    }
    return dropped.stream().map(owner -> "The state of " + owner + " is dropped.").toList();
  }

  /** Finds the state that the job claims, and checks that the tasks can read it. */
  private void checkReadable() throws IOException {
    for (OperatorState state : savepoint.metadata().getOperatorStates()) {
      FormatCheck.checkAligned(state);
    }
    for (JobVertex vertex : job.getVertices()) {
      for (OperatorIDPair operator : vertex.getOperatorIDs()) {
        OperatorState state = savepoint.find(operator);
        // As in Flink, state under the generated id counts as claimed even if the operator restores
        // the state under its uid hash instead.
        claimed.add(operator.getGeneratedOperatorID());
        if (state != null) {
          claimed.add(state.getOperatorID());
          SavepointFiles.checkLengths(state, savepoint.isCheckpoint());
          FormatCheck.checkKeyed(state, vertex.getName(), savepoint.loader());
        }
      }
    }
  }

  private List<String> unclaimed() {
    List<String> owners = new ArrayList<>();
    for (OperatorState state : savepoint.metadata().getOperatorStates()) {
      boolean hasState =
          state.getCoordinatorState() != null
              || state.getStates().stream().anyMatch(OperatorSubtaskState::hasState);
      if (hasState && !claimed.contains(state.getOperatorID())) {
        owners.add(describe(state));
      }
    }
    for (MasterState state : savepoint.metadata().getMasterStates()) {
      owners.add("the checkpoint hook '" + state.name() + "'");
    }
    owners.sort(null);
    return owners;
  }

  private void adoptMaxParallelism(JobVertex vertex) throws SavepointRefusedException {
    int configured = vertex.getMaxParallelism();
    int highest = 0;
    SortedSet<Integer> ofKeyedState = new TreeSet<>();
    for (OperatorIDPair operator : vertex.getOperatorIDs()) {
      OperatorState state = savepoint.find(operator);
      if (state == null) {
        continue;
      }
      int stored = state.getMaxParallelism();
      if (configured > 0 && configured != stored) {
        throw refused(
            "the state of '%s' has the maximum parallelism %d, but the job sets %d: set %d or none",
            vertex.getName(), stored, configured, stored);
      }
      if (savepoint.hasSubtaskState(operator)) {
        if (stored < vertex.getParallelism()) {
          throw refused(
              "the state of '%s' has the maximum parallelism %d, but its parallelism is "
                  + "%d: lower the parallelism",
              vertex.getName(), stored, vertex.getParallelism());
        }
        highest = Math.max(highest, stored);
      }
      if (isKeyed(state)) {
        ofKeyedState.add(stored);
      }
    }
    if (ofKeyedState.size() > 1) {
      throw refused(
          "the operators of '%s' have keyed state with the maximum parallelisms %s: "
              + "separate them with startNewChain()",
          vertex.getName(), ofKeyedState);
    }
    if (highest > 0) {
      // Keyed state decides, because it has as many key groups as its maximum parallelism.
      vertex.setMaxParallelism(ofKeyedState.isEmpty() ? highest : ofKeyedState.first());
    }
  }

  /** Names an operator by all that a savepoint knows of it. */
  static String describe(OperatorState state) {
    return "the operator "
        + FlinkApi.nameOf(state).map(name -> "'" + name + "' ").orElse("")
        + FlinkApi.uidOf(state).map(uid -> "(uid " + uid + ", ").orElse("(")
        + "id "
        + state.getOperatorID()
        + ")";
  }

  static boolean isKeyed(OperatorState state) {
    return state.getStates().stream()
        .anyMatch(
            each -> each.getManagedKeyedState().hasState() || each.getRawKeyedState().hasState());
  }

  /** Checks that no record can reach a subtask that has ended. */
  private void checkEnded(JobVertex vertex) throws SavepointRefusedException {
    Ended ended = endedOf(vertex);
    for (JobEdge input : vertex.getInputs()) {
      JobVertex sender = input.getSource().getProducer();
      boolean pointwise = input.getDistributionPattern() == DistributionPattern.POINTWISE;
      Ended needed = ended == Ended.SOME && !pointwise ? Ended.ALL : ended;
      if (endedOf(sender).compareTo(needed) < 0) {
        throw refused(
            "'%s' had finished, but its input '%s' had not: give its operators new uids "
                + "to run them again",
            vertex.getName(), sender.getName());
      }
    }
  }

  private Ended endedOf(JobVertex vertex) throws SavepointRefusedException {
    Set<Ended> found = new HashSet<>();
    for (OperatorIDPair operator : vertex.getOperatorIDs()) {
      OperatorState state = savepoint.find(operator);
      if (state != null && state.isFullyFinished()) {
        found.add(Ended.ALL);
      } else if (state != null
          && state.getStates().stream().anyMatch(OperatorSubtaskState::isFinished)) {
        found.add(Ended.SOME);
      } else {
        found.add(Ended.NONE);
      }
    }
    if (found.size() > 1) {
      throw refused(
          "'%s' chains operators that had finished to others that had not: separate them "
              + "with startNewChain()",
          vertex.getName());
    }
    return found.iterator().next();
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path of jobs.
  private SavepointRefusedException refused(String reason, Object... values) {
    return new SavepointRefusedException(savepoint.location(), reason.formatted(values));
  }
}
