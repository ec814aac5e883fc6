package io.cairn.flink.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.flink.FlinkCluster;
import io.cairn.flink.connectors.FlinkChangeRun.Step;
import io.cairn.servers.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The random test of changes for Flink jobs, on a cluster of processes. {@code -Dcairn.seed=N} sets
 * the first seed, and {@code -Dcairn.seeds=N} their number.
 */
class RandomFlinkChangesIT {
  private static final int STEPS = 5;
  private static final Path RESTORES =
      Path.of(
          "../../raft-coordinator/src/main/java/io/cairn/coordinator/session/TaskRestores.java");
  private static final Path RULES =
      Path.of(
          "../../raft-coordinator/cluster-state/src/main/java/io/cairn/coordinator/state",
          "rules/changes/RollbackRules.java");

  @TempDir private Path directory;

  @BeforeEach
  void needsPostgres() throws IOException {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static FlinkCluster.Builder cluster() {
    return FlinkCluster.named("flink-changes").agents(1, 16).libraries("postgresql");
  }

  private FlinkChangeRun run(FlinkCluster cluster, PostgresServer postgres, String name, long seed)
      throws IOException {
    return new FlinkChangeRun(
        cluster, postgres, Files.createDirectory(directory.resolve(name)), seed);
  }

  @Test
  @Tag("slow")
  void aRescaleThatCannotStartIsTakenBackAndNoReturnTruncatesAFile() throws Exception {
    try (PostgresServer postgres = PostgresServer.start(directory);
        FlinkCluster cluster = cluster().start()) {
      run(cluster, postgres, "numbers", 1)
          .run(
              List.of(
                  Step.RESCALE_THAT_CANNOT_START,
                  Step.CANCEL_AND_CONTINUE,
                  Step.RETURN_TO_CUT_AND_UNDO));
    }
  }

  @Test
  @Tag("full")
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void noChangeLosesOrReordersOutput() throws Exception {
    long first = Long.getLong("cairn.seed", Long.getLong("cairn.firstSeed", 1));
    try (PostgresServer postgres = PostgresServer.start(directory);
        FlinkCluster cluster = cluster().start()) {
      for (long seed = first; seed < first + Long.getLong("cairn.seeds", 6); seed++) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Step> all = List.of(Step.values());
        List<Step> steps = random.ints(STEPS, 0, all.size()).mapToObj(all::get).toList();
        System.out.println("seed " + seed + ": " + steps);
        try {
          run(cluster, postgres, "seed" + seed, random.nextLong()).run(steps);
        } catch (AssertionError e) {
          throw new AssertionError("seed " + seed + ", " + steps + ": " + e.getMessage(), e);
        }
      }
    }
  }

  @Test
  @Tag("full")
  void aRescaleThatIsFinalTooEarlyAndATruncatedFileAreFound() throws Exception {
    Path planted = Files.createDirectory(directory.resolve("planted"));
    plant(planted, RESTORES, "ChangeRules.isRescaleOnTrial(state, job)");
    plant(planted, RULES, "state.hasLevel(RuleLevel.CONTINUED_CUTS)");
    try (PostgresServer postgres = PostgresServer.start(directory);
        FlinkCluster cluster = cluster().classesFirst(planted).start()) {
      assertFinds(
          "the files are damaged",
          run(cluster, postgres, "truncated", 1),
          List.of(Step.CANCEL_AND_CONTINUE, Step.RETURN_TO_CUT_AND_UNDO));
      assertFinds(
          "is reported as done",
          run(cluster, postgres, "rescaled", 1),
          List.of(Step.RESCALE_THAT_CANNOT_START));
    }
  }

  private static void assertFinds(String what, FlinkChangeRun run, List<Step> steps) {
    String failure = assertThrows(AssertionError.class, () -> run.run(steps)).getMessage();
    assertTrue(failure.contains(what), failure);
  }

  /** Compiles a source of the coordinator in which a condition is always false. */
  private static void plant(Path classes, Path source, String condition) throws IOException {
    String text = Files.readString(source);
    assertTrue(text.contains(condition), source + " lacks " + condition);
    Path copy =
        Files.writeString(classes.resolve(source.getFileName()), text.replace(condition, "false"));
    String[] arguments = {
      "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", "" + classes, "" + copy
    };
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
  }
}
