package io.cairn.benchmarks.runtime;

import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.Surroundings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures the rate of random state reads in the job {@link RandomPages}, while the job also writes
 * state and takes checkpoints. The benchmark compares this release with an older one. The releases
 * take turns, so that each has the machine to itself.
 */
final class RandomReads {
  private final RuntimeSettings settings;
  private final long stateBytes;
  private final int minutes;
  private final Path olderLibraries;

  /**
   * The reads per second in each round.
   *
   * @param older the rates of the older release
   * @param present the rates of this release
   */
  record Result(List<Long> older, List<Long> present) {
    double presentOverOlder() {
      return (double) sum(present) / sum(older);
    }

    private static long sum(List<Long> rates) {
      return rates.stream().mapToLong(Long::longValue).sum();
    }
  }

  /**
   * Creates the benchmark. {@code olderLibraries} is a directory with all jars of the older
   * release.
   */
  RandomReads(RuntimeSettings settings, int gigabytes, int minutes, Path olderLibraries) {
    this.settings = settings;
    this.stateBytes = gigabytes * 1_000_000_000L;
    this.minutes = minutes;
    this.olderLibraries = olderLibraries;
  }

  Result measure() throws IOException, InterruptedException {
    Result result = new Result(new ArrayList<>(), new ArrayList<>());
    for (int round = 0; round < settings.rounds(); round++) {
      result.older().add(readsPerSecond(new OlderRelease(olderLibraries)));
      result.present().add(readsPerSecond(Surroundings.loopback()));
    }
    return result;
  }

  private long readsPerSecond(Surroundings surroundings) throws IOException, InterruptedException {
    try (MeasuredCluster cluster =
        MeasuredCluster.start(
            ClusterPlan.Store.FILE, 1, LargeState.SLOTS, settings, surroundings)) {
      Path directory = cluster.processes().directory().resolve("reads");
      List<ProgressFile> reads = new ArrayList<>();
      for (int instance = 0; instance < RandomPages.PARALLELISM; instance++) {
        reads.add(ProgressFile.open(directory, instance));
      }
      LargeState.fill(cluster, stateBytes, Map.of(RandomPages.READS, directory.toString()));
      long before = records(reads);
      long begun = System.nanoTime();
      TimeUnit.MINUTES.sleep(minutes);
      return (records(reads) - before) * 1_000_000_000L / (System.nanoTime() - begun);
    }
  }

  private static long records(List<ProgressFile> reads) {
    return reads.stream().mapToLong(ProgressFile::records).sum();
  }
}
