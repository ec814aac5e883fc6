package io.cairn.benchmarks.storage;

import io.cairn.benchmarks.report.Target;
import io.cairn.storage.snapshot.StoredSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Measures how fast a full snapshot is uploaded to HDFS. For comparison, each round also times
 * {@code hdfs dfs -put} and a raw write to the disk.
 */
final class FullUploads {
  private FullUploads() {}

  /**
   * Uploads a snapshot to HDFS, together with ordinary files that hold the same bytes. {@link
   * FullRestores} needs both. If {@code measured} is true, the upload speed is measured first.
   */
  static void run(Bench bench, boolean measured) throws Exception {
    List<BenchTasks.Taken> taken = bench.tasks().snapshot();
    long bytes = taken.stream().mapToLong(t -> t.local().stateBytes()).sum();
    CopiedFiles files = CopiedFiles.of(bench.work().resolve("put"), taken);
    bench.report().setting("stateBytes", bytes);
    if (measured) {
      measure(bench, taken, bytes, files);
    }
    upload(bench, FullRestores.JOB, taken);
    new HadoopShell(bench.hdfs()).put(files.list(), 1);
  }

  private static void measure(
      Bench bench, List<BenchTasks.Taken> taken, long bytes, CopiedFiles files) throws Exception {
    HadoopShell shell = new HadoopShell(bench.hdfs());
    int rounds = bench.rounds();
    double[] ratios = new double[rounds];
    double[] durableRatios = new double[rounds];
    double[] speeds = new double[rounds];
    Puts one = new Puts(1, rounds);
    Puts four = new Puts(4, rounds);
    double[] raw = new double[rounds];
    for (int turn = -Bench.ROUNDS_OF_WARMUP; turn < rounds; turn++) {
      int round = Math.max(turn, 0); // The first real round overwrites the results of the warm-up.
      String job = "jobs/" + (turn + Bench.ROUNDS_OF_WARMUP + 1);
      one.measure(bench, shell, files, bytes, round);
      speeds[round] =
          Bench.mibPerSecond(bytes, bench.secondsOfWriting(bytes, () -> upload(bench, job, taken)));
      bench.tasks().blobs().deleteTree(job);
      four.measure(bench, shell, files, bytes, round);
      raw[round] = Bench.mibPerSecond(bytes, bench.secondsOfWriting(bytes, files::rawWrite));
      ratios[round] = speeds[round] / Math.max(one.plain[round], four.plain[round]);
      durableRatios[round] = speeds[round] / Math.max(one.durable[round], four.durable[round]);
    }
    bench.report().metric("fullUploadOverPut", Bench.median(ratios), Target.atLeast(1.3));
    bench.report().metric("fullUploadOverDurablePut", Bench.median(durableRatios), null);
    show(bench, "fullUploadMibPerSecond", speeds);
    show(bench, "put1StreamMibPerSecond", one.plain);
    show(bench, "put4StreamsMibPerSecond", four.plain);
    show(bench, "put1StreamAndSyncMibPerSecond", one.durable);
    show(bench, "put4StreamsAndSyncMibPerSecond", four.durable);
    show(bench, "rawWriteAndFsyncMibPerSecond", raw);
  }

  private static void show(Bench bench, String name, double[] values) {
    bench.report().limit(name, Bench.median(values));
    bench.report().detail(name, values);
  }

  /**
   * The speeds of {@code hdfs dfs -put} in MiB/s. The speeds in {@code plain} are based on the time
   * until the command returns. Those in {@code durable} are based on the time until the bytes are
   * on the disk.
   */
  private static final class Puts {
    final int streams;
    final double[] plain;
    final double[] durable;

    Puts(int streams, int rounds) {
      this.streams = streams;
      this.plain = new double[rounds];
      this.durable = new double[rounds];
    }

    void measure(Bench bench, HadoopShell shell, CopiedFiles files, long bytes, int round)
        throws Exception {
      double put = bench.secondsOfWriting(bytes, () -> shell.put(files.list(), streams));
      double sync = Bench.secondsOfSync();
      plain[round] = Bench.mibPerSecond(bytes, put);
      durable[round] = Bench.mibPerSecond(bytes, put + sync);
      shell.removeCopies();
    }
  }

  private static void upload(Bench bench, String job, List<BenchTasks.Taken> taken)
      throws Exception {
    List<CompletableFuture<StoredSnapshot>> uploads = new ArrayList<>();
    for (BenchTasks.Taken one : taken) {
      uploads.add(bench.tasks().upload(job, one.task(), one.local(), null));
    }
    for (int i = 0; i < uploads.size(); i++) {
      taken.get(i).task().base(uploads.get(i).get());
    }
  }
}
