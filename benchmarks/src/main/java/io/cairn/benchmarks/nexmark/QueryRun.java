package io.cairn.benchmarks.nexmark;

import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The measurement of one query. Cairn and Flink each run the query in a separate process.
 *
 * @param perSecond the number of events per second of event time
 * @param warmup the number of warm-up runs
 */
record QueryRun(int query, long events, long perSecond, int warmup) {
  /**
   * The number of events in an extra, very short run. That run measures the cost of starting and
   * ending a job, which is then subtracted from the times of the other runs.
   */
  private static final long FEW_EVENTS = 100;

  /** The time limit of a process. It is generous, because the slowest query takes minutes. */
  private static final Duration BOUND = Duration.ofHours(2);

  /**
   * The measured rates, in events per second of processor time, and the number of records that the
   * query emitted.
   */
  record Rates(double withoutCheckpoints, double withCheckpoints, long results) {}

  Rates by(List<String> java, Path work) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(java);
    command.addAll(
        List.of(
            "" + query,
            "" + perSecond,
            Files.createTempDirectory(work, "checkpoints-").toString()));
    for (int i = 0; i < warmup; i++) {
      command.addAll(List.of("" + events, "true"));
    }
    command.addAll(List.of("" + events, "false", "" + events, "true", "" + FEW_EVENTS, "false"));
    List<String[]> runs =
        Launch.of(command)
            .runWithErrorsApart(BOUND)
            .requireSuccess()
            .lines()
            .filter(line -> line.startsWith("ran "))
            .skip(warmup)
            .map(line -> line.split(" ", -1))
            .toList();
    double[] seconds = runs.stream().mapToDouble(run -> Long.parseLong(run[3]) / 1e9).toArray();
    return new Rates(
        events / (seconds[0] - seconds[2]),
        events / (seconds[1] - seconds[2]),
        Long.parseLong(runs.get(0)[1]));
  }
}
