package io.cairn.benchmarks.storage;

import io.cairn.agent.Directories;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Target;
import io.cairn.storage.snapshot.SnapshotFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/**
 * Measures incremental checkpoints, with 5 % of the keys updated between two checkpoints. It
 * reports the uploaded bytes, the duration, and how long the tasks are blocked.
 */
final class IncrementalCheckpoints {
  private static final double SHARE = 0.05;

  private IncrementalCheckpoints() {}

  static void measure(Bench bench, int checkpoints) throws Exception {
    double[] millis = new double[checkpoints];
    List<BenchTasks.Pause> pauses = new ArrayList<>();
    List<Double> before = Collections.synchronizedList(new ArrayList<>());
    double[] lastStageMillis = new double[BenchTasks.COUNT];
    Set<SnapshotFile> known = new HashSet<>();
    long uploaded = 0;
    long written = 0;
    long first = 0;
    long after = 0;
    for (BenchTasks.Uploaded full : bench.tasks().checkpoint(FullRestores.JOB, 0)) {
      first += full.taken().local().stateBytes();
      known.addAll(full.taken().local().files());
      full.taken().task().base(full.stored());
    }
    for (int i = 0; i < checkpoints; i++) {
      bench
          .tasks()
          .each(
              task -> {
                before.add(task.updateFor(lastStageMillis[task.index()], SHARE));
                task.update(SHARE);
                return task;
              });
      List<BenchTasks.Uploaded> all = bench.tasks().checkpoint(FullRestores.JOB, SHARE);
      millis[i] = all.stream().mapToDouble(BenchTasks.Uploaded::millis).max().orElseThrow();
      after = 0;
      for (BenchTasks.Uploaded one : all) {
        after += one.taken().local().stateBytes();
        pauses.add(one.pause());
        lastStageMillis[one.taken().task().index()] = one.pause().stage();
        uploaded += one.stored().uploadedBytes();
        for (SnapshotFile file : one.taken().local().files()) {
          written += known.add(file) && file.immutable() ? file.length() : 0;
        }
        one.taken().task().base(one.stored());
        Path directory = one.taken().local().directory();
        Directories.delete(directory);
      }
    }
    BenchReport report = bench.report();
    report.metric(
        "incrementalBytesOverNewSstBytes", (double) uploaded / written, Target.atMost(1.05));
    report.metric("incrementalTriggerToAckMs", Bench.median(millis), Target.atMost(600));
    report.detail("incrementalTriggerToAckMs", millis);
    report.detail("incrementalMibPerCheckpoint", uploaded / 1048576.0 / checkpoints);
    report.limit("stateBytesAfterOverBefore", (double) after / first);
    reportStages(report, pauses, before);
  }

  private static void reportStages(
      BenchReport report, List<BenchTasks.Pause> pauses, List<Double> before) {
    double[] held = each(pauses, BenchTasks.Pause::held);
    double[] stage = each(pauses, BenchTasks.Pause::stage);
    double[] slow = each(pauses, BenchTasks.Pause::slow);
    double[] slowBefore = each(before, Double::doubleValue);
    report.metric("localStagePauseP99Ms", Bench.quantile(held, 0.99), Target.atMost(50));
    report.limit("localStageMs", Bench.median(stage));
    report.limit("localStageP99Ms", Bench.quantile(stage, 0.99));
    report.limit("slowWritesP99Ms", Bench.quantile(slow, 0.99));
    report.limit("slowWritesBesideNoStageP99Ms", Bench.quantile(slowBefore, 0.99));
    report.detail("localStagePauseMs", held);
    report.detail("localStageBarrierMs", each(pauses, BenchTasks.Pause::barrier));
    report.detail("localStageMs", stage);
    report.detail("slowWritesMs", slow);
    report.detail("slowWritesBesideNoStageMs", slowBefore);
  }

  private static <T> double[] each(List<T> all, ToDoubleFunction<T> metric) {
    return all.stream().mapToDouble(metric).toArray();
  }
}
