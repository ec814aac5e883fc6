package io.cairn.testing;

import io.cairn.agent.Directories;
import io.cairn.agent.task.SourceCode;
import io.cairn.agent.task.SourceReport;
import io.cairn.api.Internal;
import io.cairn.api.Poll;
import io.cairn.api.Source;
import io.cairn.api.SplitSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tests that a {@link Source} of your own resumes exactly at the position in a checkpoint.
 *
 * <pre>{@code
 * SourceContract.check(() -> new MySource(address), 10_000);
 * }</pre>
 *
 * <p>The test reads the source once without failures. It then reads it many times with failures at
 * random moments. After each failure, a new instance restores the last checkpoint. A {@link
 * SplitSource} whose input is bounded is also restored at other parallelisms.
 *
 * <p>Records are compared with {@code equals}.
 */
public final class SourceContract {
  private static final int RUNS = 20;
  private static final int MOST_INSTANCES = 4;
  private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final SourceReport IGNORED =
      new SourceReport() {
        @Override
        public void endOfInput() {}

        @Override
        public void barrierTaken(long checkpointId) {}
      };

  private SourceContract() {}

  /** One pass over the input. A failure discards the records emitted since the last checkpoint. */
  private static final class Reading<T> {
    private final Path directory;
    private final Instances.Maker<SourceCode<T>> maker;
    private final Emitted<T> emitted = new Emitted<>();
    private final int most;
    private Instances<SourceCode<T>> instances;
    private boolean[] ended;
    private long attempt = 1;
    private int polls;

    Reading(Path directory, Supplier<? extends Source<T>> source, int most) throws Exception {
      this.directory = directory;
      this.most = most;
      this.maker =
          context ->
              new SourceCode<>(source, context, context.store().operatorState(), emitted, IGNORED);
      this.instances = Instances.fresh(start(1));
      this.ended = new boolean[1];
    }

    private Instances.Start<SourceCode<T>> start(int parallelism) throws Exception {
      Path state = Files.createTempDirectory(directory, "state-");
      return new Instances.Start<>(state, maker, parallelism, attempt);
    }

    List<Object> records(Function<? super T, ?> compared) {
      return emitted.records().stream().<Object>map(compared).toList();
    }

    boolean isOver() {
      boolean over = true;
      for (boolean one : ended) {
        over &= one;
      }
      return over || emitted.size() >= most;
    }

    /** Polls an instance unless it has ended, and pauses briefly if it is idle. */
    void poll(int turn) throws Exception {
      int instance = turn % ended.length;
      if (!ended[instance]) {
        polls++;
        Poll poll = instances.codes().get(instance).poll();
        ended[instance] = poll.state() == Poll.State.END;
        if (poll.state() == Poll.State.IDLE) {
          LockSupport.parkNanos(Math.min(poll.pauseNanos(), LONGEST_PAUSE_NANOS));
        }
      }
    }

    void toTheEnd() throws Exception {
      long lastRecordNanos = System.nanoTime();
      int before = emitted.size();
      for (int turn = 0; !isOver(); turn++) {
        poll(turn);
        if (emitted.size() > before) {
          lastRecordNanos = System.nanoTime();
          before = emitted.size();
        } else if (System.nanoTime() - lastRecordNanos > PATIENCE_NANOS) {
          throw new AssertionError(
              "the source has neither emitted a record nor ended for 30 s; records so far: "
                  + before);
        }
      }
    }

    /**
     * Reads the input to its end, with failures at random moments.
     *
     * @param most the greatest parallelism after a failure
     * @param usual the number of polls that a pass without failures takes
     */
    void failNowAndThen(Random random, int most, int usual) throws Exception {
      for (int failures = random.nextInt(6); failures >= 0 && !isOver(); failures--) {
        for (int turns = random.nextInt(usual / 3 + 2); turns > 0 && !isOver(); turns--) {
          poll(random.nextInt(ended.length));
        }
        fail(random, 1 + random.nextInt(most));
      }
      toTheEnd();
      instances.close();
    }

    /** Takes a checkpoint, polls a few more times, and then restores that checkpoint. */
    void fail(Random random, int parallelism) throws Exception {
      Path saved = Files.createTempDirectory(directory, "checkpoint-").resolve("all");
      instances.save(attempt, saved);
      int valid = emitted.size();
      for (int lost = random.nextInt(5); lost > 0; lost--) {
        poll(random.nextInt(ended.length));
      }
      emitted.forgetAfter(valid);
      instances.close();
      attempt++;
      instances = Instances.restored(start(parallelism), saved);
      ended = new boolean[parallelism];
    }
  }

  /**
   * Tests a source.
   *
   * @param source creates a new instance of the source on each call; all instances read the same
   *     input
   * @param records how many records to read, unless the input ends earlier
   * @throws AssertionError if failures change the records that the source emits
   */
  public static <T> void check(Supplier<? extends Source<T>> source, int records) throws Exception {
    check(source, records, record -> record);
  }

  /** Tests a source, but applies {@code compared} to each record and compares only the results. */
  @Internal
  public static <T> void check(
      Supplier<? extends Source<T>> source, int records, Function<? super T, ?> compared)
      throws Exception {
    Path directory = Files.createTempDirectory("cairn-test-");
    try {
      Reading<T> baseline = new Reading<>(directory, source, records);
      baseline.toTheEnd();
      baseline.instances.close();
      List<Object> expected = baseline.records(compared);
      boolean ends = baseline.emitted.size() < records;
      boolean divides = source.get() instanceof SplitSource<?>;
      for (long seed = 1; seed <= RUNS; seed++) {
        Random random = new Random(seed);
        Reading<T> alone = new Reading<>(directory, source, records);
        alone.failNowAndThen(random, 1, baseline.polls);
        compare(expected, alone.records(compared), seed);
        if (ends && divides) {
          Reading<T> several = new Reading<>(directory, source, records);
          several.failNowAndThen(random, MOST_INSTANCES, baseline.polls);
          compareInAnyOrder(expected, several.records(compared), seed);
        }
      }
    } finally {
      Directories.delete(directory);
    }
  }

  private static <T> void compare(List<T> expected, List<T> actual, long seed) {
    int both = Math.min(expected.size(), actual.size());
    for (int i = 0; i < both; i++) {
      if (!expected.get(i).equals(actual.get(i))) {
        throw new AssertionError(
            "after a failure, record %,d is %s; without a failure it is %s (seed %d)"
                .formatted(i + 1, actual.get(i), expected.get(i), seed));
      }
    }
  }

  private static <T> void compareInAnyOrder(List<T> expected, List<T> actual, long seed) {
    Map<T, Integer> missing = new HashMap<>();
    expected.forEach(record -> missing.merge(record, 1, Integer::sum));
    actual.forEach(record -> missing.merge(record, -1, Integer::sum));
    missing.forEach(
        (record, times) -> {
          if (times != 0) {
            throw new AssertionError(
                ("after restores with a different parallelism, the record %s appears %d"
                        + " times too %s (seed %d)")
                    .formatted(record, Math.abs(times), times > 0 ? "seldom" : "often", seed));
          }
        });
  }
}
