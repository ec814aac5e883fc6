package io.cairn.coordinator.checker;

import io.cairn.coordinator.checker.Scope.Feature;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.TaskAttempts;
import io.cairn.coordinator.protocol.value.Attempt;
import java.util.List;
import java.util.Set;

/**
 * The bounds within which the checker tries every order.
 *
 * @param tasks the length of the pipeline, from its source to its sink
 * @param attempts how often the job may be started
 * @param checkpoints how many checkpoints may be requested in all
 * @param concurrent how many of them may be unfinished at once
 * @param features what may happen besides periodic checkpoints, timeouts and restarts
 */
public record Scope(
    String name, int tasks, int attempts, int checkpoints, int concurrent, Set<Feature> features) {
  /** The scopes of {@code mvn verify}. */
  public static final List<Scope> SMALL =
      List.of(
          of("core", 2, 3, 2),
          of("savepoints", 2, 2, 2, Feature.SAVEPOINTS, Feature.FORGETTING),
          of("cuts", 2, 2, 2, Feature.CUTS),
          of("salvage", 2, 2, 1, Feature.SALVAGE),
          of("going back", 2, 3, 1, Feature.GOING_BACK),
          of("adoption", 2, 2, 1, Feature.ADOPTION),
          of("adoption of savepoints", 2, 1, 1, Feature.ADOPTION, Feature.SAVEPOINTS),
          of("files", 1, 3, 1, Feature.MISSING_FILES, Feature.CARELESS_TASKS),
          of("open segments", 2, 3, 1, Feature.APPENDS),
          of("files of savepoints", 1, 2, 2, Feature.CARELESS_TASKS, Feature.SAVEPOINTS),
          of("batches", 2, 2, 2, Feature.BATCHES),
          ofOneTask("regions", 3, 2, 1, Feature.REGIONS),
          ofOneTask("rollbacks", 2, 3, 1, Feature.KEEPING),
          of("stored acks", 2, 2, 1, Feature.STORED_ACKS),
          ofOneTask("series of stored acks", 2, 3, 1, Feature.STORED_ACKS),
          ofOneTask(
              "stored acks beside savepoints", 1, 3, 1, Feature.STORED_ACKS, Feature.SAVEPOINTS),
          of("agent", 2, 2, 2, Feature.AGENT),
          ofOneTask("agent's bases", 1, 3, 2, Feature.AGENT, Feature.APPENDS),
          ofOneTask("agent's restart", 2, 2, 1, Feature.AGENT, Feature.AGENT_RESTART));

  /** The scopes that judge each mutant. All of them together take a few seconds. */
  public static final List<Scope> TINY =
      List.of(
          of("core", 1, 3, 2),
          of("batches", 2, 2, 1, Feature.BATCHES),
          ofOneTask("savepoints", 2, 2, 2, Feature.SAVEPOINTS, Feature.FORGETTING),
          ofOneTask("cuts", 2, 2, 2, Feature.CUTS),
          of("salvage", 2, 1, 1, Feature.SALVAGE),
          ofOneTask("going back", 2, 3, 1, Feature.GOING_BACK),
          ofOneTask("going back past savepoints", 2, 3, 1, Feature.GOING_BACK, Feature.SAVEPOINTS),
          ofOneTask("adoption", 2, 2, 1, Feature.ADOPTION, Feature.SAVEPOINTS),
          ofOneTask("files", 1, 3, 1, Feature.MISSING_FILES, Feature.CARELESS_TASKS),
          ofOneTask("files of savepoints", 1, 2, 2, Feature.CARELESS_TASKS, Feature.SAVEPOINTS),
          ofOneTask("regions", 2, 2, 1, Feature.REGIONS),
          ofOneTask("rollbacks", 1, 3, 1, Feature.KEEPING),
          of("stored acks", 2, 2, 1, Feature.STORED_ACKS),
          ofOneTask("agent", 2, 2, 2, Feature.AGENT),
          ofOneTask("agent's bases", 1, 3, 1, Feature.AGENT, Feature.APPENDS),
          ofOneTask("agent's restart", 2, 2, 1, Feature.AGENT, Feature.AGENT_RESTART));

  /** The scopes of the night. */
  public static final List<Scope> LARGE =
      List.of(
          of("four checkpoints", 2, 4, 2),
          of("three attempts", 3, 3, 3),
          new Scope("three tasks", 3, 2, 3, 2, Set.of()),
          of("savepoints", 2, 3, 2, Feature.SAVEPOINTS),
          of("cuts", 2, 3, 2, Feature.CUTS),
          of("salvage", 2, 2, 2, Feature.SALVAGE),
          of("going back", 2, 4, 1, Feature.GOING_BACK),
          of("adoption", 2, 3, 1, Feature.ADOPTION),
          of("open segments", 1, 4, 1, Feature.APPENDS, Feature.MISSING_FILES),
          of("files", 2, 3, 2, Feature.MISSING_FILES, Feature.CARELESS_TASKS),
          of("stored acks", 2, 3, 1, Feature.STORED_ACKS),
          ofOneTask(
              "stored acks beside savepoints", 2, 3, 1, Feature.STORED_ACKS, Feature.SAVEPOINTS),
          ofOneTask("stored acks beside cuts", 2, 3, 1, Feature.STORED_ACKS, Feature.CUTS),
          ofOneTask("stored acks and going back", 2, 3, 1, Feature.STORED_ACKS, Feature.GOING_BACK),
          ofOneTask("going back past savepoints", 3, 3, 1, Feature.GOING_BACK, Feature.SAVEPOINTS),
          of("agent", 1, 3, 1, Feature.AGENT, Feature.APPENDS),
          of("agent's restart", 2, 2, 1, Feature.AGENT, Feature.AGENT_RESTART));

  /** A part of the protocol that has moves of its own. */
  public enum Feature {
    /** A user takes savepoints of the running job, and deletes them. */
    SAVEPOINTS,
    /** A rescale or a stop halts the source at a cut, and may be taken back. */
    CUTS,
    /** Snapshots are local before they are uploaded, and an attempt may fail in between. */
    SALVAGE,
    /** Two checkpoints are retained, and a user may go back to the older one. */
    GOING_BACK,
    /** The log is replaced by an old copy, and the job adopts the stored checkpoints. */
    ADOPTION,
    /** Something outside Cairn deletes one file. */
    MISSING_FILES,
    /** The source may build on any of its earlier snapshots, and not only on the base. */
    CARELESS_TASKS,
    /**
     * The source may append its snapshot to the file of its base, and then has no file of its own.
     */
    APPENDS,
    /** The history drops the rows of ended checkpoints, and forgets them. */
    FORGETTING,
    /** The acks of all tasks may come in one command, and their snapshots may share a segment. */
    BATCHES,
    /** A further task is in a failover region of its own, and runs on while the others restart. */
    REGIONS,
    /** The first checkpoint is kept for a rollback, and any checkpoint may lack replicas. */
    KEEPING,
    /**
     * The tasks may store their acks. Such a checkpoint needs no file, and reserves the next id.
     */
    STORED_ACKS,
    /** All tasks are on one agent, whose shipped state machine uploads and acknowledges. */
    AGENT,
    /** That agent's process dies once, and the next one inherits its snapshots. */
    AGENT_RESTART
  }

  private static Scope of(
      String name, int attempts, int checkpoints, int concurrent, Feature... features) {
    return new Scope(name, 2, attempts, checkpoints, concurrent, Set.of(features));
  }

  /** The one task is both the source and the sink. */
  private static Scope ofOneTask(
      String name, int attempts, int checkpoints, int concurrent, Feature... features) {
    return new Scope(name, 1, attempts, checkpoints, concurrent, Set.of(features));
  }

  /** Returns the number of tasks. The one in a region of its own comes after the pipeline. */
  int taskCount() {
    return has(Feature.REGIONS) ? tasks + 1 : tasks;
  }

  /** Says in which attempt each task began. */
  TaskAttempts runs() {
    return has(Feature.REGIONS) ? new Regions(tasks) : TaskAttempts.WHOLE;
  }

  private record Regions(int bystander) implements TaskAttempts {
    @Override
    public Attempt began(CheckpointState checkpoint, int task) {
      return task == bystander ? new Attempt(1) : checkpoint.attempt();
    }
  }

  boolean has(Feature feature) {
    return features.contains(feature);
  }

  int sink() {
    return tasks - 1;
  }
}
