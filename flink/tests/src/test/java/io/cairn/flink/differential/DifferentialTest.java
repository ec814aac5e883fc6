package io.cairn.flink.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.util.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares Cairn's test kit with Flink for many seeds. The system property {@code
 * cairn.differential.seeds} chooses them, for example as {@code 1-500}.
 */
@Tag("slow")
final class DifferentialTest {
  private static final String[] SEEDS =
      System.getProperty(
              "cairn.differential.seeds", Boolean.getBoolean("cairn.full") ? "1-20" : "1-4")
          .split("-", -1);

  /** A program waits for most of its time. */
  private static final int AT_ONCE = 4;

  /** The test stops after this many seeds have failed, because more would not tell more. */
  private static final int MAX_FAILURES = 5;

  @TempDir private Path directory;

  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final AtomicInteger compared = new AtomicInteger();
  private final AtomicInteger unalignedRestores = new AtomicInteger();

  @Test
  @Timeout(value = 90, unit = TimeUnit.MINUTES)
  void cairnCommitsFlinksOutputAndKeepsFlinksOrderOfCalls() throws Exception {
    MiniCluster flink = OnMiniCluster.startCluster();
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    try {
      List<Callable<Object>> seeds =
          LongStream.rangeClosed(Long.parseLong(SEEDS[0]), Long.parseLong(SEEDS[SEEDS.length - 1]))
              .mapToObj(seed -> Executors.callable(() -> compare(flink, RandomProgram.of(seed))))
              .toList();
      for (Future<Object> seed : threads.invokeAll(seeds)) {
        seed.get();
      }
    } finally {
      threads.shutdownNow();
      flink.close();
    }
    failures.forEach(Throwable::printStackTrace);
    assertEquals(List.of(), failures);
    System.out.println(
        compared + " seeds, " + unalignedRestores + " restores of in-flight records");
    assertTrue(
        compared.get() < 20 || unalignedRestores.get() > 0,
        "no seed has restored in-flight records");
  }

  private void compare(MiniCluster flink, RandomProgram program) {
    Path own = directory.resolve("seed-" + program.seed());
    try {
      if (failures.size() < MAX_FAILURES) {
        Engine.Outcome expected = OnMiniCluster.outcome(flink, program, own);
        InProcess cairn = new InProcess(program, own.resolve("cairn"));
        cairn.requireSameAs(expected);
        unalignedRestores.addAndGet(cairn.unalignedRestores());
        compared.incrementAndGet();
        FileUtils.deleteDirectory(own.toFile());
      }
    } catch (Exception | AssertionError e) {
      failures.add(new AssertionError("seed " + program.seed() + ": " + e, e));
    }
  }
}
