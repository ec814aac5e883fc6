package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.JobDefinition;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.Stream;
import io.cairn.api.TaskContext;
import io.cairn.api.generator.GeneratorSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operators that share a thread: numbers, twice, kept, out. */
@Tag("slow")
class ChainedTasksTest {
  private static final int RECORDS = 20_000;

  /** Is changed and emitted again by who makes it. */
  private static final class Cell {
    private long value;
  }

  private static final Serializer<Cell> CELL =
      Serializers.of(
          "cell",
          (cell, out) -> out.writeLong(cell.value),
          in -> {
            Cell cell = new Cell();
            cell.value = in.readLong();
            return cell;
          });

  @TempDir Path directory;
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
  private final Collection<Long> committed = new ConcurrentLinkedQueue<>();

  private JobDefinition job(
      UnaryOperator<JobBuilder> settings, UnaryOperator<Stream<Cell>> beforeSink) {
    Job job =
        (builder, arguments) ->
            beforeSink
                .apply(
                    settings
                        .apply(builder)
                        .source(
                            "numbers",
                            1,
                            () -> new GeneratorSource<Long>(n -> n, RECORDS, 0),
                            Serializers.longs())
                        .process("twice", 1, Twice::new, CELL))
                .sink("out", 1, Kept::new);
    return JobDefinition.of(job, JobArguments.none());
  }

  private final class Twice implements Operator<Long, Cell> {
    private final Cell reused = new Cell();

    @Override
    public void process(Long record, Output<Cell> out) throws Exception {
      threads.add(Thread.currentThread());
      reused.value = record;
      out.emit(reused);
      reused.value = -record;
      out.emit(reused);
    }
  }

  private final class Kept implements Sink<Cell> {
    private final List<Cell> cells = new ArrayList<>();

    @Override
    public void open(TaskContext context) {}

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(Cell cell) {
      threads.add(Thread.currentThread());
      cells.add(cell);
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.of(new byte[0]);
    }

    @Override
    public void commit(byte[] transaction) {
      cells.forEach(cell -> committed.add(cell.value));
      cells.clear();
    }
  }

  private List<TaskLoad> run(JobDefinition job) throws Exception {
    try (LoopbackAgents agents = new LoopbackAgents(directory, 1);
        LoopbackAgents.Running running = agents.deploy(job, 1, 0, Map.of()).start()) {
      running.awaitEnd(1);
      assertEquals(3, running.checkpoint(1, true).size(), "each task has a snapshot of its own");
      running.recorder().await("commit", () -> running.recorder().committed(2) == 1);
      return running.runtimes().get(0).loads();
    }
  }

  private void assertExact() {
    List<Long> expected = new ArrayList<>();
    for (long n = 0; n < RECORDS; n++) {
      expected.add(n);
      expected.add(-n);
    }
    assertEquals(expected.stream().sorted().toList(), committed.stream().sorted().toList());
  }

  @Test
  void theyShareAThreadAndWhatIsEmittedAgainIsCopied() throws Exception {
    List<TaskLoad> loads = run(job(builder -> builder, stream -> stream));
    assertExact();
    assertEquals(1, threads.size());
    assertEquals(
        List.of("numbers/0", "twice/0", "out/0"), loads.stream().map(TaskLoad::task).toList());
    assertTrue(loads.stream().allMatch(load -> load.busyNanos() > 0), loads::toString);
  }

  @Test
  void oneOfThemOrAllCanHaveAThreadOfTheirOwn() throws Exception {
    run(job(builder -> builder, Stream::separateThread));
    assertExact();
    assertEquals(2, threads.size());
    threads.clear();
    committed.clear();
    run(job(JobBuilder::separateThreads, stream -> stream));
    assertExact();
    assertEquals(2, threads.size());
  }

  @Test
  void aJobMayDeclareThatRecordsNeverChange() throws Exception {
    run(job(JobBuilder::recordsNeverChange, stream -> stream));
    assertEquals(
        Set.of(-(RECORDS - 1L)), Set.copyOf(committed), "each record is the one that is reused");
  }

  @Test
  void aFailureIsItsOwnersAlsoWhenTheCallerCatchesIt() throws Exception {
    Job job =
        (builder, arguments) ->
            builder
                .source(
                    "numbers",
                    1,
                    () -> new GeneratorSource<Long>(n -> n, RECORDS, 0),
                    Serializers.longs())
                .process(
                    "catches",
                    1,
                    () ->
                        (record, out) -> {
                          try {
                            out.emit(record);
                          } catch (Exception e) {
                            threads.add(Thread.currentThread()); // and goes on as if nothing were
                          }
                        },
                    Serializers.longs())
                .process(
                    "fails",
                    1,
                    () ->
                        (Long record, Output<Long> out) -> {
                          throw new IllegalStateException("no " + record);
                        },
                    Serializers.longs());
    try (LoopbackAgents agents = new LoopbackAgents(directory, 1);
        LoopbackAgents.Running running =
            agents.deploy(JobDefinition.of(job, JobArguments.none()), 1, 0, Map.of())) {
      running.runtimes().forEach(AttemptRuntime::start);
      TaskFailure failure = running.recorder().awaitFailure();
      assertEquals(2, failure.task());
      assertEquals("IllegalStateException: no 0", failure.reason());
      assertFalse(failure.consequence());
      assertEquals(1, threads.size());
    }
  }

  @Test
  void onDifferentAgentsTheyAreJoinedByChannels() throws Exception {
    JobDefinition job = job(builder -> builder, stream -> stream);
    try (LoopbackAgents agents = new LoopbackAgents(directory, 3);
        LoopbackAgents.Running running = agents.deploy(job, 1, 0, Map.of()).start()) {
      running.awaitEnd(1);
      running.checkpoint(1, true);
      running.recorder().await("commit", () -> running.recorder().committed(2) == 1);
    }
    assertExact();
    assertEquals(2, threads.size());
  }
}
