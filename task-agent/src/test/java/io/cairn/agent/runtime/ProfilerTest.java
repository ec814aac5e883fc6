package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.JobDefinition;
import io.cairn.api.Operator;
import io.cairn.api.Serializers;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.Generator;
import io.cairn.process.diagnostics.Diagnostic;
import io.cairn.process.diagnostics.StackCounts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ProfilerTest {
  @TempDir Path directory;

  private static void lookUp() throws InterruptedException {
    new CountDownLatch(1).await();
  }

  private void define(JobBuilder job, JobArguments arguments) {
    Operator<Long, Long> passing = (number, out) -> out.emit(number);
    Operator<Long, Long> hanging = (number, out) -> lookUp();
    job.source("numbers", 1, Generator.numbers())
        .keyBy(number -> number, Long.class)
        .mapWithState("head", 1, Long.class, (number, state) -> number, Long.class)
        .process("quick", 1, () -> passing, Serializers.longs())
        .process("slow", 1, () -> hanging, Serializers.longs())
        .sink(
            "files",
            2,
            () -> new TransactionalFileSink<>(directory.resolve("out").toUri(), String::valueOf));
  }

  @Test
  void eachWaitBelongsToItsOperatorAndHasItsCause() throws Exception {
    try (LoopbackAgents agents = new LoopbackAgents(directory, 1);
        LoopbackAgents.Running running =
            agents
                .deploy(JobDefinition.of(this::define, JobArguments.none()), 1, 0, Map.of())
                .start()) {
      Set<String> expected =
          Set.of("numbers BACKPRESSURED await", "slow WAITING lookUp", "files IDLE await");
      long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
      Diagnostic.Samples samples;
      do {
        samples =
            Profiler.sample(
                running.runtimes().get(0).sampledChains(),
                Duration.ofMillis(100),
                Diagnostic.MAX_BYTES);
      } while (!seen(samples).equals(expected) && deadline - System.nanoTime() > 0);
      assertEquals(expected, seen(samples));
      assertEquals(
          Set.of("numbers", "head", "quick", "slow", "files"), samples.taskSamples().keySet());
    }
  }

  private static Set<String> seen(Diagnostic.Samples samples) {
    return samples.stacks().stream()
        .map(
            stack ->
                String.join(
                    " ",
                    stack.operator(),
                    stack.state(),
                    StackCounts.methodOf(stack.frames()).replaceFirst(".*[.]", "")))
        .collect(Collectors.toSet());
  }
}
