package io.cairn.flink.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.bare.BareEndpoint;
import io.cairn.cli.hdfs.HdfsServers;
import io.cairn.flink.FlinkProgram;
import io.cairn.local.LocalJobException;
import io.cairn.local.RestartingJob;
import io.cairn.localcluster.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.apache.flink.util.ExceptionUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the job of a {@link Lake} in this process, with its tables on a real HDFS. It is killed
 * between a checkpoint and its commit.
 */
@Tag("slow")
class TableFormatsIT {
  @TempDir Path directory;

  @Test
  void tablesAreExactAfterAKillAndASavepointMakesATag() throws Exception {
    try (HdfsServers hdfs = HdfsServers.start(directory.resolve("hdfs"), Map.of())) {
      Lake lake = new Lake(hdfs.uri() + "/lake");
      try (RestartingJob job = start(lake)) {
        feed(lake, job);
        job.savepoint(directory.resolve("savepoint"));
        List<String> atSavepoint = lake.expectedInDynamicBuckets();
        feed(lake, job);
        job.killBeforeCommit();
        checkpointUntilExact(lake, job);

        assertEquals(List.of(atSavepoint), lake.reader().tagged("dynamic_buckets"));
        for (LocalJobException failure : job.failures()) {
          String trace = ExceptionUtils.stringifyException(failure);
          assertTrue(trace.contains("intentionally thrown after committing"), trace);
        }
      }
    }
  }

  private static RestartingJob start(Lake lake) throws Exception {
    FlinkProgram program =
        FlinkProgram.of(
            flink -> lake.statements(1).forEach(StreamTableEnvironment.create(flink)::executeSql));
    for (Map.Entry<String, String> setting : Lake.settings("1 h", true).entrySet()) {
      program = program.with(setting.getKey(), setting.getValue());
    }
    return RestartingJob.of(program.job(), Map.of())
        .maxRestarts(5)
        .timeLimit(RunningJob.TIME_LIMIT)
        .start();
  }

  /** Adds a batch of input, and waits until the source has read it. */
  private static void feed(Lake lake, RestartingJob job) throws Exception {
    job.awaitRunning();
    long before = read(job);
    lake.feed();
    Await.until(
        RunningJob.TIME_LIMIT,
        () -> read(job) == before + Lake.BATCH,
        () -> "the source has not read its input: " + job.loads() + job.failures());
  }

  private static long read(RestartingJob job) {
    return job.loads().stream()
        .flatMap(task -> task.endpoints().stream())
        .filter(endpoint -> endpoint.name().contains("arrivals"))
        .mapToLong(BareEndpoint::records)
        .sum();
  }

  /** A row needs several checkpoints to pass the changelog of one table into the next table. */
  private static void checkpointUntilExact(Lake lake, RestartingJob job) throws Exception {
    long deadline = System.nanoTime() + RunningJob.TIME_LIMIT.toNanos();
    Optional<String> difference;
    do {
      job.checkpoint();
      difference = lake.difference();
    } while (difference.isPresent() && System.nanoTime() - deadline < 0);
    assertEquals(Optional.empty(), difference);
  }
}
