package io.cairn.benchmarks.runtime;

import com.google.errorprone.annotations.FormatMethod;
import io.cairn.agent.Directories;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.benchmarks.runtime.TakeoverCluster.Victim;
import io.cairn.benchmarks.takeover.Commit;
import io.cairn.benchmarks.takeover.CommittedOutput;
import io.cairn.benchmarks.takeover.StoreBandwidth;
import io.cairn.benchmarks.takeover.Workload;
import io.cairn.process.launch.Signal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/**
 * One run of a {@link Workload}, from filling its state to its last fault. The run owns the store
 * and the output, and takes all its measurements from these two. Cairn and Flink are therefore
 * measured by the same code.
 *
 * <p>The store's bandwidth limit applies from before each fault until its measurement ends. To save
 * time, the limit is lifted while the state is filled and while a replaced worker downloads the
 * state that it keeps as a standby. This class is not thread-safe.
 */
final class TakeoverRun implements Closeable {
  /** The time that any wait may take, besides the time for transferring state. */
  private static final Duration BASE_BOUND = Duration.ofMinutes(4);

  /** A wait may last as long as it takes to transfer the whole state this many times. */
  private static final int BOUND_TRANSFERS = 6;

  /**
   * The number of checkpoints after a drain or rescale that still count towards its pause and its
   * uploads. If the new tasks uploaded all their restored state, the first of these checkpoints
   * would include that upload.
   */
  private static final int CHECKPOINTS_AFTER_MOVE = 3;

  /** The longest wait, in checkpoints, for the compactions that filling the state has caused. */
  private static final int MOST_BUSY_CHECKPOINTS = 60;

  private static final double MEGABYTE = 1e6;

  private final TakeoverOptions options;
  private final Workload workload;
  private final Path directory;
  private final StoreBandwidth bandwidth;
  private final CommittedOutput output;
  private int tasks;

  /** A request that moves tasks. */
  interface Move {
    /** Sends the request, and returns its description. */
    String request() throws IOException, InterruptedException;
  }

  /**
   * The result of a move, which is a drain or a rescale.
   *
   * @param pauseMillis the longest gap between two commits, less the checkpoint interval
   * @param uploadedMegabytes what was uploaded from the request until some checkpoints after it
   */
  record Moved(double pauseMillis, double uploadedMegabytes) {}

  /** Prepares the directory for a job with this many keyed tasks. */
  TakeoverRun(TakeoverOptions options, Workload workload, int tasks) throws IOException {
    this.options = options;
    this.workload = workload;
    this.tasks = tasks;
    this.directory = Files.createTempDirectory("cairn-bench-").toAbsolutePath();
    Files.createDirectory(store());
    this.bandwidth = StoreBandwidth.open(bandwidthFile());
    this.output = CommittedOutput.watch(committed(), workload);
  }

  Workload workload() {
    return workload;
  }

  /** Returns the present number of keyed tasks. */
  int tasks() {
    return tasks;
  }

  Path directory() {
    return directory;
  }

  Path store() {
    return directory.resolve("store");
  }

  Path bandwidthFile() {
    return directory.resolve("bandwidth");
  }

  /** Returns the directory of the sinks. It is not in the store, so it has no limit. */
  Path sink() {
    return directory.resolve("output");
  }

  /** Returns the directory in which committed files appear. */
  Path committed() {
    return sink().resolve(TransactionalFileSink.COMMITTED);
  }

  /** Returns the time after which a wait fails. */
  Duration bound() {
    return BASE_BOUND.plusSeconds(BOUND_TRANSFERS * workload.stateBytes() / limit());
  }

  private long limit() {
    return options.storeMegabytes * 1_000_000L;
  }

  /** Waits until the state is full, and until the uploads that the filling has caused are done. */
  void awaitFilled() throws IOException, InterruptedException {
    long begun = System.currentTimeMillis();
    awaitCommit();
    for (int round = 0; round < MOST_BUSY_CHECKPOINTS; round++) {
      long before = bandwidth.uploadedBytes();
      awaitCommit();
      if (bandwidth.uploadedBytes() - before < limit() / 2) {
        break;
      }
    }
    say("filled %,.0f MB in %.0f s", workload.stateBytes() / MEGABYTE, secondsSince(begun));
  }

  /** Waits until every task has made a new commit, and has no backlog. */
  private void awaitCommit() throws IOException, InterruptedException {
    long now = System.currentTimeMillis();
    var unused =
        output.awaitEach(
            tasks,
            "output that is up to date",
            commit ->
                commit.seenMillis() > now
                    && output.lagMillis(commit) < TakeoverCluster.INTERVAL_MILLIS,
            bound());
  }

  /** Waits until the cluster has recovered, and then returns right after a commit. */
  void settle(TakeoverCluster cluster) throws IOException, InterruptedException {
    bandwidth.limit(0);
    cluster.awaitReady();
    awaitCommit();
    bandwidth.limit(limit());
    cluster.awaitReady();
    awaitCommit();
  }

  /**
   * Sends a signal to a worker at a random moment of the checkpoint interval, and replaces the
   * worker afterwards. Returns the milliseconds from the signal until every keyed task has
   * committed output that it processed after its restart.
   */
  double lose(TakeoverCluster cluster, Signal signal) throws IOException, InterruptedException {
    settle(cluster);
    Victim victim = cluster.victim();
    sleepPartOfInterval();
    long downloaded = bandwidth.downloadedBytes();
    long begun = System.currentTimeMillis();
    if (signal == Signal.KILL) {
      victim.process().kill();
    } else {
      victim.process().signal(signal);
    }
    Commit last = awaitRestarted(begun);
    say(
        "SIG%s of %s: committed after %.2f s (processed after %.2f s, %,.0f MB downloaded)",
        signal,
        victim,
        (last.seenMillis() - begun) / 1e3,
        (last.first().processedMillis() - begun) / 1e3,
        (bandwidth.downloadedBytes() - downloaded) / MEGABYTE);
    cluster.explain(begun, last.seenMillis());
    bandwidth.limit(0);
    cluster.replace(victim);
    return (double) (last.seenMillis() - begun);
  }

  /**
   * Requests a move at a random moment of the checkpoint interval, and measures it.
   *
   * @param tasksAfter the number of keyed tasks after the move
   */
  Moved move(TakeoverCluster cluster, int tasksAfter, Move move)
      throws IOException, InterruptedException {
    settle(cluster);
    sleepPartOfInterval();
    int tasksBefore = tasks;
    long uploaded = bandwidth.uploadedBytes();
    long downloaded = bandwidth.downloadedBytes();
    long begun = System.currentTimeMillis();
    String what = move.request();
    tasks = tasksAfter;
    long moved = awaitRestarted(begun).seenMillis();
    for (int checkpoint = 0; checkpoint < CHECKPOINTS_AFTER_MOVE; checkpoint++) {
      awaitCommit();
    }
    Commit.Gap gap = Commit.longestGap(output.commits(), begun, tasksBefore);
    Moved result =
        new Moved(
            (double) (gap.millis() - TakeoverCluster.INTERVAL_MILLIS),
            (bandwidth.uploadedBytes() - uploaded) / MEGABYTE);
    say(
        "%s: longest gap %.2f s beyond the interval"
            + " (moved after %.1f s, %,.0f MB uploaded, %,.0f MB downloaded)",
        what,
        result.pauseMillis() / 1e3,
        (moved - begun) / 1e3,
        result.uploadedMegabytes(),
        (bandwidth.downloadedBytes() - downloaded) / MEGABYTE);
    cluster.explain(gap.fromMillis(), gap.toMillis());
    bandwidth.limit(0);
    return result;
  }

  private Commit awaitRestarted(long sinceMillis) throws IOException, InterruptedException {
    return output.awaitEach(
        tasks, "output of restarted tasks", commit -> commit.openedAfter(sinceMillis), bound());
  }

  private static void sleepPartOfInterval() throws InterruptedException {
    Thread.sleep(ThreadLocalRandom.current().nextLong(TakeoverCluster.INTERVAL_MILLIS));
  }

  /**
   * Waits for a period, and returns the mean number of commits per task and second in that period.
   */
  double commitsPerSecond(Duration period) throws InterruptedException {
    int before = output.commits().size();
    long begun = System.currentTimeMillis();
    Thread.sleep(period.toMillis());
    return (output.commits().size() - before) / secondsSince(begun) / tasks;
  }

  /** Checks all output so far, including the records that fell due during the last fault. */
  void requireExact() throws IOException, InterruptedException {
    awaitCommit();
    say("the output is exact: %,d lines", output.requireExact(tasks));
  }

  private static double secondsSince(long millis) {
    return (System.currentTimeMillis() - millis) / 1e3;
  }

  /** Prints an intermediate result. */
  @FormatMethod
  static void say(String format, Object... values) {
    System.err.println("  " + String.format(Locale.ROOT, format, values));
  }

  @Override
  public void close() throws IOException {
    output.close();
    if (options.keep) {
      say("kept: %s", directory);
    } else {
      Directories.delete(directory);
    }
  }
}
