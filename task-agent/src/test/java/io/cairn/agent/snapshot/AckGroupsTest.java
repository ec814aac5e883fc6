package io.cairn.agent.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.agent.uploads.AckGroups;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AckGroupsTest {
  private static final JobView VIEW =
      JobView.newBuilder()
          .setJobId(1)
          .addRunning(RunningCheckpoint.newBuilder().setCheckpointId(5))
          .build();

  private final List<List<String>> written = new ArrayList<>();
  private final AckGroups<String> groups =
      new AckGroups<>(group -> written.add(List.copyOf(group.values())));

  private void add(int task) {
    groups.add(new SnapshotId(1, 1, 5, task), "task " + task);
  }

  @Test
  void theUploadsBeginTogetherWithTheLastSnapshot() {
    groups.view(VIEW, (job, attempt) -> 2);
    add(3);
    assertEquals(List.of(), written);
    add(1);
    assertEquals(List.of(List.of("task 3", "task 1")), written);
  }

  @Test
  void noUploadWaitsForTasksThatHaveStopped() {
    groups.view(VIEW, (job, attempt) -> 3);
    add(0);
    groups.view(VIEW, (job, attempt) -> 1);
    add(1);
    assertEquals(List.of(List.of("task 0"), List.of("task 1")), written);
  }
}
