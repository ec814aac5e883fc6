package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import io.cairn.api.generator.GeneratorSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StuckBeforeSinkTest {
  private final CompletableFuture<Void> hangs = new CompletableFuture<>();
  private final CompletableFuture<Void> returns = new CompletableFuture<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  @TempDir private Path directory;

  private final class Immediate implements Sink<Long> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public boolean writesAtOnce() {
      return true;
    }

    @Override
    public void write(Long number) {
      calls.add("write " + number);
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}

    @Override
    public void close() {
      calls.add("close");
      closed.complete(null);
    }
  }

  private long lookUp(long number) {
    if (number == 1) {
      hangs.complete(null);
      returns.join();
      var unused = Thread.interrupted();
    }
    return number;
  }

  @Test
  void aCallThatSwallowsTheInterruptAndReturnsLaterWritesNothing() throws Exception {
    JobDefinition job =
        JobDefinition.of(
            (graph, arguments) ->
                graph
                    .source(
                        "numbers",
                        1,
                        () -> new GeneratorSource<Long>(n -> n, 5, 0),
                        Serializers.longs())
                    .map(this::lookUp, Serializers.longs())
                    .sink("out", 1, Immediate::new),
            JobArguments.none());
    try (LoopbackAgents agents = new LoopbackAgents(directory, 1);
        LoopbackAgents.Running running = agents.deploy(job, 1, 0, Map.of()).start()) {
      AttemptRuntime runtime = running.runtimes().get(0);
      try {
        hangs.get(1, TimeUnit.MINUTES);
        assertFalse(runtime.stop(Duration.ofMillis(20)));
        assertTrue(runtime.sinkGates().mayWrite());
        runtime.sinkGates().cutOff();
        closed.get(1, TimeUnit.MINUTES);
      } finally {
        returns.complete(null);
      }
    }
    assertEquals(List.of("write 0", "close"), calls);
  }
}
