package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.Directories;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real coordinators are restored from copies of their directories. */
@Tag("slow")
class RestoredCoordinatorsIT {

  @TempDir Path directory;

  @Test
  void theJobIsHeldAndOneCommandContinuesItExactly() throws Exception {
    try (NumbersCluster numbers = new NumbersCluster("restored", directory)) {
      LocalCluster cluster = numbers.processes();
      numbers.startJob();
      JobHandle job = numbers.job();
      backUp(cluster);
      for (int election = 0; election < 3; election++) {
        numbers.cairn("leader", "transfer", "--yes");
      }
      job.rescale(3);
      numbers.output().awaitMore(JobHandle.BOUND);
      long newest = job.lastCompleted();

      cluster.coordinators().forEach(cluster::kill);
      for (String id : cluster.coordinators()) {
        Directories.delete(cluster.dataDir(id));
        copy(directory.resolve(id), cluster.dataDir(id));
        cluster.restart(id);
      }
      // The agents keep their tasks, and know a later term than the restored log does.

      Await.until(
          JobHandle.BOUND,
          () -> CliResult.at(cluster, List.of("status")).output().contains("must not run"),
          () -> "the alarm names the remedy");
      assertEquals("HELD", job.info().state());
      assertTrue(job.lastCompleted() >= newest);

      numbers.cairn("cluster", "continue");
      numbers.assertExact();
    }
  }

  /** Copies the directories of paused processes, as a snapshot of their disks would. */
  private void backUp(LocalCluster cluster) throws Exception {
    for (String id : cluster.coordinators()) {
      cluster.signal(id, Signal.STOP);
    }
    for (String id : cluster.coordinators()) {
      copy(cluster.dataDir(id), directory.resolve(id));
    }
    for (String id : cluster.coordinators()) {
      cluster.signal(id, Signal.CONT);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
