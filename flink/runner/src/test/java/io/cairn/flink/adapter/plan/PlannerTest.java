package io.cairn.flink.adapter.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.JobDefinitionException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.junit.jupiter.api.Test;

/** Tests what a plan takes from Flink's settings, what is refused, and the file of a plan. */
final class PlannerTest {

  private static Plan plan(Map<String, String> settings, Consumer<DataStream<Long>> steps) {
    return ProgramRunner.plan(
        () -> {
          var env = StreamExecutionEnvironment.getExecutionEnvironment();
          steps.accept(env.fromSequence(0, 9));
          env.execute("sums");
        },
        Configuration.fromMap(settings),
        PlannerTest.class.getClassLoader());
  }

  private static Plan plan(Map<String, String> settings) {
    return plan(settings, numbers -> numbers.keyBy(n -> n).sum(0).sinkTo(new DiscardingSink<>()));
  }

  private static void assertRefused(String expected, Runnable action) {
    String message = assertThrows(JobDefinitionException.class, action::run).getMessage();
    assertTrue(message.contains(expected), message);
  }

  @Test
  void whatCannotRunIsRefusedWithItsNameAndReason() {
    assertRefused(
        "job 'sums' cannot run on Cairn: it is in batch mode",
        () -> plan(Map.of("execution.runtime-mode", "BATCH")));
    assertRefused(
        "it puts [words] in the distributed cache",
        () ->
            plan(
                Map.of(),
                in ->
                    in.map(n -> n)
                        .getExecutionEnvironment()
                        .registerCachedFile("file:///words", "words")));

    assertRefused(
        "restart-strategy.type 'often' is unknown",
        () -> plan(Map.of("restart-strategy.type", "often")));
  }

  @Test
  void coLocatedChainsThatNoForwardEdgeConnectsGetSlotsOfTheirOwn() {
    Plan forward = coLocated(writer -> writer.map(n -> n));
    assertEquals(List.of(1, 1, 1), forward.vertices().stream().map(forward::slotGroup).toList());
    Plan apart = coLocated(writer -> writer.rebalance().map(n -> n).setParallelism(2));
    assertEquals(List.of(1, 2, 2), apart.vertices().stream().map(apart::slotGroup).toList());
    assertTrue(apart.vertices().get(1).parallelismFixed());
    assertRefused(
        "'writer' cannot run on Cairn: it must share a process with operator 'Map'",
        () -> coLocated(writer -> writer.map(n -> n).setParallelism(3)));
  }

  private static Plan coLocated(UnaryOperator<DataStream<Long>> committer) {
    return plan(
        Map.of("pipeline.operator-chaining.enabled", "false", "parallelism.default", "2"),
        numbers -> {
          var writer = numbers.map(n -> n).name("writer");
          writer.getTransformation().setCoLocationGroupKey("sink");
          committer.apply(writer).getTransformation().setCoLocationGroupKey("sink");
        });
  }

  @Test
  @SuppressWarnings("deprecation") // a job may use what Flink has deprecated
  void stateThatCheckpointsOrClientsCannotReachIsRefused() {
    assertRefused(
        "it offers queryable state",
        () -> plan(Map.of(), in -> in.keyBy(n -> n).asQueryableState("numbers")));
    assertRefused(
        "it keeps its whole input outside of checkpoints",
        () -> plan(Map.of(), in -> in.fullWindowPartition().reduce(Long::sum)));
  }

  @Test
  void jobsBeyondTheLimitsAreRefused() {
    assertRefused(
        "it has 256 operator chains, and Cairn allows 255",
        () ->
            plan(
                Map.of(),
                in -> {
                  for (int i = 0; i < UnsupportedJobs.MAX_VERTICES; i++) {
                    in.map(n -> n).startNewChain();
                  }
                }));
    assertRefused(
        "have no common multiple up to 32768",
        () ->
            plan(
                Map.of(),
                in -> in.keyBy(n -> n).sum(0).keyBy(n -> -n).sum(0).setMaxParallelism(1001)));
  }

  @Test
  void chainsWithoutKeysCountForTheKeyGroupsOnlyAsFarAsThereIsRoom() {
    IntUnaryOperator groups =
        max -> plan(Map.of(), in -> in.keyBy(n -> n).sum(0).setMaxParallelism(max)).keyGroups();

    assertEquals(9_600, groups.applyAsInt(300));
    assertEquals(1_500, groups.applyAsInt(1_500));
    assertEquals(32_767, groups.applyAsInt(32_767));
  }

  @Test
  void theFirstFormatOfAPlanIsStillRead() throws IOException {
    byte[] stored;

    try (InputStream in = getClass().getResourceAsStream("/golden/plan-1.bin")) {
      stored = in.readAllBytes();
    }
    Plan plan = PlanFile.read(stored);
    assertEquals("sums", plan.jobName());
    assertEquals(List.of(3, 3), plan.vertices().stream().map(Vertex::parallelism).toList());
    assertEquals(List.of(new Edge(0, 1, 0, 0, 0, false, false)), plan.edges());
    assertEquals(24, plan.keyGroups());
    assertEquals(3000L, plan.submission().policy().get("intervalMillis"));
  }

  @Test
  void otherVersionsOfFlinkAreRefusedByName() {
    assertEquals("2.2.1", FlinkVersions.checked("2.2.1"));
    assertEquals("2.1.0", FlinkVersions.checked("2.1.0"));
    for (String version : List.of("1.20.5", "2.0.1", "2.4.0", "2.30.0")) {
      assertRefused("Flink " + version + " is not supported", () -> FlinkVersions.checked(version));
    }
  }

  @Test
  void settingsAreTakenOverOrListedAsIgnored() {
    Plan plan =
        plan(
            Map.of(
                "execution.checkpointing.interval",
                "3 s",
                "restart-strategy.type",
                "fixed-delay",
                "restart-strategy.fixed-delay.attempts",
                "7",
                "task.cancellation.timeout",
                "15000",
                "parallelism.default",
                "3",
                "pipeline.max-parallelism",
                "24",
                "taskmanager.numberOfTaskSlots",
                "4"));

    assertEquals(3000L, plan.submission().policy().get("intervalMillis"));
    assertEquals(7L, plan.submission().policy().get("maxRestarts"));
    assertEquals(15_000L, plan.submission().policy().get("cancellationTimeoutMillis"));
    assertEquals(List.of(3, 3), plan.vertices().stream().map(Vertex::parallelism).toList());
    assertEquals(24, plan.keyGroups());
    assertEquals(List.of("taskmanager.numberOfTaskSlots"), plan.submission().ignoredSettings());
  }

  @Test
  void aPlanIsReadBackUnlessItsFileIsDamaged() throws IOException {
    Plan plan = plan(Map.of());
    byte[] bytes = PlanFile.write(plan);
    assertEquals(plan.edges(), PlanFile.read(bytes).edges());
    assertEquals(plan.submission(), PlanFile.read(bytes).submission());

    long seed = Long.getLong("seed", new Random().nextLong(Long.MAX_VALUE / 2));
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    for (int round = 0; round < 200; round++) {
      byte[] changed = bytes.clone();
      changed[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
      byte[] cut = Arrays.copyOf(bytes, random.nextInt(bytes.length));
      assertRefused("submit the job again", () -> PlanFile.read(changed));
      assertRefused("submit the job again", () -> PlanFile.read(cut));
    }
  }

  @Test
  void unalignedCheckpointsKeepFlinksTimeoutAndNeedExactlyOnce() {
    Map<String, String> settings = new HashMap<>(Map.of("execution.checkpointing.interval", "3 s"));
    assertFalse(plan(settings).isUnaligned());
    settings.put("execution.checkpointing.unaligned.enabled", "true");
    assertEquals(0L, plan(settings).submission().policy().get("alignmentTimeoutMillis"));
    settings.put("execution.checkpointing.aligned-checkpoint-timeout", "2 s");
    Plan plan = plan(settings);
    assertTrue(plan.isUnaligned());
    assertEquals(2000L, plan.submission().policy().get("alignmentTimeoutMillis"));
    assertEquals(List.of(), plan.submission().ignoredSettings());
    settings.put("execution.checkpointing.mode", "AT_LEAST_ONCE");
    assertFalse(plan(settings).isUnaligned());
  }
}
