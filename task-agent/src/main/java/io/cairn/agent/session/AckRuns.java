package io.cairn.agent.session;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.cairn.protocol.StatsColumns;
import io.cairn.protocol.v1.AckRun;
import io.cairn.protocol.v1.AgentReport;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.protocol.v1.SnapshotStats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the checkpoint acks of one report message to the coordinator. Consecutive acks of the
 * same checkpoint form a run, and are encoded together in columns. That saves space, because most
 * of them name the same few segments, which are the uploaded files that hold the snapshots. A
 * single ack is written as an ordinary message. An instance is used by one thread, for one report
 * message.
 */
final class AckRuns {
  private final AgentReport.Builder report;
  private @Nullable Columns open;

  AckRuns(AgentReport.Builder report) {
    this.report = report;
  }

  void add(CheckpointComplete ack) {
    if (open == null || !open.fits(ack)) {
      close();
      open = new Columns(ack);
    }
    open.acks.add(ack);
  }

  /** Writes the acks that have been collected. Call it after the last {@link #add}. */
  void close() {
    Columns columns = open;
    if (columns != null) {
      if (columns.acks.size() == 1) {
        report.addAcks(columns.acks.get(0));
      } else {
        report.addAckRuns(columns.encode().toByteString());
      }
      open = null;
    }
  }

  private static final class Columns {

    private final List<CheckpointComplete> acks = new ArrayList<>();
    private final Map<String, Integer> paths = new HashMap<>();
    private final Map<List<String>, Integer> lists = new HashMap<>();
    private final AckRun.Builder message = AckRun.newBuilder();

    Columns(CheckpointComplete first) {
      message
          .setJobId(first.getJobId())
          .setAttempt(first.getAttempt())
          .setCheckpointId(first.getCheckpointId());
    }

    boolean fits(CheckpointComplete ack) {
      return ack.getJobId() == message.getJobId()
          && ack.getAttempt() == message.getAttempt()
          && ack.getCheckpointId() == message.getCheckpointId();
    }

    AckRun encode() {
      boolean inline = acks.stream().anyMatch(ack -> !ack.getHandle().getInline().isEmpty());
      for (CheckpointComplete ack : acks) {
        encode(ack, inline);
      }
      StatsColumns.put(
          SnapshotStats.getDescriptor().getFields().stream()
              .map(this::column)
              .toArray(long[][]::new),
          message);
      return message.build();
    }

    private void encode(CheckpointComplete ack, boolean inline) {
      SnapshotHandle handle = ack.getHandle();
      message
          .addTasks(ack.getTask())
          .addSegments(handle.getSegment().isEmpty() ? 0 : 1 + path(handle.getSegment()))
          .addList(list(handle.getSegmentsList()))
          .addIndexOffsets(handle.getIndexOffset())
          .addIndexLengths(handle.getIndexLength())
          .addIndexCrc32C(handle.getIndexCrc32C())
          .addStateBytes(handle.getStateBytes());
      if (inline) {
        message.addInlines(handle.getInline());
      }
    }

    private long[] column(FieldDescriptor metric) {
      return acks.stream().mapToLong(ack -> (Long) ack.getStats().getField(metric)).toArray();
    }

    private int path(String path) {
      Integer known = paths.putIfAbsent(path, paths.size());
      if (known == null) {
        message.addPaths(path);
        return paths.size() - 1;
      }
      return known;
    }

    private int list(List<String> wanted) {
      Integer known = lists.putIfAbsent(wanted, lists.size());
      if (known == null) {
        message.addLists(wanted.size());
        for (String path : wanted) {
          message.addLists(path(path));
        }
        return lists.size() - 1;
      }
      return known;
    }
  }
}
