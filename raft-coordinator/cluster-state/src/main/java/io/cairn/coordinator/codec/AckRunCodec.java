package io.cairn.coordinator.codec;

import com.google.protobuf.ByteString;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.InlineBytes;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.protocol.StatsColumns;
import io.cairn.protocol.v1.AckRun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Encodes a run of acks, which is many acks for the same checkpoint, as the columns of one {@link
 * AckRun} message. Each ack names the segments, which are files in the blob store, that hold one
 * task's snapshot.
 *
 * <p>A checkpoint of 10,000 tasks has 10,000 acks that are nearly equal. They have the same job,
 * attempt number and checkpoint id. All the tasks of one agent share the same one or two segments.
 * So an ack takes about 25 bytes in columns, but about 250 bytes as a separate message.
 *
 * <p>The decoded acks of a run share the objects for their segment paths and lists of paths. A
 * state with 100,000 acks therefore holds each path once per run, and not once per task.
 */
public final class AckRunCodec {
  private final AckRun.Builder out = AckRun.newBuilder();
  private final Map<SegmentPath, Integer> paths = new HashMap<>();
  private final Map<List<SegmentPath>, Integer> lists = new HashMap<>();

  private AckRunCodec() {}

  static byte[] encode(CheckpointEvent.AckRun run) {
    AckRunCodec codec = new AckRunCodec();
    List<Ack> acks = run.acks();
    boolean inline = acks.stream().anyMatch(ack -> ack.handle().inline().size() > 0);
    long[][] columns = new long[SnapshotStats.COUNT][acks.size()];
    for (int i = 0; i < acks.size(); i++) {
      codec.add(acks.get(i).task(), acks.get(i).handle(), inline);
      long[] values = acks.get(i).stats().values();
      for (int column = 0; column < values.length; column++) {
        columns[column][i] = values[column];
      }
    }
    StatsColumns.put(columns, codec.out);
    codec.out.setJobId(run.job().value()).setAttempt(run.attempt().value());
    return codec.out.setCheckpointId(run.checkpoint().value()).build().toByteArray();
  }

  private void add(int task, SnapshotHandle handle, boolean inline) {
    out.addList(lists.computeIfAbsent(handle.segments(), this::addList))
        .addTasks(task)
        .addSegments(handle.segment().map(path -> 1 + place(path)).orElse(0))
        .addIndexOffsets(handle.indexOffset())
        .addIndexLengths(handle.indexLength())
        .addIndexCrc32C(handle.indexCrc32c())
        .addStateBytes(handle.stateBytes());
    if (inline) {
      out.addInlines(ByteString.copyFrom(handle.inline().toArray()));
    }
  }

  private int addList(List<SegmentPath> list) {
    out.addLists(list.size());
    list.forEach(path -> out.addLists(place(path)));
    return lists.size();
  }

  private int place(SegmentPath path) {
    return paths.computeIfAbsent(path, first -> out.addPaths(path.value()).getPathsCount() - 1);
  }

  /**
   * Decodes a run of acks.
   *
   * @throws IllegalArgumentException if the bytes are not a valid run, or a value is out of range
   */
  public static CheckpointEvent.AckRun decode(byte[] bytes) {
    try {
      AckRun run = AckRun.parseFrom(bytes);
      return new CheckpointEvent.AckRun(
          new JobId(run.getJobId()),
          new Attempt(run.getAttempt()),
          new CheckpointId(run.getCheckpointId()),
          acks(run));
    } catch (IOException | IndexOutOfBoundsException e) { // an index points outside its list
      throw new IllegalArgumentException("not a run of acks: " + e.getMessage(), e);
    }
  }

  private static List<Ack> acks(AckRun run) throws IOException {
    int count = checkedCount(run);
    List<SegmentPath> paths = run.getPathsList().stream().map(RecentPaths::of).toList();
    List<Optional<SegmentPath>> segments = new ArrayList<>(List.of(Optional.empty()));
    paths.forEach(path -> segments.add(Optional.of(path)));
    List<List<SegmentPath>> lists = new ArrayList<>();
    for (int at = 0; at < run.getListsCount(); at += 1 + run.getLists(at)) {
      List<Integer> places = run.getListsList().subList(at + 1, at + 1 + run.getLists(at));
      lists.add(List.copyOf(places.stream().map(paths::get).toList()));
    }
    long[][] columns = new long[SnapshotStats.COUNT][];
    for (int column = 0; column < columns.length; column++) {
      columns[column] = StatsColumns.get(run, column);
    }
    List<Ack> acks = new ArrayList<>(count);
    long[] values = new long[columns.length];
    for (int i = 0; i < count; i++) {
      for (int column = 0; column < values.length; column++) {
        values[column] = columns[column][i];
      }
      SnapshotHandle handle =
          new SnapshotHandle(
              segments.get(run.getSegments(i)),
              run.getIndexOffsets(i),
              run.getIndexLengths(i),
              run.getIndexCrc32C(i),
              lists.get(run.getList(i)),
              run.getStateBytes(i),
              run.getInlinesCount() == 0
                  ? InlineBytes.EMPTY
                  : InlineBytes.of(run.getInlines(i).toByteArray()));
      acks.add(new Ack(run.getTasks(i), handle, SnapshotStats.of(values)));
    }
    return acks;
  }

  private static int checkedCount(AckRun run) throws IOException {
    int count = run.getTasksCount();
    if (count > JobGraph.MAX_TASKS) {
      throw new IOException("it has " + count + " acks, more than a job can have tasks");
    }
    int inlines = run.getInlinesCount() == 0 ? count : run.getInlinesCount();
    if (IntStream.of(
                run.getSegmentsCount(), run.getListCount(), run.getIndexOffsetsCount(), inlines)
            .anyMatch(length -> length != count)
        || IntStream.of(
                run.getIndexLengthsCount(), run.getIndexCrc32CCount(), run.getStateBytesCount())
            .anyMatch(length -> length != count)) {
      throw new IOException("its columns differ in length");
    }
    return count;
  }
}
