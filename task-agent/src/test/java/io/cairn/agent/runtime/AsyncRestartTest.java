package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.AsyncCalls;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Serializers;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls that are under way when an attempt ends are made again by the next one. */
@Tag("slow")
class AsyncRestartTest {
  private static final long RECORDS = 3_000;

  @TempDir Path directory;

  private final Semaphore asked = new Semaphore(0);

  private CompletionStage<Long> ask(Long number) {
    asked.release();
    return CompletableFuture.supplyAsync(
        () -> number, CompletableFuture.delayedExecutor(number % 8 * 10, TimeUnit.MILLISECONDS));
  }

  private JobDefinition job(int parallelism) {
    URI output = directory.resolve("output").toUri();
    return JobDefinition.of(
        (job, arguments) ->
            job.source(
                    "numbers",
                    1,
                    () -> new GeneratorSource<Long>(n -> n, RECORDS, 1_000),
                    Serializers.longs())
                .keyBy(n -> n % 20, Serializers.longs())
                .processAsync(
                    "asked",
                    parallelism,
                    () -> AsyncCalls.one(this::ask).inOrder().atMost(50),
                    Serializers.longs())
                .sink(
                    "out",
                    parallelism,
                    () -> new TransactionalFileSink<Long>(output, String::valueOf)),
        JobArguments.none());
  }

  private List<Long> committed() throws Exception {
    List<Long> numbers = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory.resolve("output").resolve("committed"))) {
      for (Path file : files.toList()) {
        Files.readAllLines(file).forEach(line -> numbers.add(Long.valueOf(line)));
      }
    }
    return numbers.stream().sorted().toList();
  }

  @Test
  void eachResultIsCommittedOnceOverRestartsAndAnotherParallelism() throws Exception {
    try (LoopbackAgents agents = new LoopbackAgents(directory, 2)) {
      Map<Integer, TaskSnapshot> cut = Map.of();
      long id = 0;
      for (int attempt = 1; attempt <= 3; attempt++) {
        try (LoopbackAgents.Running running = agents.deploy(job(2), attempt, id, cut).start()) {
          assertTrue(asked.tryAcquire(300, 60, TimeUnit.SECONDS));
          id++;
          cut = attempt == 2 ? running.unaligned(id) : running.checkpoint(id, false);
          assertTrue(asked.tryAcquire(100, 60, TimeUnit.SECONDS));
        }
      }
      JobDefinition wider = job(3);
      try (LoopbackAgents.Running running = agents.rescale(wider, 4, job(2), cut).start()) {
        running.awaitEnd(1);
        running.checkpoint(++id, true);
        long last = id;
        int firstSink = wider.graph().firstTask(2);
        running
            .recorder()
            .await(
                "commits",
                () ->
                    LongStream.range(firstSink, firstSink + 3)
                        .allMatch(task -> running.recorder().committed((int) task) == last));
      }
    }
    assertEquals(LongStream.range(0, RECORDS).boxed().toList(), committed());
  }
}
