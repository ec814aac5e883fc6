package io.cairn.benchmarks.ageing;

import io.cairn.benchmarks.report.BenchReport;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ages a cluster in rounds. In each round, submissions, commands and leader changes happen at the
 * same time. Then the cluster only takes checkpoints for a while, and the round ends with a sample.
 * So each sample finds the same jobs, the same processes and the same leader.
 */
final class AgeingRun {

  /** At least this share of a round's checkpoints has no other events beside it. */
  private static final int CALM_DIVISOR = 10;

  /** The median of this many readings ignores one that has met a Raft snapshot being written. */
  private static final int READINGS = 3;

  /** More frequent queries would distort the measured cost of a checkpoint. */
  private static final long POLL_MILLIS = 1_500;

  private final AgeingPlan plan;
  private final AgeingCluster cluster;
  private final OutputTable table;
  private final Probes probes;
  private final SmallJobs small;
  private final VisitsJobs visits;
  private final DeliveryJobs delivery;
  private final @Nullable FlinkJobs flink;
  private final List<JobHandle> lasting = new ArrayList<>();
  private final List<Sample> samples = new ArrayList<>();

  /** Submits the jobs that run from the beginning to the end. */
  AgeingRun(
      AgeingPlan plan,
      AgeingCluster cluster,
      OutputTable table,
      DeliveryJobs delivery,
      Path flinkHome)
      throws Exception {
    this.delivery = delivery;
    this.plan = plan;
    this.cluster = cluster;
    this.table = table;
    this.probes = new Probes(cluster);
    this.small = new SmallJobs(cluster);
    this.flink = plan.startsMuch() ? new FlinkJobs(cluster, flinkHome) : null;
    this.visits = new VisitsJobs(cluster, table, plan.intervals().steadyMillis());
    lasting.addAll(List.of(visits.steady(), visits.restless()));
    lasting.addAll(delivery.start());
    if (flink != null) {
      lasting.add(flink.steady());
    }
    for (int number = 1; number <= plan.intervals().endlessJobs(); number++) {
      lasting.add(small.submitEndless("endless-" + number, plan.intervals().endlessMillis()));
    }
  }

  /** Runs all rounds, and returns their samples. */
  List<Sample> run(Consumer<Sample> progress) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(3);
    try {
      for (int round = 1; round <= plan.rounds(); round++) {
        Sample sample = round(round, threads);
        samples.add(sample);
        progress.accept(sample);
      }
    } finally {
      threads.shutdownNow();
    }
    return samples;
  }

  private Sample round(int round, ExecutorService threads) throws Exception {
    Sample sample = new Sample(plan.tenthOf(round));
    Events due = plan.events().dueAfter(round, plan.rounds());
    boolean full = plan.isFull(round);
    long jobs = due.jobs() + plan.firstJobs();
    if (flink != null) {
      flink.feed();
    }
    SteadySizes sizes = new SteadySizes(visits.steady(), probes);
    Future<?> readings = threads.submit(action(() -> sizes.watch(POLL_MILLIS)));
    Future<?> submissions = threads.submit(action(() -> small.runUntil(jobs)));
    Future<?> commands = threads.submit(action(() -> command(due, full)));
    if (full && plan.startsMuch()) {
      sample.put(Quantity.START_TIME, "c3", (double) cluster.killLeader().toMillis());
    }
    while (cluster.leaderChanges() < due.leaderChanges()) {
      cluster.changeLeader();
      visits.steady().awaitNextCheckpoint();
    }
    cluster.lead(AgeingCluster.LEADER);
    submissions.get();
    commands.get();
    if (full && plan.startsMuch()) {
      replaceAgent();
      visits.sampleDurations(sample);
    }
    if (full) {
      delivery.sampleDurations(sample);
    }
    calm(due.checkpoints(), full ? READINGS : 1, sample);
    if (full) {
      probes.sampleRest(sample, lasting, round);
    }
    sizes.end();
    readings.get();
    sizes.addTo(sample);
    sample.put(Quantity.MARKS, "", (double) table.marks());
    // Besides the versions of the visits, the small jobs, the delivering jobs and each Flink job
    // have a jar.
    sample.takenAt(
        new Sample.Age(
            events(),
            visits.upgrades() + 5L,
            visits.sinkStarts() + delivery.databaseAttempts(),
            flink == null ? 0 : flink.files()));
    return sample;
  }

  private void command(Events due, boolean full) throws IOException, InterruptedException {
    visits.restartUntil(due.restarts());
    visits.replaceSavepoint();
    visits.upgrade();
    if (full && flink != null) {
      flink.continueAndRestart();
    }
  }

  /** Lets a new agent take the tasks that a rescale adds, and kills that agent. */
  private void replaceAgent() throws Exception {
    String agent = cluster.addAgent();
    visits.whileRescaled(
        () -> {
          visits.restless().awaitNextCheckpoint();
          cluster.loseAgent(agent);
        });
  }

  /** Waits for the round's checkpoints, and samples what they cost. */
  private void calm(long due, int readings, Sample sample)
      throws IOException, InterruptedException {
    long before = checkpoints();
    Duration used = cluster.processorTime();
    long least = plan.events().checkpoints() / plan.rounds() / CALM_DIVISOR;
    long now = before;
    for (int read = 0; read < readings || now < Math.max(due, before + least); read++) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      visits.sampleSizes(sample);
      if (flink != null) {
        flink.sampleSizes(sample);
      }
      probes.sampleFiles(sample, lasting, visits.steady());
      long counted = now;
      now = Await.value(AgeingCluster.BOUND, this::checkpoints, n -> n > counted, "a checkpoint");
    }
    double millis = (double) cluster.processorTime().minus(used).toMillis();
    sample.put(Quantity.PROCESSOR_TIME, "", millis / (double) (now - before));
  }

  private long checkpoints() throws InterruptedException {
    long completed = 0;
    for (JobHandle job : lasting) {
      completed += job.info().counts().completed();
    }
    return completed;
  }

  private Events events() throws InterruptedException {
    long jobs =
        small.finished()
            + plan.intervals().endlessJobs()
            + 3
            + visits.freshJobs()
            + delivery.submitted()
            + flinkJobs();
    return new Events(checkpoints(), jobs, visits.restarts(), cluster.leaderChanges());
  }

  private int flinkJobs() {
    return flink == null ? 0 : flink.submitted();
  }

  /** Ends the jobs, checks their output, and adds the numbers of events to the report. */
  void finish(BenchReport report) throws Exception {
    Events events = events();
    report.setting("checkpoints", events.checkpoints());
    report.setting("of the steady job", visits.steady().info().counts().completed());
    long delivered = delivery.finish(report);
    report.setting("submitted jobs", events.jobs());
    report.setting("of them Flink jobs", flinkJobs());
    report.setting("restarts", events.restarts());
    report.setting("upgrades", visits.upgrades());
    report.setting("rescales", visits.rescales());
    report.setting("savepoints", visits.savepoints());
    report.setting("leader changes", events.leaderChanges());
    report.setting("of them by kills", cluster.leaderKills());
    report.setting("new agents", cluster.addedAgents());
    report.setting(
        "exact rows", delivered + visits.finish() + (flink == null ? 0 : flink.finish()));
  }

  /** A part of a round. */
  interface Action {
    void run() throws Exception;
  }

  private static Callable<Boolean> action(Action action) {
    return () -> {
      action.run();
      return true;
    };
  }
}
