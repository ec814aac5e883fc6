package io.cairn.benchmarks.ageing;

import io.cairn.admin.JobClient;
import io.cairn.admin.JobCode;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.LibraryRef;
import io.cairn.benchmarks.report.Contender;
import io.cairn.formats.Csv;
import io.cairn.jdbc.Database;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.postgresql.Driver;

/**
 * Drives each {@link VisitsJob} of a run. The <em>steady</em> job is never restarted, because a
 * restart would hide what accumulates in a task. The <em>restless</em> job gets all restarts,
 * rescales, upgrades and savepoints. A <em>fresh</em> job runs for a few seconds, so that durations
 * can be compared under the same load. Only one thread at a time may use an instance.
 */
final class VisitsJobs {
  private static final String RESTLESS = "restless";
  private static final long RESTLESS_MILLIS = 400;

  /** So many of a job's newest checkpoints make a sample. */
  private static final int CHECKPOINTS = 20;

  /** So many restarts of each job make a sample. */
  private static final int PAIRS = 5;

  private final AgeingCluster cluster;
  private final OutputTable table;
  private final long steadyMillis;
  private final Path jars;
  private final List<LibraryRef> libraries = new ArrayList<>();
  private final String firstJar;
  private final GraphInfo graph;
  private final JobHandle steady;
  private final JobHandle restless;
  private final long firstAttempt;
  private long restarts;
  private int upgrades;
  private int rescales;
  private int savepoints;
  private int freshJobs;
  private long freshAttempts;
  private long furtherSinkStarts;

  VisitsJobs(AgeingCluster cluster, OutputTable table, long steadyMillis)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.table = table;
    this.steadyMillis = steadyMillis;
    this.jars = cluster.directory("visits");
    for (Class<?> member : List.of(Database.class, Csv.class, Driver.class)) {
      libraries.add(cluster.uploadLibraryOf(member));
    }
    this.firstJar = upload(0);
    this.graph = Objects.requireNonNull(cluster.admin().plan(code(firstJar, "plan")).graph());
    this.steady = submit("steady", "steady", steadyMillis);
    JobHandle young = submit("young", RESTLESS, RESTLESS_MILLIS);
    young.awaitCompletedCount(1);
    this.restless = HighCounters.continueAs(RESTLESS, young, cluster);
    this.firstAttempt = restless.awaitRunning().attempt();
    steady.awaitCompletedCount(1);
    restless.awaitCompletedCount(1);
  }

  private String upload(int version) throws IOException, InterruptedException {
    return cluster.admin().uploadJar(JobJars.pack(VisitsJob.class, version, jars)).sha256();
  }

  private JobCode code(String jar, String run) {
    Map<String, String> arguments = Map.of("run", run, "database", table.url());
    return new JobCode(jar, VisitsJob.class.getName(), arguments, libraries);
  }

  private JobRequest request(String jar, String name, String run, long intervalMillis) {
    // The cut of an upgrade is usually kept for a day, which passes in a second here.
    Map<String, Long> settings =
        Map.of(
            "intervalMillis",
            intervalMillis,
            "restartDelayMillis",
            0L,
            "jitterMillis",
            0L,
            "rollbackWindowMillis",
            1_000L);
    return new JobRequest(name, code(jar, run), graph, settings, Restore.CONTINUE);
  }

  private JobHandle submit(String name, String run, long intervalMillis) {
    return JobHandle.submit(cluster::admin, request(firstJar, name, run, intervalMillis))
        .within(AgeingCluster.BOUND);
  }

  JobHandle steady() {
    return steady;
  }

  JobHandle restless() {
    return restless;
  }

  long restarts() {
    return restarts;
  }

  int upgrades() {
    return upgrades;
  }

  int rescales() {
    return rescales;
  }

  int savepoints() {
    return savepoints;
  }

  int freshJobs() {
    return freshJobs;
  }

  /** Returns how often a task of a sink has started, at most. */
  long sinkStarts() throws InterruptedException {
    // The restless job had one attempt before it got its high counters.
    long attempts = steady.attempt() + 1 + (restless.attempt() - firstAttempt + 1);
    return attempts + furtherSinkStarts + freshAttempts;
  }

  /** Restarts the restless job until it has had this many restarts in all. */
  void restartUntil(long total) {
    while (restarts < total) {
      var unused = restart(restless);
      restarts++;
      if (restarts % 2 == 0) {
        restless.awaitNextCheckpoint(); // Every second restart has a new checkpoint to restore.
      }
    }
  }

  /** Returns the nanoseconds until the job ran again. */
  private static double restart(JobHandle job) {
    long before = job.awaitRunning().attempt();
    long begun = System.nanoTime();
    job.command(JobClient::restart);
    job.awaitAttemptAfter(before);
    return (double) (System.nanoTime() - begun);
  }

  /** Runs an action while the restless job has a parallelism of 2 instead of 1. */
  void whileRescaled(AgeingRun.Action action) throws Exception {
    long before = restless.awaitRunning().attempt();
    rescale(2);
    action.run();
    rescale(1);
    furtherSinkStarts += restless.attempt() - before - 1;
  }

  private void rescale(int parallelism) {
    restless.awaitNextCheckpoint();
    restless.rescale(parallelism);
    restless.await("its rescale has ended", job -> job.rescale() == null);
    rescales++;
  }

  /** Upgrades the restless job to a jar that no agent has loaded yet. */
  void upgrade() throws IOException, InterruptedException {
    JobRequest version = request(upload(++upgrades), RESTLESS, RESTLESS, RESTLESS_MILLIS);
    restless.awaitRunning();
    restless.command(job -> job.upgrade(version, AgeingCluster.BOUND));
    JobInfo.Upgrade ended =
        restless
            .await(
                "its upgrade has ended",
                job -> job.upgrade() != null && !job.upgrade().inProgress())
            .upgrade();
    if (ended == null || !ended.status().equals("DONE")) {
      throw new AssertionError("an upgrade has failed: " + ended);
    }
  }

  /** Takes a savepoint of the restless job, and deletes the one before. */
  void replaceSavepoint() {
    String name = "save-" + ++savepoints;
    restless.awaitRunning();
    restless.awaitSucceeded(restless.command(job -> job.createSavepoint(name)).checkpointId());
    if (savepoints > 1) {
      restless.command(job -> job.deleteSavepoint("save-" + (savepoints - 1)));
    }
  }

  /** Samples the sizes of the steady and the restless job's newest checkpoints. */
  void sampleSizes(Sample sample) throws InterruptedException {
    sample.put(Quantity.UPLOADED, "steady", median(steady, CheckpointInfo::uploadedBytes));
    sample.put(Quantity.STATE, "restless", median(restless, CheckpointInfo::stateBytes));
  }

  /** Samples the durations of checkpoints and restarts, relative to those of a fresh job. */
  void sampleDurations(Sample sample) throws InterruptedException {
    String name = "fresh-" + ++freshJobs;
    JobHandle fresh = submit(name, name, steadyMillis);
    fresh.awaitCompletedCount(
        CHECKPOINTS + CHECKPOINTS / 2); // The first ones have hardly any state.
    double old = median(steady, CheckpointInfo::durationMillis);
    double young = median(fresh, CheckpointInfo::durationMillis);
    sample.put(Quantity.CHECKPOINT_TIME, "steady", old / Math.max(1, young));
    fresh.set("intervalMillis", RESTLESS_MILLIS);
    List<Double> ratios = new ArrayList<>();
    for (int pair = 0; pair < PAIRS; pair++) {
      ratios.add(restart(restless) / restart(fresh));
      restarts++;
    }
    sample.put(Quantity.RESTORE_TIME, "restless", Contender.median(ratios));
    fresh.drain();
    freshAttempts += fresh.attempt();
  }

  /** Returns the median of a value over a job's newest completed checkpoints. */
  static double median(JobHandle job, ToLongFunction<CheckpointInfo> value)
      throws InterruptedException {
    return Contender.median(
        job.client().checkpoints(CHECKPOINTS).checkpoints().stream()
            .filter(CheckpointInfo::hasSucceeded)
            .map(checkpoint -> (double) value.applyAsLong(checkpoint))
            .toList());
  }

  /** Ends the jobs, and checks their output. Returns the number of rows. */
  long finish() throws SQLException, InterruptedException {
    if (steady.attempt() != 1) {
      throw new AssertionError("the steady job has restarted: " + steady.info().reason());
    }
    var unused = restart(steady); // The newest of its many checkpoints must restore too.
    steady.awaitNextCheckpoint();
    steady.drain();
    restless.drain();
    List<String> runs = new ArrayList<>(List.of(steady.name(), RESTLESS));
    for (int number = 1; number <= freshJobs; number++) {
      runs.add("fresh-" + number);
    }
    long count = 0;
    for (String run : runs) {
      List<VisitsJob.Total> rows = table.rows(run);
      ExactOutput.requireVisits(run, rows);
      count += rows.size();
    }
    return count;
  }
}
