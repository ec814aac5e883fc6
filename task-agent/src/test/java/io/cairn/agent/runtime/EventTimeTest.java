package io.cairn.agent.runtime;

import static io.cairn.api.Aggregates.count;
import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.records;
import static io.cairn.api.Serializers.string;
import static io.cairn.api.Windows.tumbling;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Keys;
import io.cairn.api.ListState;
import io.cairn.api.Output;
import io.cairn.api.Window;
import io.cairn.api.generator.GeneratorSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real tasks, restored from a cut in the middle of their input. */
@Tag("slow")
class EventTimeTest {
  private static final long CLICKS = 60_000;
  private static final int PER_SECOND = 15_000;
  private static final int KEYS = 20;
  private static final long LATENESS = 40;
  private static final long SIZE = 500;

  @TempDir Path directory;

  /** The counts that were emitted for each window, once the input has ended. */
  private final Map<String, List<Long>> results = new ConcurrentHashMap<>();

  /** Of all attempts, also what a restore has undone. */
  private final Map<String, Long> seen = new ConcurrentHashMap<>();

  record Views(long key, Window window, long count) {
    String name() {
      return key + "@" + window.start().toEpochMilli();
    }
  }

  /** One a millisecond, but for the order. */
  private static long timeOf(long click) {
    return click - click * 7 % LATENESS;
  }

  /** Keeps the counts that it reads, and publishes them at the end of the input. */
  private final class Tally implements KeyedOperator<String, Views, Long> {
    private ListState<Long> counts;

    @Override
    public void open(KeyedContext context) {
      counts = context.list("counts", longs());
    }

    @Override
    public void process(String name, Views views, Output<Long> out) {
      counts.add(views.count());
      seen.put(name, views.count());
    }

    @Override
    public void endOfInput(Keys<String> keys, Output<Long> out) throws Exception {
      keys.forEach("counts", name -> results.put(name, counts.get()));
    }
  }

  private JobDefinition job(int sources, int counters) {
    return JobDefinition.of(
        (builder, arguments) ->
            builder
                .source(
                    "clicks",
                    sources,
                    () -> new GeneratorSource<Long>(n -> n, CLICKS, PER_SECOND),
                    longs())
                .withWatermarksMillis(EventTimeTest::timeOf, Duration.ofMillis(LATENESS))
                .keyBy(click -> click % KEYS, longs())
                .window(tumbling(Duration.ofMillis(SIZE)))
                .aggregate("views", counters, count(), Views::new, records(Views.class))
                .keyBy(Views::name, string())
                .process("tally", 1, Tally::new, longs()),
        JobArguments.none());
  }

  private static Map<String, List<Long>> expected() {
    Map<String, Long> counts = new TreeMap<>();
    for (long click = 0; click < CLICKS; click++) {
      long start = Math.floorDiv(timeOf(click), SIZE) * SIZE;
      counts.merge(click % KEYS + "@" + start, 1L, Long::sum);
    }
    Map<String, List<Long>> expected = new TreeMap<>();
    counts.forEach((name, count) -> expected.put(name, List.of(count)));
    return expected;
  }

  /** The first attempt ends at an unaligned checkpoint, once windows have closed. */
  private Map<Integer, TaskSnapshot> cut(LoopbackAgents agents, JobDefinition job)
      throws Exception {
    try (LoopbackAgents.Running first = agents.deploy(job, 1, 0, Map.of()).start()) {
      long until = System.nanoTime() + Recorder.PATIENCE.toNanos();
      while (seen.size() < 5 * KEYS) {
        assertTrue(System.nanoTime() - until < 0, "only " + seen.size() + " windows have closed");
        Thread.onSpinWait();
      }
      assertTrue(results.isEmpty());
      List<TaskLoad> loads =
          first.runtimes().stream().flatMap(runtime -> runtime.loads().stream()).toList();
      for (TaskLoad load : loads) {
        TaskLoad.TaskWatermark time = load.time();
        boolean source = load.task().startsWith("clicks/");
        assertTrue(time != null && time.reached().isTime(), load.toString());
        assertEquals(source, time.heldBy() < 0, load.toString());
      }
      return first.haltUnaligned(1);
    }
  }

  private void end(LoopbackAgents.Running second, int sources) throws Exception {
    second.awaitEnd(sources);
    assertEquals(second.job().graph().tasks(), second.checkpoint(2, true).size());
    assertEquals(expected(), new TreeMap<>(results));
  }

  @Test
  void afterARestoreEachWindowIsExactAndSaidOnce() throws Exception {
    JobDefinition job = job(2, 2);
    try (LoopbackAgents agents = new LoopbackAgents(directory, 2)) {
      Map<Integer, TaskSnapshot> taken = cut(agents, job);
      try (LoopbackAgents.Running second = agents.deploy(job, 2, 1, taken).start()) {
        end(second, 2);
      }
    }
  }

  @Test
  void soItIsAtAnotherParallelism() throws Exception {
    JobDefinition before = job(2, 3);
    JobDefinition job = job(3, 2);
    try (LoopbackAgents agents = new LoopbackAgents(directory, 1)) {
      Map<Integer, TaskSnapshot> taken = cut(agents, before);
      try (LoopbackAgents.Running second = agents.rescale(job, 2, before, taken).start()) {
        end(second, 3);
      }
    }
  }
}
