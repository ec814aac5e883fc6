package io.cairn.simulation;

import io.cairn.agent.uploads.SnapshotId;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.HostedAttempt;
import io.cairn.protocol.v1.SnapshotHandle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** What of an agent outlives its process: the local snapshots, with their journal. */
final class SimDisk {
  private final Map<SnapshotId, Kept> kept = new LinkedHashMap<>();
  private final Map<SnapshotId, SnapshotHandle> uploaded = new HashMap<>();

  /** A snapshot, and the deployment of the task that took it. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Kept(Deploy deploy, int task, long checkpoint, byte[] state) {
    SnapshotId id() {
      return new SnapshotId(deploy.getJobId(), deploy.getAttempt(), checkpoint, task);
    }
  }

  void put(Kept snapshot) {
    kept.put(snapshot.id(), snapshot);
  }

  Kept get(SnapshotId id) {
    return kept.get(id);
  }

  List<SnapshotId> ids() {
    return List.copyOf(kept.keySet());
  }

  void uploaded(SnapshotId id, SnapshotHandle handle) {
    if (kept.containsKey(id)) {
      uploaded.put(id, handle);
    }
  }

  /** Returns what has been uploaded of a snapshot, or null. */
  SnapshotHandle handle(SnapshotId id) {
    return uploaded.get(id);
  }

  void deleteIf(Predicate<SnapshotId> over) {
    kept.keySet().removeIf(over);
    uploaded.keySet().removeIf(over);
  }

  /** Besides the attempts that run, one of each job that has snapshots here. */
  List<HostedAttempt> hosted(List<HostedAttempt> running) {
    List<HostedAttempt> all = new ArrayList<>(running);
    for (Kept snapshot : kept.values()) {
      long job = snapshot.deploy().getJobId();
      if (all.stream().noneMatch(hosted -> hosted.getJobId() == job)) {
        all.add(
            HostedAttempt.newBuilder()
                .setJobId(job)
                .setAttempt(snapshot.deploy().getAttempt())
                .build());
      }
    }
    return all;
  }
}
