package io.cairn.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.AsyncCalls;
import io.cairn.api.EdgeDescription;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.api.KeyBy;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.KeyedOutput;
import io.cairn.api.Output;
import io.cairn.api.Partitioning;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.Stream;
import io.cairn.api.TaskContext;
import io.cairn.api.generator.GeneratorSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The records of a key reach a sink that upserts in their order, at any parallelism. */
class KeyOrderTest {
  private static final int KEYS = 7;
  private static final int RECORDS = 400;

  /** A table with a row for each key, which notes when an older number replaces a newer one. */
  private static final class Table implements Supplier<Sink<Long>>, KeyedOutput<Long> {
    private final Map<Long, Long> rows = new HashMap<>();
    private int written;
    private boolean wentBack;

    @Override
    public Optional<KeyBy<Long, ?>> outputKey() {
      return Optional.of(new KeyBy<Long, Long>(number -> number % KEYS, Serializers.longs()));
    }

    @Override
    public Sink<Long> get() {
      return new Sink<>() {
        @Override
        public void open(TaskContext context) {}

        @Override
        public void restore(List<byte[]> prepared) {}

        @Override
        public void write(Long number) {
          Long before = rows.put(number % KEYS, number);
          wentBack |= before != null && before > number;
          written++;
        }

        @Override
        public Optional<byte[]> prepare(long checkpointId) {
          return Optional.empty();
        }

        @Override
        public void commit(byte[] transaction) {}
      };
    }
  }

  private static final class Same implements KeyedOperator<Long, Long, Long> {
    @Override
    public void open(KeyedContext context) {}

    @Override
    public void process(Long key, Long number, Output<Long> out) throws Exception {
      out.emit(number);
    }
  }

  private static Stream<Long> numbers(JobBuilder job) {
    return job.source(
        "numbers", 1, () -> new GeneratorSource<>(n -> n, RECORDS, 0), Serializers.longs());
  }

  private static Stream<Long> copy(Stream<Long> input, String id, int parallelism) {
    return input.process(
        id, parallelism, () -> (number, out) -> out.emit(number), Serializers.longs());
  }

  private static void run(Job job, Random random) throws Exception {
    try (SteppedJob stepped = SteppedJob.start(JobDefinition.of(job, JobArguments.none()))) {
      for (int round = 0; round < 20; round++) {
        stepped.work(random);
      }
      stepped.settle();
    }
  }

  @Test
  void noRowGoesBackWhateverTheParallelisms() throws Exception {
    for (long seed = 0; seed < 12; seed++) {
      Random random = new Random(seed);
      int[] widths = random.ints(4, 1, 5).toArray();
      Table table = new Table();
      run(
          (job, arguments) -> {
            Stream<Long> keyed =
                numbers(job)
                    .keyBy(number -> number % KEYS, Serializers.longs())
                    .process("keyed", widths[0], Same::new, Serializers.longs());
            copy(copy(keyed, "a", widths[1]), "b", widths[2]).sink("table", widths[3], table);
          },
          random);

      assertEquals(RECORDS, table.written, "seed " + seed);
      assertFalse(table.wentBack, "seed " + seed);
    }
  }

  /** A table that gets the records of a checkpoint when that has completed. */
  private static final class Committed implements Supplier<Sink<Long>>, KeyedOutput<Long> {
    private final List<Long> staged = new ArrayList<>();
    private final List<Long> written = new ArrayList<>();
    private final boolean upserts;

    Committed(boolean upserts) {
      this.upserts = upserts;
    }

    @Override
    public Optional<KeyBy<Long, ?>> outputKey() {
      return upserts ? new Table().outputKey() : Optional.empty();
    }

    @Override
    public Sink<Long> get() {
      List<Long> open = new ArrayList<>();
      return new Sink<>() {
        @Override
        public void open(TaskContext context) {}

        @Override
        public void restore(List<byte[]> prepared) {}

        @Override
        public void write(Long number) {
          open.add(number);
        }

        @Override
        public Optional<byte[]> prepare(long checkpointId) {
          staged.addAll(open);
          open.clear();
          return Optional.empty();
        }

        @Override
        public void commit(byte[] transaction) {}
      };
    }

    void complete() {
      written.addAll(staged);
      staged.clear();
    }

    void assertWholeAndInOrder(String what) {
      for (long key = 0; key < KEYS; key++) {
        long own = key;
        assertEquals(
            LongStream.range(0, RECORDS).filter(number -> number % KEYS == own).boxed().toList(),
            written.stream().filter(number -> number % KEYS == own).toList(),
            what);
      }
    }
  }

  /** The widths decide which edges are forward, pointwise or partitioned by the sink's key. */
  private static JobDefinition path(Committed table, int... widths) {
    return JobDefinition.of(
        (job, arguments) -> {
          Stream<Long> keyed =
              numbers(job)
                  .keyBy(number -> number % KEYS, Serializers.longs())
                  .process("keyed", widths[0], Same::new, Serializers.longs());
          Stream<Long> called =
              copy(keyed.separateThread(), "a", widths[1])
                  .processAsync(
                      "b",
                      widths[2],
                      () ->
                          AsyncCalls.<Long, Long>one(CompletableFuture::completedFuture).inOrder(),
                      Serializers.longs());
          called.separateThread().sink("table", widths[3], table);
        },
        JobArguments.none());
  }

  /** Takes a checkpoint, unaligned wherever that is allowed, while records queue up everywhere. */
  private static void checkpointUnaligned(SteppedJob stepped, Random random) throws Exception {
    for (int round = 0; round < 12; round++) {
      stepped.work(random);
    }
    stepped.checkpoint(
        new Random(random.nextLong()) {
          @Override
          public boolean nextBoolean() {
            return true;
          }
        });
  }

  @Test
  void noRowGoesBackWhenAnUnalignedCheckpointContinuesAtAnotherParallelism() throws Exception {
    for (long seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      Committed table = new Committed(true);
      try (SteppedJob stepped = SteppedJob.start(path(table, random.ints(4, 1, 4).toArray()))) {
        checkpointUnaligned(stepped, random);
        table.complete();
        stepped.restart(path(table, random.ints(4, 1, 4).toArray()));
        for (int round = 0; round < 20; round++) {
          stepped.work(random);
        }
        stepped.end();
        table.complete();
      }
      table.assertWholeAndInOrder("seed " + seed);
    }
  }

  @Test
  void inFlightRecordsThatIgnoreTheOrderAreNotSpreadOverOtherTasks() throws Exception {
    try (SteppedJob stepped = SteppedJob.start(path(new Committed(false), 1, 1, 1, 1))) {
      checkpointUnaligned(stepped, new Random(1));
      Committed table = new Committed(true);

      String refusal =
          assertThrows(Exception.class, () -> stepped.restart(path(table, 2, 2, 2, 2)))
              .getCause()
              .toString();

      assertTrue(refusal.contains("continue at the former parallelism"), refusal);
    }
  }

  @Test
  void onlyOperatorsBetweenWhichTheOrderCountsStayAligned() {
    Job job =
        (define, arguments) -> {
          Stream<Long> keyed =
              copy(copy(copy(numbers(define), "decode", 1), "parse", 3), "check", 3)
                  .keyBy(number -> number, Serializers.longs())
                  .process("keyed", 2, Same::new, Serializers.longs());
          copy(keyed, "a", 3).sink("table", 1, new Table());
          copy(keyed, "b", 2).sink("other", 3, () -> new Table().get());
        };
    JobPlan plan = JobDefinition.of(job, JobArguments.none()).plan();

    assertEquals(
        List.of("check", "a", "table"),
        plan.nodes().stream()
            .map(JobPlan.Node::id)
            .filter(id -> plan.needsAlignedInput(plan.indexOf(id)))
            .toList());
  }

  @Test
  void aJobThatSaysRebalanceHasChosenSpeedOverOrder() throws Exception {
    Table table = new Table();

    run(
        (job, arguments) -> copy(numbers(job).rebalance(), "a", 3).sink("table", 2, table),
        new Random(1));

    assertEquals(RECORDS, table.written);
    assertTrue(table.wentBack);
  }

  @Test
  void onlyTheEdgesBehindTheLastKeyByChange() {
    Job job =
        (define, arguments) -> {
          Stream<Long> keyed =
              copy(numbers(define), "parse", 3)
                  .keyBy(number -> number, Serializers.longs())
                  .process("keyed", 2, Same::new, Serializers.longs());
          copy(copy(keyed, "a", 3), "b", 3).sink("table", 1, new Table());
          keyed.sink("other", 3, () -> new Table().get());
        };

    assertEquals(
        List.of(
            Partitioning.REBALANCE,
            Partitioning.HASH,
            Partitioning.POINTWISE,
            Partitioning.FORWARD,
            Partitioning.HASH,
            Partitioning.REBALANCE),
        JobDefinition.of(job, JobArguments.none()).graph().edges().stream()
            .map(EdgeDescription::partitioning)
            .toList());
  }
}
