package io.cairn.coordinator.codec;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.CheckpointTally;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.snapshot.TaskRows;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.InlineBytes;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.LastSteps;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.NotStored;
import io.cairn.coordinator.state.value.Reserved;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.protocol.FormatLevel;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The stored forms of the checkpoint protocol's values. The protocol knows no field numbers, so
 * each of its records has a {@linkplain StandIn substitute} here.
 */
final class ProtocolRecords {
  private ProtocolRecords() {}

  /** Returns the format level that has introduced a constant of the protocol's enums. */
  static int levelOf(Enum<?> constant) {
    if (constant.equals(CheckpointKind.UPGRADE)) {
      return 11;
    }
    return constant.equals(AbortReason.FILES_GONE) ? 5 : FormatLevel.FIRST;
  }

  /** The fields of {@link JobCheckpoints} in the record of its job. Other records hold the rest. */
  record Ids(@Field(8) CheckpointId lastId, @Field(13) CheckpointId newestCompleted) {
    static Ids of(JobCheckpoints checkpoints) {
      return new Ids(checkpoints.lastId(), checkpoints.newestCompleted());
    }

    JobCheckpoints read() {
      return JobCheckpoints.restored(
          lastId, newestCompleted, List.of(), SegmentSet.EMPTY, SegmentSet.EMPTY);
    }
  }

  @Field(7)
  @Reserved("28 to 39")
  record Checkpoint(
      @Field(1) CheckpointId id,
      @Field(2) CheckpointKind kind,
      @Field(3) Attempt attempt,
      @Field(4) CheckpointId base,
      @Field(5) long requestedElapsedMillis,
      @Field(6) long requestedWallMillis,
      @Field(7) int taskCount,
      @Field({8, 9}) CounterFloors floors,
      @Field(10) CheckpointStatus status,
      @Field(11) long endedElapsedMillis,
      @Field @Nullable AbortCause cause,
      @Field CheckpointTally tally,
      @NotStored("records of their own follow") @Nullable TaskRows tasks,
      @Field(19) SegmentSet segments,
      @Field({20, 21}) MetadataStamp metadata,
      @Field({24, 25, 26}) @Nullable SavepointInfo savepoint,
      @Field(27) String salvage,
      @Field(value = 46, level = RuleLevel.NAME_HISTORY) @Nullable JobSettings settings,
      @Field(value = 48, level = RuleLevel.NEWER_SAVEPOINTS) boolean servesRestarts,
      @Field(value = 50, level = SinceLevel.CRITICAL_PATHS, sparse = true) LastSteps lastSteps,
      @Field(value = 54, level = SinceLevel.STORED_ACKS) boolean storesAcks,
      @Field(value = 55, level = SinceLevel.IDLE_JOBS) boolean woken) {
    static Checkpoint of(CheckpointState of) {
      RequestContext context = RequestContext.of(of);
      return new Checkpoint(
          of.id(),
          of.kind(),
          of.attempt(),
          of.base(),
          of.requestedElapsedMillis(),
          of.requestedWallMillis(),
          of.taskCount(),
          context.floors(),
          of.status(),
          of.endedElapsedMillis(),
          of.cause(),
          of.tally(),
          of.tasks(),
          of.segments(),
          of.metadata(),
          of.savepoint(),
          of.salvage(),
          context.settings(),
          context.servesRestarts(),
          context.lastSteps(),
          context.storesAcks(),
          context.woken());
    }

    CheckpointState read() {
      return withRows(tasks == null ? TaskRows.empty() : tasks);
    }

    CheckpointState withRows(TaskRows rows) {
      return new CheckpointState(
          id,
          kind,
          attempt,
          base,
          requestedElapsedMillis,
          requestedWallMillis,
          taskCount,
          new RequestContext(floors, settings, servesRestarts, storesAcks, woken, lastSteps),
          status,
          endedElapsedMillis,
          cause,
          tally,
          rows,
          segments,
          metadata,
          savepoint,
          salvage);
    }
  }

  record Cause(
      @Field(12) AbortReason reason,
      @Field(13) String detail,
      @Field(value = 22, absent = AbortCause.NO_TASK) int task,
      @Field(23) String who,
      @Field(value = 51, level = SinceLevel.OUTCOMES) boolean uploadRefused) {
    static Cause of(AbortCause of) {
      return new Cause(of.reason(), of.detail(), of.task(), of.who(), of.uploadRefused());
    }

    AbortCause read() {
      return new AbortCause(reason, detail, task, who, uploadRefused);
    }
  }

  record Tally(
      @Field(14) int reported,
      @Field(15) int local,
      @Field(16) int acks,
      @Field(18) long stateBytes,
      @Field({40, 41, 42, 17, 43, 44, 45, 47, 49, 52, 53}) SnapshotStats stats) {
    static Tally of(CheckpointTally of) {
      return new Tally(of.reported(), of.local(), of.acks(), of.stateBytes(), of.stats());
    }

    CheckpointTally read() {
      return new CheckpointTally(reported, local, acks, stateBytes, stats);
    }
  }

  record Stamp(long length, @Field(fixed = true) int crc32c) {
    static Stamp of(MetadataStamp of) {
      return new Stamp(of.length(), of.crc32c());
    }

    MetadataStamp read() {
      return new MetadataStamp(length, crc32c);
    }
  }

  @Field(8)
  @Reserved("6 to 39")
  record Progress(
      @Field(1) int task,
      @Field(2) SnapshotPhase phase,
      @Field(3) boolean localLogged,
      @Field(4) @Nullable SnapshotHandle handle,
      @Field(5) SnapshotStats stats,
      @Field(40) long sinceWallMillis) {
    static Progress of(TaskProgress of) {
      return new Progress(
          of.task(), of.phase(), of.localLogged(), of.handle(), of.stats(), of.sinceWallMillis());
    }

    TaskProgress read() {
      return new TaskProgress(task, phase, localLogged, handle, stats, sinceWallMillis);
    }
  }

  record Handle(
      @Field(1) Optional<SegmentPath> segment,
      @Field(2) long indexOffset,
      @Field(3) int indexLength,
      @Field(value = 4, fixed = true) int indexCrc32c,
      @Field(5) List<SegmentPath> segments,
      @Field(6) long stateBytes,
      @Field(7) InlineBytes inline) {
    static Handle of(SnapshotHandle of) {
      return new Handle(
          of.segment(),
          of.indexOffset(),
          of.indexLength(),
          of.indexCrc32c(),
          of.segments(),
          of.stateBytes(),
          of.inline());
    }

    SnapshotHandle read() {
      return new SnapshotHandle(
          segment, indexOffset, indexLength, indexCrc32c, segments, stateBytes, inline);
    }
  }

  record Stats(
      @Field(1) long alignMillis,
      @Field(2) long localMillis,
      @Field(3) long uploadMillis,
      @Field(4) long uploadedBytes,
      @Field(value = 5, level = 4) long overtakenBytes,
      @Field(value = 6, level = 5, ignorable = true) long costMicros,
      @Field(value = 7, level = 11, ignorable = true) long barrierMillis,
      @Field(value = 8, level = SinceLevel.COUNTED_REPLICAS) long underReplicatedFiles,
      @Field(value = 9, level = SinceLevel.CRITICAL_PATHS) long heldMillis,
      @Field(value = 10, level = SinceLevel.STORED_ACKS) long storedAcks,
      @Field(value = 11, level = SinceLevel.IDLE_JOBS) long idleTasks) {
    static Stats of(SnapshotStats of) {
      return new Stats(
          of.alignMillis(),
          of.localMillis(),
          of.uploadMillis(),
          of.uploadedBytes(),
          of.overtakenBytes(),
          of.costMicros(),
          of.barrierMillis(),
          of.underReplicatedFiles(),
          of.heldMillis(),
          of.storedAcks(),
          of.idleTasks());
    }

    SnapshotStats read() {
      return new SnapshotStats(
          alignMillis,
          localMillis,
          uploadMillis,
          uploadedBytes,
          overtakenBytes,
          costMicros,
          barrierMillis,
          underReplicatedFiles,
          heldMillis,
          storedAcks,
          idleTasks);
    }
  }
}
