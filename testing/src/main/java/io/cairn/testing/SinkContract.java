package io.cairn.testing;

import io.cairn.agent.Directories;
import io.cairn.agent.task.SinkTaskCode;
import io.cairn.api.Sink;
import io.cairn.api.SpoolingSink;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Tests that a {@link Sink} of your own delivers exactly once. Each record must become visible
 * once, and only after its checkpoint has completed.
 *
 * <pre>{@code
 * SinkContract.check(() -> new MySink(table), i -> "row " + i, () -> selectAllFrom(table));
 * }</pre>
 *
 * <p>The test writes records, takes checkpoints, simulates failures and changes the parallelism, in
 * a random but repeatable order. A failure may come after a checkpoint has completed and before the
 * sink is notified. The sink must then commit when it is restored, and may be asked to commit the
 * same transaction again. A {@link SpoolingSink} is tested in both of its modes: calling its
 * external system in the background, and calling it directly.
 *
 * <p>Records are compared with {@code equals}, in any order.
 */
public final class SinkContract {
  private static final int STEPS = 300;
  private static final int MOST_INSTANCES = 4;

  private SinkContract() {}

  /**
   * Tests a sink whose destination is empty.
   *
   * @param sink creates a new instance of the sink on each call; all instances write to the same
   *     destination
   * @param record returns a different record for each number
   * @param visible reads the records that a consumer of the destination can see
   * @throws AssertionError if a record is missing, duplicated, or visible too early
   */
  public static <T> void check(
      Supplier<? extends Sink<T>> sink,
      IntFunction<? extends T> record,
      Callable<? extends Iterable<T>> visible)
      throws Exception {
    check(List.of(UUID.randomUUID().toString()), sink, record, visible);
  }

  /**
   * Tests a sink as {@link #check} does, while jobs of two clusters write to the same destination.
   * Both jobs have the same job id, so the sink must tell them apart by {@link
   * io.cairn.api.TaskContext#clusterId}.
   */
  public static <T> void checkTwoClusters(
      Supplier<? extends Sink<T>> sink,
      IntFunction<? extends T> record,
      Callable<? extends Iterable<T>> visible)
      throws Exception {
    check(List.of("one", "two"), sink, record, visible);
  }

  private static <T> void check(
      List<String> clusters,
      Supplier<? extends Sink<T>> sink,
      IntFunction<? extends T> record,
      Callable<? extends Iterable<T>> visible)
      throws Exception {
    Path directory = Files.createTempDirectory("cairn-test-");
    try {
      List<Writing<T>> all = new ArrayList<>();
      for (String cluster : clusters) {
        all.add(new Writing<>(cluster, directory, sink));
      }
      Random random = new Random(1);
      for (int step = 1; step <= STEPS; step++) {
        Writing<T> writing = all.get(clusters.size() == 1 ? 0 : random.nextInt(clusters.size()));
        writing.step(random, record.apply(step));
        compare(writing.last, all, visible.call());
      }
      for (Writing<T> writing : all) {
        writing.instances.close();
      }
    } finally {
      Directories.delete(directory);
    }
  }

  private static <T> void compare(String after, List<Writing<T>> all, Iterable<T> visible) {
    Map<T, Integer> missing = new HashMap<>();
    all.forEach(w -> w.expected.forEach(record -> missing.merge(record, 1, Integer::sum)));
    visible.forEach(record -> missing.merge(record, -1, Integer::sum));
    missing.forEach(
        (record, times) -> {
          if (times != 0) {
            throw new AssertionError(
                "after %s, %s %s"
                    .formatted(
                        after,
                        record,
                        times > 0
                            ? "is missing, though its checkpoint is complete"
                            : "is visible too early, twice, or after a failure undid it"));
          }
        });
  }

  /**
   * A checkpoint.
   *
   * @param output all records written before it, which must be visible once it has completed
   */
  private record Saved<T>(long id, Path directory, List<T> output) {}

  /** Drives the sink of one job, and tracks which records must be visible. */
  private static final class Writing<T> {
    private final String cluster;
    private final Path directory;
    private final Supplier<? extends Sink<T>> sink;
    private final List<T> written = new ArrayList<>();
    private List<T> expected = List.of();
    private Optional<Saved<T>> newest = Optional.empty();
    private Optional<Saved<T>> complete = Optional.empty();
    private Instances<SinkTaskCode<T>> instances;
    private long checkpoints;
    private long attempt = 1;
    private String last = "the start";

    /**
     * The queued calls to the external system, with one queue for each instance that makes its
     * calls in the background.
     */
    private final List<DeferredSinkCalls> deferredCalls = new ArrayList<>();

    private final Random calls = new Random(2);

    Writing(String cluster, Path directory, Supplier<? extends Sink<T>> sink) throws Exception {
      this.cluster = cluster;
      this.directory = directory;
      this.sink = sink;
      this.instances = Instances.fresh(start(1));
    }

    private Instances.Start<SinkTaskCode<T>> start(int parallelism) throws Exception {
      long restored = complete.map(Saved::id).orElse(0L);
      Path state = Files.createTempDirectory(directory, "state-");
      boolean spools = calls.nextBoolean();
      deferredCalls.clear();
      Instances.Start<SinkTaskCode<T>> any =
          new Instances.Start<>(
              state,
              context ->
                  new SinkTaskCode<>(
                      sink,
                      context,
                      context.store().operatorState(),
                      restored,
                      committed -> {},
                      spools
                          ? Optional.of(beside(state.resolve("spool-" + context.instance())))
                          : Optional.empty()),
              parallelism,
              attempt);
      return any.ofCluster(cluster);
    }

    private SinkTaskCode.Spooling beside(Path spool) {
      DeferredSinkCalls late = new DeferredSinkCalls(calls);
      deferredCalls.add(late);
      return new SinkTaskCode.Spooling(spool, late);
    }

    private void makeDeferredCalls() throws Exception {
      for (DeferredSinkCalls late : deferredCalls) {
        late.makeAll();
      }
    }

    void step(Random random, T record) throws Exception {
      int what = random.nextInt(10);
      if (what < 6) {
        last = "write";
        instances.codes().get(random.nextInt(instances.count())).record(record);
        written.add(record);
      } else if (what < 8) {
        prepare();
      } else if (what < 9) {
        complete(random.nextBoolean());
      } else {
        fail(1 + random.nextInt(MOST_INSTANCES));
      }
    }

    private void prepare() throws Exception {
      last = "prepare";
      checkpoints++;
      Path saved = directory.resolve(cluster + "-" + checkpoints);
      instances.save(checkpoints, saved);
      newest = Optional.of(new Saved<>(checkpoints, saved, List.copyOf(written)));
    }

    /**
     * Completes the newest checkpoint.
     *
     * @param notified whether the sink is notified before the next step
     */
    private void complete(boolean notified) throws Exception {
      makeDeferredCalls();
      complete = newest;
      if (notified && newest.isPresent()) {
        last = "commit";
        for (SinkTaskCode<T> code : instances.codes()) {
          code.completed(newest.get().id());
        }
        makeDeferredCalls();
        expected = newest.get().output();
      }
    }

    private void fail(int parallelism) throws Exception {
      last = "restore after a failure";
      instances.close();
      attempt++;
      instances =
          complete.isEmpty()
              ? Instances.fresh(start(parallelism))
              : Instances.restored(start(parallelism), complete.get().directory());
      makeDeferredCalls();
      expected = complete.map(Saved::output).orElse(List.of());
      written.clear();
      written.addAll(expected);
      newest = complete;
    }
  }
}
