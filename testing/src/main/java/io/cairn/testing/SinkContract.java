package io.cairn.testing;

import io.cairn.agent.snapshot.Directories;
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
 * Checks what a {@link Sink} promises, for whoever writes one: that each record becomes visible
 * once, when its checkpoint is complete and not before. Records, checkpoints, failures and changes
 * of the parallelism come at random; a failure may come between a checkpoint's completion and the
 * sink's hearing of it, so that it commits when it is restored, and perhaps again. A {@link
 * SpoolingSink} is asked now to spool and now not to.
 *
 * <pre>{@code
 * SinkContract.check(() -> new MySink(table), i -> "row " + i, () -> selectAllFrom(table));
 * }</pre>
 *
 * <p>Records are compared by {@code equals}, their order is open.
 */
public final class SinkContract {
  private static final int STEPS = 300;
  private static final int MOST_INSTANCES = 4;

  private SinkContract() {}

  /**
   * Checks a sink that nobody has used before.
   *
   * @param sink a new instance each time, all of the same place
   * @param record a different one for each number
   * @param visible reads what others can see there
   * @throws AssertionError if it does not keep its promise
   */
  public static <T> void check(
      Supplier<? extends Sink<T>> sink,
      IntFunction<? extends T> record,
      Callable<? extends Iterable<T>> visible)
      throws Exception {
    check(List.of(UUID.randomUUID().toString()), sink, record, visible);
  }

  /**
   * Checks that also jobs of two clusters keep it in one place, though they have the same number:
   * see {@link io.cairn.api.TaskContext#clusterId}.
   *
   * @param sink as for {@link #check}, and so are the others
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
   * A checkpoint, and what must be visible once it is complete.
   *
   * @param output all records up to it
   */
  private record Saved<T>(long id, Path directory, List<T> output) {}

  /** The sink, and what it must have made visible. */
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

    /** What sinks that spool have to do outside. */
    private final List<DeferredSinkCalls> errands = new ArrayList<>();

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
      errands.clear();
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

    private SinkTaskCode.Beside beside(Path spool) {
      DeferredSinkCalls late = new DeferredSinkCalls(calls);
      errands.add(late);
      return new SinkTaskCode.Beside(spool, late);
    }

    private void makeErrands() throws Exception {
      for (DeferredSinkCalls late : errands) {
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
     * The newest checkpoint is complete.
     *
     * @param told whether the sink hears of it before something else happens
     */
    private void complete(boolean told) throws Exception {
      makeErrands();
      complete = newest;
      if (told && newest.isPresent()) {
        last = "commit";
        for (SinkTaskCode<T> code : instances.codes()) {
          code.completed(newest.get().id());
        }
        makeErrands();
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
      makeErrands();
      expected = complete.map(Saved::output).orElse(List.of());
      written.clear();
      written.addAll(expected);
      newest = complete;
    }
  }
}
