package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializers;
import io.cairn.api.Source;
import io.cairn.api.SpoolingSink;
import io.cairn.api.TaskContext;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Libraries that a job brings look for their parts by the context class loader. */
@Tag("slow")
class ContextLoaderTest {
  private static final int METHODS = 16;
  private static final Map<String, ClassLoader> SEEN = new ConcurrentHashMap<>();

  @TempDir private Path directory;

  private static void in(String method) {
    SEEN.merge(
        method,
        Thread.currentThread().getContextClassLoader(),
        (before, now) -> before == now ? now : ClassLoader.getSystemClassLoader());
  }

  private static final class From implements Source<Long> {
    @Override
    public void open(TaskContext context) {
      in("source open");
    }

    @Override
    public Poll poll(Output<Long> output) throws Exception {
      in("source poll");
      output.emit(1L);
      return Poll.idle(Duration.ofMillis(1));
    }

    @Override
    public byte[] snapshot() {
      in("source snapshot");
      return new byte[0];
    }

    @Override
    public void close() {
      in("source close");
    }
  }

  private static final class Through implements Operator<Long, Long> {
    @Override
    public void open(TaskContext context) {
      in("operator open");
    }

    @Override
    public void process(Long record, Output<Long> out) throws Exception {
      in("operator process");
      out.emit(record);
    }

    @Override
    public byte[] snapshot() {
      in("operator snapshot");
      return new byte[0];
    }

    @Override
    public void close() {
      in("operator close");
    }
  }

  private static final class Into implements SpoolingSink<Long> {
    @Override
    public void spoolTo(Path spool, Consumer<byte[]> persist) {
      in("sink spoolTo");
    }

    @Override
    public void open(TaskContext context) {
      in("sink open");
    }

    @Override
    public void restore(List<byte[]> transactions) {
      in("sink restore");
    }

    @Override
    public void write(Long record) {
      in("sink write");
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      in("sink prepare");
      return Optional.of(new byte[] {1});
    }

    @Override
    public void persist(byte[] transaction) {
      in("sink persist");
    }

    @Override
    public void commit(byte[] transaction) {
      in("sink commit");
    }

    @Override
    public void close() {
      in("sink close");
    }
  }

  @Test
  void itIsTheJobsWhereverItsCodeRuns() throws Exception {
    JobDefinition job =
        JobDefinition.of(
            (graph, arguments) ->
                graph
                    .source("from", 1, From::new, Serializers.longs())
                    .process("through", 1, Through::new, Serializers.longs())
                    .separateThread()
                    .sink("into", 1, Into::new),
            JobArguments.none());
    try (URLClassLoader code = new URLClassLoader(new URL[0], getClass().getClassLoader());
        LoopbackAgents agents = new LoopbackAgents(directory, 1)) {
      try (LoopbackAgents.Running running = agents.deploy(job, 1, 0, Map.of())) {
        running.runtimes().forEach(runtime -> runtime.start(code));
        running.checkpoint(1, false);
        long deadline = System.nanoTime() + Recorder.PATIENCE.toNanos();
        while (SEEN.size() < METHODS - 3 && System.nanoTime() < deadline) { // all but close()
          LockSupport.parkNanos(1_000_000);
        }
      }
      Map<String, ClassLoader> others = new TreeMap<>(SEEN);
      others.values().removeIf(code::equals);
      assertEquals(Map.of(), others);
      assertEquals(METHODS, SEEN.size(), SEEN.toString());
    }
  }
}
