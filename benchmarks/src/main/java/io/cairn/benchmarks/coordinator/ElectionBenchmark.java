package io.cairn.benchmarks.coordinator;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Jcmd;
import io.cairn.benchmarks.report.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * Counts unnecessary elections under load. Two busy loops occupy the processors, and the leader is
 * forced to run a full garbage collection every five seconds.
 */
final class ElectionBenchmark {
  private static final int BUSY_LOOPS = 2;
  private static final long COLLECT_MILLIS = 5_000;

  private volatile boolean done;
  private volatile long found;

  private ElectionBenchmark() {}

  static void measure(BenchPlan plan, BenchReport report)
      throws IOException, InterruptedException, TimeoutException {
    try (Coordinators cluster = plan.cluster("elections");
        Fleet fleet = Fleet.connect(cluster)) {
      long job = fleet.job("steady", 1_000);
      fleet.checkpoint(job);
      ElectionBenchmark benchmark = new ElectionBenchmark();
      List<Thread> loops = new ArrayList<>();
      for (int i = 0; i < BUSY_LOOPS; i++) {
        Thread loop = new Thread(benchmark::spin, "busy-" + i);
        loop.setDaemon(true);
        loop.start();
        loops.add(loop);
      }
      Coordinators.Leader first = cluster.leader();
      int collections = 0;
      long begin = System.nanoTime();
      long due = begin;
      while (due - begin < plan.elections().toNanos()) {
        Thread.sleep(Math.max(0, (due - System.nanoTime()) / 1_000_000));
        Jcmd.run(cluster.process(cluster.leader().index()).pid(), "GC.run");
        collections++;
        due = Math.max(due + COLLECT_MILLIS * 1_000_000, System.nanoTime());
      }
      long terms = cluster.leader().term() - first.term();
      benchmark.done = true;
      report.metric("falseElections", (double) terms, Target.atMost(0));
      report.setting("elections: seconds", plan.elections().toSeconds());
      report.setting("elections: full collections", collections);
      report.detail("lostSessionsDuringElections", fleet.watch().lostSessions());
      for (Thread loop : loops) {
        loop.join();
      }
      report.detail("whatTheBusyLoopsFound", benchmark.found);
    }
  }

  private void spin() {
    long value = 1;
    while (!done) {
      for (int i = 0; i < 1_000_000; i++) {
        value = value * 6364136223846793005L + 1442695040888963407L;
      }
      found = value;
    }
  }
}
