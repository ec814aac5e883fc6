package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.tap.Taps;
import io.cairn.agent.task.TapPoint;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Operator;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.Sink;
import io.cairn.api.Stream;
import io.cairn.api.TaskContext;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.protocol.v1.TapOrder;
import io.cairn.protocol.v1.TapSample;
import io.cairn.protocol.v1.TapSamples;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Taps on a running operator chain: numbers, cells, and a sink for each output of cells. */
@Tag("slow")
class TappedTasksTest {
  private static final SideOutput<Long> ROUND = new SideOutput<>("round", Long.class);

  @TempDir Path directory;
  private final AtomicLong written = new AtomicLong();
  private final AtomicLong skewNanos = new AtomicLong();
  private final Semaphore release = new Semaphore(0);
  private final AtomicLong hanging = new AtomicLong();
  private volatile boolean hangs;
  private LoopbackAgents agents;
  private LoopbackAgents.Running running;
  private final Taps taps = new Taps(job -> points(), () -> System.nanoTime() + skewNanos.get());

  /** A record that its operator changes and emits again. */
  private final class Cell {
    private long value;
    private long negated;

    @Override
    public String toString() {
      if (hangs) {
        hanging.incrementAndGet();
        release.acquireUninterruptibly();
      }
      return value + " " + negated;
    }
  }

  private final class Counted<T> implements Sink<T> {
    @Override
    public void open(TaskContext context) {}

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(T record) {
      written.incrementAndGet();
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}
  }

  private Serializer<Cell> cells() {
    return Serializers.of(
        "cell",
        (cell, out) -> {
          out.writeLong(cell.value);
          out.writeLong(cell.negated);
        },
        in -> {
          Cell cell = new Cell();
          cell.value = in.readLong();
          cell.negated = in.readLong();
          return cell;
        });
  }

  private Operator<Long, Cell> reusing() {
    Cell cell = new Cell();
    return (number, out) -> {
      cell.value = number;
      cell.negated = -number;
      out.emit(cell);
      cell.negated = 1;
      if (number % 100 == 0) {
        out.emit(ROUND, number);
      }
    };
  }

  private LoopbackAgents.Running deploy(long attempt) throws Exception {
    Job job =
        (builder, arguments) -> {
          Stream<Cell> cells =
              builder
                  .source(
                      "numbers",
                      1,
                      () -> new GeneratorSource<Long>(n -> n, Long.MAX_VALUE, 2_000),
                      Serializers.longs())
                  .withWatermarksMillis(number -> number * 10, Duration.ZERO)
                  .process("cells", 1, this::reusing, cells());
          cells.map(cell -> "cell " + cell.value, String.class).sink("texts", 1, Counted::new);
          cells.side(ROUND).sink("rounds", 1, Counted::new);
        };
    return agents.deploy(JobDefinition.of(job, JobArguments.none()), attempt, 0, Map.of()).start();
  }

  @BeforeEach
  void start() throws Exception {
    agents = new LoopbackAgents(directory, 1);
    running = deploy(1);
  }

  @AfterEach
  void stop() {
    taps.endAll();
    release.release(1_000);
    running.close();
    agents.close();
  }

  private List<TapPoint<?>> points() {
    return running.runtimes().get(0).tapPoints();
  }

  private static TapOrder order(String id, String operator) {
    return TapOrder.newBuilder().setId(id).setJobId(7).setOperator(operator).setRate(100).build();
  }

  private static void await(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, "waited in vain for " + what);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
    }
  }

  private List<TapSample> sample(String operator, int count, Predicate<TapSample> wanted) {
    taps.serve(List.of(order(operator, operator)));
    List<TapSample> found = new ArrayList<>();
    await(
        "samples of " + operator,
        () -> {
          taps.samples().forEach(tap -> found.addAll(tap.getSamplesList()));
          found.removeIf(wanted.negate());
          return found.size() >= count;
        });
    return found;
  }

  private void awaitProgress() {
    long before = written.get();
    await("the job to go on", () -> written.get() > before + 100);
  }

  @Test
  void aSourceShowsItsRecordsWithTheirTimestamps() {
    for (TapSample sample : sample("numbers", 3, TapSample::hasJson)) {
      assertEquals(Long.parseLong(sample.getJson()) * 10, sample.getTimestampMillis());
    }
  }

  @Test
  void aReusedRecordIsShownAsItWasEmittedAndASideOutputIsNamed() {
    for (TapSample sample : sample("cells", 10, TapSample::hasText)) {
      assertTrue(sample.getText().matches("0 0|(\\d+) -\\1"), sample.toString());
      assertEquals("", sample.getSideOutput());
    }
    TapSample round = sample("cells", 1, TapSample::hasJson).get(0);
    assertEquals("round", round.getSideOutput());
    assertEquals(0, Long.parseLong(round.getJson()) % 100);
  }

  @Test
  void aSinkShowsWhatItReceives() {
    assertTrue(sample("texts", 1, TapSample::hasJson).get(0).getJson().matches("\"cell \\d+\""));
  }

  @Test
  void aTapFollowsARestart() throws Exception {
    var unused = sample("texts", 1, any -> true);
    running.close();
    long stopped = System.currentTimeMillis();
    running = deploy(2);
    assertFalse(sample("texts", 1, sample -> sample.getAtMillis() > stopped).isEmpty());
  }

  @Test
  void aToStringThatHangsIsReportedAndTheJobGoesOn() {
    hangs = true;
    taps.serve(List.of(order("cells", "cells")));
    await("toString to hang", () -> hanging.get() == 1);
    awaitProgress();
    skewNanos.set(TimeUnit.SECONDS.toNanos(3));
    String trouble = sample("cells", 1, s -> s.getTrouble().contains("hangs")).get(0).getTrouble();
    assertTrue(trouble.startsWith("its toString or serializer hangs"), trouble);
    assertEquals(1, hanging.get());
  }

  @Test
  void stuckThreadsAreLimited() {
    hangs = true;
    for (int tap = 1; tap <= 16; tap++) {
      long wanted = tap;
      taps.serve(List.of(order("tap" + tap, "cells")));
      await("toString to hang", () -> hanging.get() == wanted);
    }
    taps.serve(List.of(order("one more", "cells")));
    TapSamples refused = taps.samples().get(0);
    assertTrue(refused.getRefusal().contains("restart the agent"), refused.toString());
    awaitProgress();
  }

  @Test
  void onlyTheWantedTaskIsWatchedAndOnlyWhileItIsTapped() {
    List<Boolean> watched = new ArrayList<>();
    TapPoint.Watched<Object> place = (@Nullable Consumer<Object> by) -> watched.add(by != null);
    TapPoint<Object> point =
        new TapPoint<>(points().get(0).task(), "", Optional.empty(), () -> 0, place);
    TapOrder order = order("t", point.task().node().id());
    Taps own = new Taps(job -> List.of(point), System::nanoTime);
    own.serve(List.of(order.toBuilder().setInstance(1).build(), order("u", "other")));
    assertEquals(List.of(), watched);
    own.serve(List.of(order));
    own.serve(List.of(order));
    own.endAll();
    assertEquals(List.of(true, false), watched);
  }
}
