package io.cairn.simulation;

import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.protocol.v1.Deploy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How a new version of the simulated job behaves. The arguments of the job name its behaviour. */
enum Version {
  GOOD,
  /** Its tasks fail while they are deployed. */
  FAILS_TO_OPEN,
  /** Its tasks never start. */
  HANGS_IN_OPEN,
  /** It runs and emits, and a sink fails after it has prepared its first output. */
  FAILS_AT_BARRIER,
  /** It runs and emits, and its sinks never take a snapshot. */
  HANGS_AT_BARRIER,
  /** It runs and emits, and its sinks cannot take a snapshot. */
  DECLINES,
  /** It runs and emits, and fails at about the time of its first checkpoint, which may complete. */
  FAILS_SOON;

  private static final String BEHAVIOUR = "behaviour";
  private static final String JOB = "job";
  private static final String DROPS = "drops";

  /** Returns whether this version can never complete a checkpoint. */
  boolean isBad() {
    return this != GOOD && this != FAILS_SOON;
  }

  /** Returns the specification of this version of a job. Each number gives another jar. */
  JobSpec spec(JobState job, int number, JobGraph graph, List<String> dropped) {
    Map<String, String> arguments =
        Map.of(BEHAVIOUR, name(), JOB, "" + job.id().value(), DROPS, String.join(",", dropped));
    JobSpec old = job.spec();
    return new JobSpec(
        old.name(),
        graph,
        "%064x".formatted(number),
        old.entryClass(),
        new TreeMap<>(arguments),
        old.policy());
  }

  /** Returns how a specification behaves in a job. A copy from another job is not faulty. */
  static Version of(JobState job, JobSpec spec) {
    return spec.arguments().getOrDefault(JOB, "").equals("" + job.id().value())
        ? valueOf(spec.arguments().get(BEHAVIOUR))
        : GOOD;
  }

  /** Returns how a deployment behaves. A version is faulty only as long as it is new. */
  static Version of(Deploy deploy) {
    return isNew(deploy) ? valueOf(deploy.getSpec().getArgumentsOrThrow(BEHAVIOUR)) : GOOD;
  }

  /**
   * Returns the operators that the user has dropped with the upgrade that this deployment starts.
   */
  static List<String> dropped(Deploy deploy) {
    String names = isNew(deploy) ? deploy.getSpec().getArgumentsOrThrow(DROPS) : "";
    return names.isEmpty() ? List.of() : List.of(names.split(",", -1));
  }

  /** Another job may have been submitted with a copy of the specification. */
  private static boolean isNew(Deploy deploy) {
    return deploy.getNewCode()
        && deploy.getSpec().getArgumentsOrDefault(JOB, "").equals("" + deploy.getJobId());
  }
}
