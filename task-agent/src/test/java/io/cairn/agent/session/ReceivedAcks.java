package io.cairn.agent.session;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cairn.protocol.v1.AckRun;
import io.cairn.protocol.v1.AgentReport;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.protocol.v1.SnapshotStats;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The acks of a report, be they written one by one or as columns. */
public final class ReceivedAcks {
  private ReceivedAcks() {}

  /** All of them, in order. */
  public static List<CheckpointComplete> of(AgentReport report) {
    List<CheckpointComplete> acks = new ArrayList<>(report.getAcksList());
    for (ByteString bytes : report.getAckRunsList()) {
      AckRun run = parse(bytes);
      for (int i = 0; i < run.getTasksCount(); i++) {
        acks.add(ack(run, i));
      }
    }
    return acks;
  }

  private static AckRun parse(ByteString bytes) {
    try {
      return AckRun.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static CheckpointComplete ack(AckRun run, int i) {
    SnapshotHandle.Builder handle =
        SnapshotHandle.newBuilder()
            .setSegment(run.getSegments(i) == 0 ? "" : run.getPaths(run.getSegments(i) - 1))
            .setIndexOffset(run.getIndexOffsets(i))
            .setIndexLength(run.getIndexLengths(i))
            .setIndexCrc32C(run.getIndexCrc32C(i))
            .setStateBytes(run.getStateBytes(i));
    if (run.getInlinesCount() > 0) {
      handle.setInline(run.getInlines(i));
    }
    int at = 0;
    for (int list = 0; list < run.getList(i); list++) {
      at += 1 + run.getLists(at);
    }
    for (int n = 1; n <= run.getLists(at); n++) {
      handle.addSegments(run.getPaths(run.getLists(at + n)));
    }
    return CheckpointComplete.newBuilder()
        .setJobId(run.getJobId())
        .setAttempt(run.getAttempt())
        .setCheckpointId(run.getCheckpointId())
        .setTask(run.getTasks(i))
        .setHandle(handle)
        .setStats(stats(run, i))
        .build();
  }

  /** Each metric has a column that the message does not list. */
  private static SnapshotStats stats(AckRun run, int i) {
    SnapshotStats.Builder stats = SnapshotStats.newBuilder();
    for (FieldDescriptor metric : SnapshotStats.getDescriptor().getFields()) {
      int field = AckRun.INLINES_FIELD_NUMBER + metric.getNumber();
      for (ByteString column : run.getUnknownFields().getField(field).getLengthDelimitedList()) {
        stats.setField(metric, values(column).get(i));
      }
    }
    return stats.build();
  }

  private static List<Long> values(ByteString column) {
    List<Long> values = new ArrayList<>();
    CodedInputStream in = column.newCodedInput();
    try {
      while (!in.isAtEnd()) {
        values.add(in.readInt64());
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(e);
    }
    return values;
  }
}
