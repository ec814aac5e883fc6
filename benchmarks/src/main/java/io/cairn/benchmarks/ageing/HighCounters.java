package io.cairn.benchmarks.ageing;

import io.cairn.agent.Directories;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Gives a job and its cluster the ids of a very old cluster. A cluster that restores another
 * cluster's savepoint continues that cluster's ids. So this class copies a savepoint, and raises
 * its ids to just below 2<sup>31</sup>. The ids of checkpoints, attempts, jobs and incarnations
 * then all outgrow an {@code int} early in the run.
 */
final class HighCounters {
  private static final long CHECKPOINT = Integer.MAX_VALUE - 10;
  private static final long ATTEMPT = Integer.MAX_VALUE - 5;
  private static final long JOB = Integer.MAX_VALUE - 5;
  private static final long INCARNATION = Integer.MAX_VALUE - 1;

  private HighCounters() {}

  /** Stops a job, and returns a new job with this name that continues it. */
  static JobHandle continueAs(String name, JobHandle job, AgeingCluster cluster)
      throws IOException, InterruptedException {
    job.stopWithSavepoint("young");
    Path store = Path.of(URI.create(cluster.processes().store()));
    Path other = cluster.directory("old-store");
    String savepoints = "jobs/" + job.id() + "/savepoints";
    Path savepoint = other.resolve(savepoints).resolve("young-" + CHECKPOINT);
    Files.createDirectories(other.resolve(savepoints));
    try (Stream<Path> only = Files.list(store.resolve(savepoints))) {
      Directories.copy(only.findFirst().orElseThrow(), savepoint);
    }
    Path file = savepoint.resolve("_metadata");
    Files.write(file, MetadataCodec.encode(aged(MetadataCodec.decode(Files.readAllBytes(file)))));
    long id = cluster.admin().restore(savepoint.toUri(), name, false).jobId();
    return JobHandle.of(cluster::admin, id).within(AgeingCluster.BOUND);
  }

  private static StoredMetadata aged(StoredMetadata young) {
    CheckpointId checkpoint = new CheckpointId(CHECKPOINT);
    Attempt attempt = new Attempt(ATTEMPT);
    return new StoredMetadata(
        young.version(),
        UUID.randomUUID().toString(),
        young.job(),
        young.spec(),
        checkpoint,
        attempt,
        young.kind(),
        young.requestedWallMillis(),
        young.handles(),
        new StoredMetadata.Floors(JOB, checkpoint, attempt, INCARNATION),
        young.savepoint(),
        /* servesRestarts= */ false);
  }
}
