package io.cairn.benchmarks.runtime;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.takeover.Workload;
import io.cairn.process.launch.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures what a standby copy costs the owner of a task. The owner is the agent that runs the
 * task, and a standby copy is a copy of the task's state on another agent. The measured costs are
 * the owner's processor time per record, and the duration of a checkpoint. Periods with and without
 * the copy alternate.
 *
 * <p>The job has one keyed task, so that the owner is not also the standby of another task. The
 * task's state is small, so that each period contains many compactions instead of one or none.
 */
final class StandbyCost {
  /** The job has 20 MB of state, and writes 2 MB each second, like the jobs of the other cases. */
  private static final Workload WORKLOAD = new Workload(200_000, 100, 20_000);

  private static final Duration WARMUP = Duration.ofSeconds(10);
  private static final Duration PERIOD = Duration.ofSeconds(6);
  private static final int MOST_PAIRS = 4;

  /** The number of recent checkpoints to read from the API. A period has fewer than this. */
  private static final int RECENT_CHECKPOINTS = 20;

  private final List<Double> microsPerRecord = new ArrayList<>();
  private final List<Double> checkpointMillis = new ArrayList<>();

  private StandbyCost() {}

  static void measure(TakeoverOptions options, RuntimeSettings settings, BenchReport report)
      throws IOException, InterruptedException {
    StandbyCost with = new StandbyCost();
    StandbyCost without = new StandbyCost();
    try (TakeoverRun run = new TakeoverRun(options, WORKLOAD, 1);
        CairnTakeover cluster = CairnTakeover.start(run, options, settings)) {
      cluster.fill();
      Thread.sleep(WARMUP.toMillis());
      for (int period = 0; period < 2 * Math.min(MOST_PAIRS, options.repetitions); period++) {
        // The periods run in this order: without standbys, with, with, without. If the job gets
        // steadily faster, this order favours neither setting.
        boolean standbys = (period + 1) / 2 % 2 == 1;
        cluster.standbys(standbys);
        run.settle(cluster);
        (standbys ? with : without).addPeriod(cluster, standbys ? "with" : "without");
      }
      run.requireExact();
    }
    double more =
        Contender.median(with.checkpointMillis) - Contender.median(without.checkpointMillis);
    double ratio = with.meanMicros() / without.meanMicros();
    TakeoverRun.say("%.3f times the processor time, and %.0f ms more per checkpoint", ratio, more);
    report.metric("ownerCpuWithStandbyOverWithout", ratio, Target.atMost(1.1));
    report.metric("checkpointWithStandbyMoreMs", more, Target.atMost(200));
    report.detail("ownerCpuMicrosPerRecordWithStandby", with.microsPerRecord);
    report.detail("ownerCpuMicrosPerRecordWithoutStandby", without.microsPerRecord);
    report.detail("checkpointMsWithStandby", with.checkpointMillis);
    report.detail("checkpointMsWithoutStandby", without.checkpointMillis);
  }

  private void addPeriod(CairnTakeover cluster, String label)
      throws IOException, InterruptedException {
    ChildProcess owner = cluster.victim().process();
    long newest =
        cluster.measured().job().client().checkpoints(1).checkpoints().stream()
            .mapToLong(CheckpointInfo::id)
            .max()
            .orElse(0);
    Duration before = owner.processorTime();
    long begun = System.nanoTime();
    Thread.sleep(PERIOD.toMillis());
    double records = (System.nanoTime() - begun) / 1e9 * WORKLOAD.perSecond();
    double micros = owner.processorTime().minus(before).toNanos() / 1e3 / records;
    List<Double> millis = new ArrayList<>();
    for (CheckpointInfo checkpoint :
        cluster.measured().job().client().checkpoints(RECENT_CHECKPOINTS).checkpoints()) {
      if (checkpoint.id() > newest && checkpoint.hasSucceeded()) {
        millis.add((double) checkpoint.durationMillis());
      }
    }
    if (millis.isEmpty()) {
      throw new IOException("no checkpoint completed within " + PERIOD.toSeconds() + " s");
    }
    TakeoverRun.say(
        "%s a standby: %.2f us per record, checkpoints of %.0f ms",
        label, micros, Contender.median(millis));
    microsPerRecord.add(micros);
    checkpointMillis.addAll(millis);
  }

  private double meanMicros() {
    return microsPerRecord.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
  }
}
