package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointTally;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.Hashed;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.setting.JobSettings;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster knew when it requested a checkpoint, and writes into the checkpoint's metadata.
 * The protocol carries it along.
 *
 * @param floors the newest ids that the cluster had allocated
 * @param settings the job's settings; null if they were those of the job's specification
 * @param servesRestarts whether this is a SAVEPOINT from which the job restarts as long as it has
 *     no newer checkpoint
 * @param storesAcks whether the agents write their acks into their segments
 * @param woken whether a task that was idle at this checkpoint has been active since
 * @param lastSteps what was measured later, which is not in the metadata
 */
public record RequestContext(
    CounterFloors floors,
    @Nullable JobSettings settings,
    boolean servesRestarts,
    boolean storesAcks,
    boolean woken,
    LastSteps lastSteps)
    implements CheckpointState.Context {

  /** Creates the context of a checkpoint whose last steps have not been measured. */
  public RequestContext(
      CounterFloors floors, @Nullable JobSettings settings, boolean servesRestarts) {
    this(floors, settings, servesRestarts, false, false, LastSteps.NONE);
  }

  /** Returns a copy with other times. */
  public RequestContext with(LastSteps measured) {
    return new RequestContext(floors, settings, servesRestarts, storesAcks, woken, measured);
  }

  /** Returns a copy for a checkpoint that stores its acks. */
  public RequestContext storingAcks() {
    return new RequestContext(floors, settings, servesRestarts, true, woken, lastSteps);
  }

  /** Returns a copy for a checkpoint after which the job is not idle. */
  public RequestContext wokenUp() {
    return new RequestContext(floors, settings, servesRestarts, storesAcks, true, lastSteps);
  }

  /** Returns the context of a checkpoint of this cluster. */
  public static RequestContext of(CheckpointState checkpoint) {
    return (RequestContext) checkpoint.context();
  }

  /** Fields that later releases have added count only if they are set, as {@link Hashed} says. */
  @Override
  public long hash(CheckpointState of, boolean withTexts) {
    Hash64 hash = Hash64.of("checkpoint").add(of.id().value()).add(of.kind().code());
    hash.add(of.attempt().value()).add(of.base().value());
    hash.add(of.requestedElapsedMillis()).add(of.requestedWallMillis()).add(of.taskCount());
    hash.add(floors.job()).add(floors.incarnation());
    hash.add(of.status().code()).add(of.endedElapsedMillis());
    AbortCause cause = of.cause();
    hash.add(cause == null ? 0 : cause.reason().code()).addText(of.detail(), withTexts);
    hash.add(of.tasks().sum()).add(of.tasks().size()).add(of.segments().sum());
    CheckpointTally tally = of.tally();
    hash.add(tally.reported()).add(tally.local()).add(tally.acks());
    hash.add(tally.stats().uploadedBytes()).add(tally.stateBytes());
    // The task of any other abort is only displayed.
    if (cause != null && cause.reason() == AbortReason.TIMEOUT && cause.hasTask()) {
      hash.add("task").add(cause.task());
    }
    if (cause != null && !cause.who().isEmpty()) {
      hash.add("who").add(cause.who());
    }
    SavepointInfo savepoint = of.savepoint();
    if (savepoint != null) {
      hash.add("savepoint").add(savepoint.name()).add(savepoint.who()).add(savepoint.deletedBy());
    }
    if (!of.salvage().isEmpty()) {
      hash.add("salvage").addText(of.salvage(), withTexts);
    }
    if (settings != null) {
      hash.add(settings.hash());
    }
    if (servesRestarts) {
      hash.add("serves restarts");
    }
    if (storesAcks) {
      hash.add("stores acks").add(tally.stats().storedAcks());
    }
    if (tally.stats().idleTasks() > 0) {
      hash.add("idle").add(tally.stats().idleTasks());
    }
    if (woken) {
      hash.add("woken");
    }
    if (of.lacksReplicas()) {
      hash.add("lacks replicas").add(tally.stats().underReplicatedFiles());
    }
    return hash.add(of.metadata().length()).add(of.metadata().crc32c()).end();
  }
}
