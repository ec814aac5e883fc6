package io.cairn.benchmarks.coordinator;

import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * Measures the jraft library without a coordinator. It starts three {@link RawRaftMain} processes,
 * whose leader appends log entries for a fixed time. Each entry stands for a batch of 128
 * <em>items</em>, because a coordinator also puts many acks into one entry.
 */
public final class RawRaft {
  private static final Duration BOUND = Duration.ofSeconds(60);

  /**
   * The result of the measurement.
   *
   * @param itemsPerSecond how many items per second were committed and applied on the leader
   * @param entryP50Millis the median time from appending an entry until it is applied
   * @param cpuMicrosPerItem the CPU time of all three processes per item
   */
  record Result(double itemsPerSecond, double entryP50Millis, double cpuMicrosPerItem) {}

  private RawRaft() {}

  /** Returns the median time until an entry is applied, if no other entry is in flight. */
  public static double loneCommitMillis(Path directory)
      throws IOException, InterruptedException, TimeoutException {
    Duration warmup = Duration.ofSeconds(20);
    Duration measure = Duration.ofSeconds(5);
    BenchPlan plan =
        new BenchPlan(directory, List.of(), List.of(), warmup, measure, 0, Duration.ZERO);
    return measure(plan, 1).entryP50Millis();
  }

  static Result measure(BenchPlan plan, int entriesInFlight)
      throws IOException, InterruptedException, TimeoutException {
    Path directory = Files.createDirectories(plan.directory().resolve("raw"));
    Path answer = directory.resolve("result");
    StringBuilder peers = new StringBuilder();
    for (int port : FreePorts.find(Coordinators.REPLICAS)) {
      peers.append(peers.length() == 0 ? "" : ",").append("127.0.0.1:").append(port);
    }
    List<ChildProcess> all = new ArrayList<>();
    try {
      for (int i = 0; i < Coordinators.REPLICAS; i++) {
        all.add(
            Jvm.ofCairn()
                .with(plan.options())
                .launch(
                    RawRaftMain.class,
                    Integer.toString(i),
                    peers.toString(),
                    directory.resolve("r" + i).toString(),
                    Long.toString(plan.warmup().toMillis()),
                    Long.toString(plan.measure().toMillis()),
                    answer.toString(),
                    Integer.toString(entriesInFlight))
                .start("r" + i, directory.resolve("r" + i + ".log")));
      }
      long end = System.nanoTime() + BOUND.plus(plan.warmup()).plus(plan.measure()).toNanos();
      Path begun = RawRaftMain.begun(answer);
      await(begun, end);
      double before = cpuMicros(all);
      await(answer, end);
      double cpu = cpuMicros(all) - before;
      try (BufferedReader in = Files.newBufferedReader(answer)) {
        String[] words = String.valueOf(in.readLine()).split(" ", -1);
        double perSecond = Double.parseDouble(words[0]);
        double items = perSecond * plan.measure().toMillis() / 1e3;
        return new Result(perSecond, Double.parseDouble(words[1]), cpu / items);
      }
    } finally {
      all.forEach(ChildProcess::kill);
    }
  }

  private static double cpuMicros(List<ChildProcess> all) {
    return all.stream().mapToDouble(process -> process.processorTime().toNanos() / 1e3).sum();
  }

  private static void await(Path file, long endNanos)
      throws InterruptedException, TimeoutException {
    while (!Files.exists(file)) {
      if (System.nanoTime() > endNanos) {
        throw new TimeoutException("raw jraft gave no result; see " + file.getParent());
      }
      Thread.sleep(20);
    }
  }
}
