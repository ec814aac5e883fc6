package io.cairn.benchmarks.coordinator;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/**
 * Measures how long the dashboard's pages take to open when a follower serves them. The cluster has
 * ten jobs of 10,000 tasks and ten jobs of 100 tasks. Each job has taken four checkpoints, of which
 * it retains three.
 */
final class PageBenchmark {
  private static final int LARGE_JOBS = 10;
  private static final int LARGE = 10_000;
  private static final int SMALL_JOBS = 10;
  private static final int SMALL = 100;
  private static final int CHECKPOINTS = 4;

  private static final int WARMUP = 3;
  private static final int OPENINGS = 15;

  private PageBenchmark() {}

  static void measure(BenchPlan plan, BenchReport report)
      throws IOException, InterruptedException, TimeoutException {
    try (Coordinators cluster = plan.cluster("pages");
        Fleet fleet = Fleet.connect(cluster)) {
      List<Long> jobs = new ArrayList<>();
      for (int i = 0; i < LARGE_JOBS; i++) {
        jobs.add(fleet.job("large-" + i, LARGE));
      }
      for (int i = 0; i < SMALL_JOBS; i++) {
        jobs.add(fleet.job("small-" + i, SMALL));
      }
      for (int round = 0; round < CHECKPOINTS; round++) {
        for (long job : jobs) {
          fleet.checkpoint(job);
        }
      }
      open(plan, cluster, jobs.get(0), report);
    }
  }

  private static void open(BenchPlan plan, Coordinators cluster, long job, BenchReport report)
      throws IOException, InterruptedException {
    int follower = (cluster.leader().index() + 1) % Coordinators.REPLICAS;
    String root = "http://" + cluster.admin(follower) + "/";
    Map<String, String> pages = new LinkedHashMap<>();
    pages.put("overview", "#/");
    pages.put("members", "#/members");
    pages.put("job", "#/jobs/" + job);
    pages.put("settings", "#/jobs/" + job + "/settings");
    pages.put("checkpoint", "#/jobs/" + job + "/checkpoints/" + CHECKPOINTS);
    double slowest = 0;
    try (PageTimer timer = PageTimer.start(plan.directory().resolve("chromium"))) {
      report.setting("pages: browser", timer.version());
      for (Map.Entry<String, String> page : pages.entrySet()) {
        List<Double> millis = new ArrayList<>();
        for (int i = -WARMUP; i < OPENINGS; i++) {
          double took = timer.open(root + page.getValue());
          if (i >= 0) {
            millis.add(took);
          }
        }
        Numbers numbers = new Numbers(millis);
        slowest = Math.max(slowest, numbers.percentile(50));
        report.detail("page " + page.getKey() + " opens within ms", numbers.summary());
      }
    }
    report.metric("pageOpenP50Ms", slowest, Target.atMost(1000));
  }
}
