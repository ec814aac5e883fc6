package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.Invariants.require;

import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.JobState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What is condemned stays so until it is deleted, and never lives again. One per job and walk. */
final class FileInvariants {
  private final Set<SegmentPath> everCondemned = new HashSet<>();

  void check(@Nullable JobState old, Event event, JobState job) {
    everCondemned.addAll(job.files().condemned().all());
    for (SegmentPath path : job.files().holders().keySet()) {
      require(!everCondemned.contains(path), path + " was condemned and lives again");
    }
    if (old == null) {
      return;
    }

    List<SegmentPath> deleted =
        event instanceof CheckpointEvent.FilesDeleted files ? files.segments() : List.of();
    for (SegmentPath path : old.files().condemned().all()) {
      require(
          job.files().condemned().contains(path) || deleted.contains(path), path + " was pardoned");
    }
  }
}
