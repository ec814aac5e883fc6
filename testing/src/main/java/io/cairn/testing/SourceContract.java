package io.cairn.testing;

import io.cairn.agent.snapshot.Directories;
import io.cairn.agent.task.SourceCode;
import io.cairn.agent.task.SourceReport;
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
import java.util.function.Supplier;

/**
 * Checks what a {@link Source} promises, for whoever writes one: that it goes back to each position
 * exactly. It is read once without a failure, then many times with failures at random moments,
 * after each of which a new instance goes on from the last checkpoint. A {@link SplitSource} also
 * changes its parallelism, if its input ends.
 *
 * <pre>{@code
 * SourceContract.check(() -> new MySource(address), 10_000);
 * }</pre>
 *
 * <p>Its records are compared by {@code equals}.
 */
public final class SourceContract {
  private static final int RUNS = 20;
  private static final int MOST_INSTANCES = 4;
  private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final SourceReport NOBODY =
      new SourceReport() {
        @Override
        public void endOfInput() {}

        @Override
        public void barrierTaken(long checkpointId) {}
      };

  private SourceContract() {}

  /** What one instance reads; a failure forgets what came after the checkpoint. */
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
              new SourceCode<>(source, context, context.store().operatorState(), emitted, NOBODY);
      this.instances = Instances.fresh(start(1));
      this.ended = new boolean[1];
    }

    private Instances.Start<SourceCode<T>> start(int parallelism) throws Exception {
      Path state = Files.createTempDirectory(directory, "state-");
      return new Instances.Start<>(state, maker, parallelism, attempt);
    }

    boolean isOver() {
      boolean over = true;
      for (boolean one : ended) {
        over &= one;
      }
      return over || emitted.size() >= most;
    }

    /** Polls an instance that has not ended, and waits as it says. */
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
      long heard = System.nanoTime();
      int before = emitted.size();
      for (int turn = 0; !isOver(); turn++) {
        poll(turn);
        if (emitted.size() > before) {
          heard = System.nanoTime();
          before = emitted.size();
        } else if (System.nanoTime() - heard > PATIENCE_NANOS) {
          throw new AssertionError("no record for 30 s, and no end, after " + before);
        }
      }
    }

    /**
     * Reads to the end.
     *
     * @param most how many instances there may be after a failure
     * @param usual how many polls that takes without one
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

    /** Takes a checkpoint, reads on, and loses that by a failure. */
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
   * Checks a source.
   *
   * @param source a new instance each time, of the same input
   * @param records so many are read, or all if the input ends before
   * @throws AssertionError if it does not keep its promise
   */
  public static <T> void check(Supplier<? extends Source<T>> source, int records) throws Exception {
    Path directory = Files.createTempDirectory("cairn-test-");
    try {
      Reading<T> sound = new Reading<>(directory, source, records);
      sound.toTheEnd();
      sound.instances.close();
      boolean ends = sound.emitted.size() < records;
      boolean divides = source.get() instanceof SplitSource<?>;
      for (long seed = 1; seed <= RUNS; seed++) {
        Random random = new Random(seed);
        Reading<T> alone = new Reading<>(directory, source, records);
        alone.failNowAndThen(random, 1, sound.polls);
        compare(sound.emitted.records(), alone.emitted.records(), seed);
        if (ends && divides) {
          Reading<T> several = new Reading<>(directory, source, records);
          several.failNowAndThen(random, MOST_INSTANCES, sound.polls);
          compareInAnyOrder(sound.emitted.records(), several.emitted.records(), seed);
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
            "after a failure record %,d is %s; without one it is %s (seed %d)"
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
                "after failures at another parallelism %s is there %d times too %s (seed %d)"
                    .formatted(record, Math.abs(times), times > 0 ? "seldom" : "often", seed));
          }
        });
  }
}
