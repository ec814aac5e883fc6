package io.cairn.coordinator.codec;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.state.member.MemberDirectory;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterLimits;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.protocol.FormatLevel;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the replicated state as the sequence of records that makes up a Raft snapshot. An instance
 * is used once, by one thread.
 */
final class SnapshotWriter {
  /** The maximum number of file paths in one record. A path has about 100 bytes. */
  private static final int PATHS_PER_RECORD = 1_000;

  private final OutputStream out;
  private long records;

  SnapshotWriter(OutputStream out) {
    this.out = out;
  }

  /** Writes all records except the end marker, and returns their number. */
  long write(ClusterState state) throws IOException {
    // The format level is the version of the stored formats that the cluster uses. Level 1 is not
    // written, so that releases that are older than format levels can still read the snapshot.
    int format = state.members().format();
    int level = format == FormatLevel.FIRST ? 0 : format;
    put(
        new SnapshotRecords.Header(
            level == 0 ? SnapshotReader.FIRST_VERSION : SnapshotReader.VERSION,
            state.clusterId(),
            state.elapsedMillis(),
            state.wallMillis(),
            state.lastJob(),
            state.lastIncarnation(),
            state.requests().next(),
            state.settings().last(),
            level,
            state.oldLog(),
            state.kills(),
            state.clockJump(),
            List.copyOf(state.operations().all().values())));
    putAll(state.agents().values());
    putAll(state.requests().answers().values());
    putAll(state.settings().changes().values());
    MemberDirectory members = state.members();
    putAll(members.present().values());
    putAll(members.removed().values());
    putAll(members.leaders().values());
    putAll(members.changes().values());
    putAll(state.names().values());
    putAll(state.timeline().entries().values());
    if (!state.limits().equals(ClusterLimits.USUAL)) {
      put(state.limits());
    }
    for (JobState job : state.jobs().values()) {
      write(job);
    }
    return records;
  }

  private void write(JobState job) throws IOException {
    put(job);
    AttemptState attempt = job.attempt();
    if (attempt != null) {
      put(attempt);
      putAll(attempt.tasks().values());
    }
    for (CheckpointState checkpoint : job.checkpoints().values()) {
      put(checkpoint);
      putAll(checkpoint.tasks().values());
    }
    writeSegments(job);
  }

  private void writeSegments(JobState job) throws IOException {
    List<SegmentPath> condemned = new ArrayList<>();
    for (SegmentPath path : job.files().condemned().all()) {
      condemned.add(path);
      if (condemned.size() == PATHS_PER_RECORD) {
        put(new SnapshotRecords.Segments(condemned, List.of()));
        condemned.clear();
      }
    }
    List<SegmentPath> missing = List.copyOf(job.files().missing().all());
    if (!condemned.isEmpty() || !missing.isEmpty()) {
      put(new SnapshotRecords.Segments(condemned, missing));
    }
  }

  private void putAll(Iterable<?> all) throws IOException {
    for (Object record : all) {
      put(record);
    }
  }

  private void put(Object record) throws IOException {
    SnapshotRecords.write(record, out);
    records++;
  }
}
