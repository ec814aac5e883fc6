package io.cairn.flink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Restore;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.JobHandle;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent that has run many Flink jobs keeps no thread and no class loader of any of them. */
@Tag("full")
class ManySubmissionsIT {
  private static final int SUBMISSIONS = Integer.getInteger("cairn.test.submissions", 50);
  private static final Pattern LOADERS =
      Pattern.compile("\\d+: +(\\d+) +\\d+ +io\\.cairn\\.agent\\.\\w+\\.JobClassLoader\\s");
  private static final Pattern THREAD = Pattern.compile("(?m)^\"(.*)\" #\\d+");

  /** The threads that the agent and the JVM start when they first need them, in bounded pools. */
  private static final Pattern POOLED =
      Pattern.compile(
          "(worker|local-stage)-\\d+|snapshot-close|C\\d CompilerThread\\d+|process reaper"
              + "|CompletableFutureDelayScheduler|ForkJoinPool.commonPool-worker-\\d+");

  @TempDir Path directory;
  private long agent;

  @Test
  void noThreadAndNoClassLoaderStays() throws Exception {
    NexmarkRun nexmark = new NexmarkRun(List.of(7), 1_000, directory);
    try (FlinkCluster cluster = NexmarkRun.cluster("submissions").agents(1, 16).start()) {
      agent = cluster.processes().child("a1").pid();
      JobSubmission sql = submission(cluster, nexmark.program());
      JobSubmission endless = submission(cluster, SlowSinkProgram.program());
      List<String> before = threadsOutsidePools();

      // The first job waits for input, and so is the first code in the agent that sets a timeout.
      JobHandle first = cluster.submit(sql);
      first.awaitNextCheckpoint();
      assertTrue(loaders() > 0, "the count of class loaders does not see a running job");
      assertNotEquals(before, threadsOutsidePools());
      nexmark.releaseAll();
      first.awaitFinished();
      for (int number = 1; number < SUBMISSIONS; number++) {
        if (number % 2 == 0) {
          cluster.submit(sql).awaitFinished();
        } else {
          JobHandle job = cluster.submit(endless);
          job.awaitCompleted(job.triggerCheckpoint());
          job.cancel();
        }
      }

      FlinkCluster.await(() -> "the agent has no class loader of a job", () -> loaders() == 0);
      assertEquals(before, threadsOutsidePools());
      try (Stream<String> log = Files.lines(cluster.processes().log("a1"))) {
        assertEquals(SUBMISSIONS / 2, log.filter(SlowSinkProgram.HOOK_HAS_RUN::equals).count());
      }
    }
  }

  private static JobSubmission submission(FlinkCluster cluster, FlinkProgram program)
      throws Exception {
    FlinkProgram single = program.with("parallelism.default", "1");
    return cluster.submission("again", single, Map.of(), Restore.FRESH);
  }

  /** Counts the class loaders of jobs that a full garbage collection leaves. */
  private int loaders() throws Exception {
    Matcher line = LOADERS.matcher(jcmd("GC.class_histogram"));
    return line.find() ? Integer.parseInt(line.group(1)) : 0;
  }

  private List<String> threadsOutsidePools() throws Exception {
    return THREAD
        .matcher(jcmd("Thread.print"))
        .results()
        .map(name -> name.group(1))
        .filter(name -> !POOLED.matcher(name).matches())
        .sorted()
        .toList();
  }

  private String jcmd(String... command) throws Exception {
    return Launch.of(command)
        .through(List.of(Jvm.tool("jcmd"), Long.toString(agent)))
        .run(Duration.ofMinutes(1))
        .requireSuccess();
  }
}
