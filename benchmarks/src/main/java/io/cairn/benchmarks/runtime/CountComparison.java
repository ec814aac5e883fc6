package io.cairn.benchmarks.runtime;

import io.cairn.agent.Directories;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.Target;
import io.cairn.local.LocalJob;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Compares the throughput of the job {@link KeyedCount} on this release and on an older one. The
 * job takes a checkpoint every second. Each release runs in its own process, and one process is
 * suspended while the other is being measured.
 *
 * @param older a directory with all jars of the older release
 */
record CountComparison(RuntimeSettings settings, Path older) {
  /**
   * Runs the job until the standard input ends. The arguments are the number of keys and the
   * directory for the progress files.
   */
  static final class Main {
    private Main() {}

    public static void main(String[] args) throws IOException {
      LocalJob job =
          LocalJob.start(
              new KeyedCount(), Map.of(KeyedCount.KEYS, args[0], KeyedCount.PROGRESS, args[1]));
      System.in.transferTo(OutputStream.nullOutputStream());
      job.close();
    }
  }

  void measure(BenchReport report) throws IOException, InterruptedException {
    Path work = Files.createTempDirectory("cairn-bench-");
    try (Side before = start(Contender.older(older, Main.class, work), work.resolve("older"));
        Side now = start(Contender.cairn(Main.class, work), work.resolve("present"))) {
      List<Double> ratios = new ArrayList<>();
      for (int round = 0; round < settings.rounds(); round++) {
        ratios.add(now.perSecond(settings.seconds()) / before.perSecond(settings.seconds()));
      }
      report.metric("countOverOlder", Contender.median(ratios), Target.atLeast(0.97));
      report.detail("countOverOlder", ratios);
    } finally {
      Directories.delete(work);
    }
  }

  private Side start(List<String> java, Path progress) throws IOException, InterruptedException {
    List<ProgressFile> tasks =
        List.of(ProgressFile.open(progress, 0), ProgressFile.open(progress, 1));
    List<String> command = new ArrayList<>(java);
    command.addAll(List.of("" + settings.keys(), progress.toString()));
    String name = String.valueOf(progress.getFileName());
    Side side =
        new Side(Launch.of(command).start(name, progress.resolveSibling(name + ".log")), tasks);
    System.err.printf(
        "  %,.0f records/s during the warm-up%n", side.perSecond(settings.warmupSeconds()));
    return side;
  }

  private record Side(ChildProcess process, List<ProgressFile> tasks) implements AutoCloseable {
    double perSecond(int seconds) throws IOException, InterruptedException {
      process.signal(Signal.CONT);
      long before = records();
      long begun = System.nanoTime();
      TimeUnit.SECONDS.sleep(seconds);
      double rate = (records() - before) * 1e9 / (System.nanoTime() - begun);
      process.signal(Signal.STOP);
      return rate;
    }

    private long records() {
      return tasks.stream().mapToLong(ProgressFile::records).sum();
    }

    @Override
    public void close() {
      process.kill();
    }
  }
}
