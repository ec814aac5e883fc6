package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.JobInfo;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job on real processes follows a load that triples and falls again. */
@Tag("full")
class ScalingIT {
  private static final Duration BOUND = Duration.ofMinutes(4);

  /** Each number takes 5 ms, so this is the work of 1.2 tasks. */
  private static final int BASE = 240;

  @TempDir Path directory;

  private final List<Integer> sizes = new ArrayList<>();
  private String reason = "";

  @Test
  void aLoadThatTriplesAndFallsIsFollowedInThreeStepsEachWay() throws Exception {
    try (NumbersCluster run = new NumbersCluster("scaling", directory)) {
      run.processes().start();
      String settings =
          "intervalMillis: 1000, maxParallelism: 12, scalingIntervalMillis:"
              + " 4000, scaleDownDelayMillis: 20000";
      Path file = run.jobFile("jar: " + run.jar(), 5_000, settings);
      run.output().arrive(BASE);
      run.cairn("job", "apply", "-f", file, "--await-agents=2");
      settle(run, size -> true);

      run.output().arrive(3 * BASE);
      List<Integer> up = settle(run, size -> size >= 5);
      assertEquals(up.stream().sorted().toList(), up);
      assertTrue(up.size() - 1 <= 3, up::toString);
      assertTrue(run.cairn("job", "show", "numbers").contains("scaling: keeps up"));

      run.output().arrive(BASE);
      List<Integer> down = settle(run, size -> size <= 4);
      assertEquals(down.stream().sorted(Comparator.reverseOrder()).toList(), down);
      assertTrue(down.size() - 1 <= 3, down::toString);

      run.cairn("job", "stop", "numbers", "--drain", "--yes");
      run.job().within(BOUND).awaitFinished();
      assertEquals(0, run.job().info().restarts());
      System.out.println(
          "up " + up + ", down " + down + ", " + run.output().assertExact() + " exact lines");
    }
  }

  /**
   * Waits until the job has kept up for a while at a fitting size. Returns the sizes on the way.
   */
  private List<Integer> settle(NumbersCluster run, IntPredicate fits) {
    sizes.clear();
    JobHandle handle = run.job();
    long[] keepsUpSince = {System.nanoTime()};
    Await.until(
        BOUND,
        () -> {
          JobInfo job = handle.info();
          String now = job.scaling() == null ? "" : job.scaling().reason();
          int size = job.operators().get(1).parallelism();
          if (sizes.isEmpty() || sizes.get(sizes.size() - 1) != size) {
            sizes.add(size);
          }
          if (!now.equals(reason)) {
            reason = now;
            System.out.println(size + " tasks: " + reason);
          }
          if (!reason.startsWith("keeps up") || !fits.test(size)) {
            keepsUpSince[0] = System.nanoTime();
          }
          return System.nanoTime() - keepsUpSince[0] > Duration.ofSeconds(12).toNanos();
        },
        () -> "the job settles; " + sizes + ", " + reason);
    return List.copyOf(sizes);
  }
}
