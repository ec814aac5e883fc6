package io.cairn.coordinator.codec;

import com.google.protobuf.CodedInputStream;
import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.state.member.LeaderChange;
import io.cairn.coordinator.state.member.MemberChange;
import io.cairn.coordinator.state.member.MemberState;
import io.cairn.coordinator.state.member.RemovedMember;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClockJump;
import io.cairn.coordinator.state.model.ClusterLimits;
import io.cairn.coordinator.state.model.ForgottenName;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.OldLog;
import io.cairn.coordinator.state.model.Operation;
import io.cairn.coordinator.state.model.RequestLog;
import io.cairn.coordinator.state.model.TimelineEntry;
import io.cairn.coordinator.state.setting.SettingsChange;
import io.cairn.coordinator.state.value.AttemptTask;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Reserved;
import io.cairn.coordinator.state.value.RuleLevel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the records of a Raft snapshot. Each record is a protobuf message that is
 * preceded by its length as a varint. The message has a single field, whose number tells the
 * record's type.
 *
 * <p>The first record is a header, and the last is an end marker. The record of a job is followed
 * by the records of its parts. First comes the job's attempt, which is its newest deployment, with
 * one record per task. Then come the job's checkpoints, each with one record per task. Last come
 * the job's segments, which are its snapshot files in the blob store.
 */
@Reserved("12 to 16, 20 to 29")
final class SnapshotRecords {
  /**
   * The maximum size of a record. The limit is many times the size of the largest record of an
   * attempt, which names the agent of each of 10,000 tasks in up to 60 bytes.
   */
  static final int MAX_BYTES = 16 << 20;

  private static final int EXPECTED_BYTES = 256;

  /** Every kind of record that a snapshot may hold. */
  static final OneOfFormat KINDS =
      new OneOfFormat(
          Header.class,
          AgentState.class,
          RequestLog.Answer.class,
          JobState.class,
          AttemptState.class,
          AttemptTask.class,
          CheckpointState.class,
          TaskProgress.class,
          Segments.class,
          End.class,
          SettingsChange.class,
          MemberState.class,
          RemovedMember.class,
          MemberChange.class,
          LeaderChange.class,
          ForgottenName.class,
          ClusterLimits.class,
          TimelineEntry.class);

  private SnapshotRecords() {}

  /**
   * The fields that exist once per cluster. The format level is the version of the stored formats
   * that the cluster uses. Level 1 is stored as 0.
   */
  @Field(1)
  record Header(
      @Field(1) int version,
      @Field(2) String clusterId,
      @Field(3) long elapsedMillis,
      @Field(4) long wallMillis,
      @Field(5) long lastJob,
      @Field(6) long lastIncarnation,
      @Field(7) long nextRequest,
      @Field(8) long lastSettingsChange,
      @Field(value = 9, level = 2) int formatLevel,
      @Field(value = 10, level = RuleLevel.OLD_LOGS) @Nullable OldLog oldLog,
      @Field(value = 11, level = RuleLevel.LOGGED_KILLS) List<AgentKill.Logged> kills,
      @Field(value = 12, level = RuleLevel.CORRECTED_CLOCKS) @Nullable ClockJump clockJump,
      @Field(value = 13, level = SinceLevel.OUTCOMES) List<Operation> operations) {}

  /**
   * Two lists of a job's segments. The condemned segments are waiting to be deleted. The missing
   * segments are needed, but are lost from the blob store.
   */
  @Field(9)
  record Segments(
      @Field(1) List<SegmentPath> condemned,
      @Field(value = 2, level = 5) List<SegmentPath> missing) {}

  /**
   * The last record. It holds the number of records before it, and the hash of the state that they
   * describe.
   */
  @Field(10)
  record End(@Field(1) long records, @Field(value = 2, fixed = true) long stateHash) {}

  static void write(Object record, OutputStream out) throws IOException {
    WireBuffer message = new WireBuffer(EXPECTED_BYTES);
    KINDS.write(message, record);
    WireBuffer length = new WireBuffer(Integer.BYTES + 1);
    length.varint(message.size());
    out.write(length.toArray());
    out.write(message.toArray());
  }

  /** Reads the next record, which is one of the {@link #KINDS}. */
  static Object read(InputStream in) throws IOException {
    int first = in.read();
    if (first < 0) {
      throw new IOException("the snapshot is cut off");
    }
    int length = CodedInputStream.readRawVarint32(first, in);
    if (length < 0 || length > MAX_BYTES) {
      throw new IOException("the snapshot is damaged: a record of " + length + " bytes");
    }
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new IOException("the snapshot is cut off");
    }
    return KINDS.read(CodedInputStream.newInstance(bytes));
  }
}
