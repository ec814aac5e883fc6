package io.cairn.chaos.harness;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.chaos.check.OutputChecker;
import io.cairn.chaos.check.Round;
import io.cairn.chaos.check.TimelineChecker;
import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.cluster.ChaosCluster;
import io.cairn.chaos.cluster.Gates;
import io.cairn.chaos.cluster.RunHistory;
import io.cairn.chaos.nemesis.BlastRadius;
import io.cairn.chaos.nemesis.Fault;
import io.cairn.chaos.nemesis.InjectionFailed;
import io.cairn.chaos.nemesis.Nemesis;
import io.cairn.chaos.workload.ChaosJobs;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the rounds of a chaos run. A round starts with a healthy cluster, injects one fault, heals
 * it, and waits until the cluster is healthy again. This class is not thread-safe.
 */
final class Rounds {
  private static final int LONGEST_EXTRA_MILLIS = 2_000;
  private static final int PROLONG_ONE_IN = 4;
  private static final Pattern MEMBER = Pattern.compile("\\b[ac][0-9]+\\b");

  /** A job has its usual pace when so many new checkpoints in a row have been quick. */
  private static final int QUICK_CHECKPOINTS = 4;

  /** This is less than a slow or frozen server adds to a checkpoint. */
  private static final long QUICK_MILLIS = 3_000;

  private final ChaosCluster cluster;
  private final RunHistory runHistory;
  private final Moments moments;
  private final OutputChecker output;
  private final Supplier<List<JobHandle>> currentJobs;
  private final List<Round> done = new ArrayList<>();
  private final TimelineChecker timeline = new TimelineChecker();

  Rounds(
      ChaosCluster cluster,
      RunHistory runHistory,
      OutputChecker output,
      Supplier<List<JobHandle>> currentJobs) {
    this.currentJobs = currentJobs;
    this.output = output;
    this.cluster = cluster;
    this.runHistory = runHistory;
    this.moments = new Moments(cluster);
  }

  Verdict timeline() {
    return timeline.verdict();
  }

  List<Round> done() {
    return List.copyOf(done);
  }

  /**
   * Runs one round.
   *
   * @return false if the cluster did not recover; no further round can run then
   */
  boolean runRound(Nemesis nemesis, String moment, Random random) throws Exception {
    List<JobHandle> jobs = currentJobs.get();
    CurrentRound current = new CurrentRound(nemesis, done.size() + 1);
    current.moment = moment;
    output.excuse(excuse(nemesis.blastRadius(), moment));
    try {
      timeline.begin(cluster.admin());
      current.moment = moment + ": " + moments.reach(moment, jobs, random);
      current.checkpoints = checkpoints(jobs);
      current.jobs = jobs.stream().map(JobHandle::name).toList();
      current.before = jobCounts(jobs);
      inject(current, jobs, random);
    } catch (InjectionFailed missed) {
      current.missed = String.valueOf(missed.getMessage());
      current.injected = runHistory.now();
      current.healed = current.injected;
    } catch (AssertionError | RuntimeException e) {
      current.trouble = String.valueOf(e.getMessage());
      current.healed = runHistory.now();
    } finally {
      cluster.gates().openAll();
    }
    boolean recovered =
        current.trouble.isEmpty()
            && recovered(
                current, current.nemesis instanceof ClusterLoss ? currentJobs.get() : jobs);
    output.excuse(OutputChecker.Excuse.NONE);
    done.add(current.round(recovered ? runHistory.now() : -1));
    runHistory.add(
        "round",
        Map.of("round", current.number, "moment", current.moment, "trouble", current.trouble));
    return recovered;
  }

  /**
   * Returns which output may be missing during a fault. When coordinators or the blob store fail,
   * tasks must keep processing, so only output that needs a commit may be missing. Any output may
   * be missing if the fault affects agents. The same is true if the harness makes an agent wait at
   * a failpoint in order to inject the fault at that moment.
   */
  private static OutputChecker.Excuse excuse(BlastRadius blastRadius, String moment) {
    boolean held = Gates.OF_AGENTS.stream().anyMatch(gate -> gate.kebab().equals(moment));
    return blastRadius == BlastRadius.AGENTS || held
        ? OutputChecker.Excuse.ALL
        : OutputChecker.Excuse.COMMITS;
  }

  private void inject(CurrentRound current, List<JobHandle> jobs, Random random) throws Exception {
    current.injected = runHistory.now();
    Fault fault = current.nemesis.inject(cluster, random);
    try {
      current.evidence = fault.evidence();
      runHistory.addAt(
          current.injected,
          "fault",
          Map.of("name", current.nemesis.name(), "seen", current.evidence));
      cluster.gates().openAll();
      if (fault.keepsClusterAvailable()) {
        for (Round.PendingCheckpoint pending : current.checkpoints) {
          awaitDecided(pending);
        }
      }
      if (fault.lastsUntilProgress()) {
        endure(fault, jobs);
        current.evidence +=
            ", and the jobs were at their pace after "
                + (runHistory.now() - current.injected)
                + " ms";
      } else if (!fault.minDuration().isZero()) {
        // Keep the fault for its minimum duration.
        LockSupport.parkNanos(fault.minDuration().toNanos());
      } else if (!fault.keepsClusterAvailable() && random.nextInt(PROLONG_ONE_IN) == 0) {
        LockSupport.parkNanos( // Sometimes keep the fault for a random time.
            TimeUnit.MILLISECONDS.toNanos(random.nextInt(LONGEST_EXTRA_MILLIS)));
      }
    } finally {
      fault.heal();
      current.healed = runHistory.add("healed", Map.of("name", current.nemesis.name()));
    }
  }

  private static void endure(Fault fault, List<JobHandle> jobs) throws Exception {
    long since = System.currentTimeMillis();
    while (true) {
      boolean reported = fault.inspect();
      List<String> slow =
          jobs.stream().filter(job -> !hasUsualPace(job, since)).map(JobHandle::name).toList();
      if (reported && slow.isEmpty()) {
        return;
      }
      if (System.currentTimeMillis() - since > ChaosJobs.BOUND.toMillis()) {
        throw new AssertionError(
            slow.isEmpty() ? "no alarm names the fault" : "the fault still holds up " + slow);
      }
      TimeUnit.SECONDS.sleep(1); // Each look lists the whole store.
    }
  }

  private static boolean hasUsualPace(JobHandle job, long sinceMillis) {
    return Await.answer(ChaosJobs.BOUND, job::checkpoints, "the checkpoints of " + job.name())
            .stream()
            .filter(CheckpointInfo::hasEnded)
            .limit(QUICK_CHECKPOINTS)
            .filter(
                one ->
                    one.cause() == null
                        && one.requestedAt() > sinceMillis
                        && one.durationMillis() < QUICK_MILLIS)
            .count()
        == QUICK_CHECKPOINTS;
  }

  /**
   * Waits until every process serves and every job has completed another checkpoint. Returns false
   * on a timeout.
   */
  private boolean recovered(CurrentRound current, List<JobHandle> jobs) throws Exception {
    try {
      for (String name :
          Stream.of(cluster.stores(), cluster.coordinators(), cluster.agents())
              .flatMap(List::stream)
              .toList()) {
        cluster.awaitServing(name);
      }
      for (JobHandle job : jobs) {
        ChaosJobs.awaitRunningOrEnded(job);
      }
      for (JobHandle job : jobs) {
        ChaosJobs.awaitCompletedAbove(job, newest(job));
      }
      if (current.nemesis instanceof ClusterLoss) {
        // The new cluster has no history of the old one's checkpoints, attempts and leaders.
        current.checkpoints = List.of();
        awaitOutput();
        return true;
      }
      List<Round.PendingCheckpoint> decided = new ArrayList<>();
      for (Round.PendingCheckpoint pending : current.checkpoints) {
        decided.add(awaitDecided(pending));
      }
      current.checkpoints = decided;
      current.after = jobCounts(jobs);
      awaitOutput();
      Set<String> victims =
          MEMBER
              .matcher(current.evidence)
              .results()
              .map(MatchResult::group)
              .collect(Collectors.toSet());
      timeline.end(
          cluster.admin(), new TimelineChecker.Facts(current.nemesis.name(), victims, Set.of()));
      return true;
    } catch (AssertionError | RuntimeException e) {
      current.trouble = String.valueOf(e.getMessage());
      return false;
    }
  }

  /**
   * Waits until every job has produced new output. Otherwise the next fault could wake up a stalled
   * job, and so hide the stall from the {@link OutputChecker}.
   */
  private void awaitOutput() {
    output.excuse(OutputChecker.Excuse.NONE);
    long since = runHistory.now();
    Await.until(
        ChaosJobs.BOUND,
        () -> output.awaited(since).isEmpty(),
        () -> "output of " + output.awaited(since));
  }

  /** Returns the id of the job's newest checkpoint, or 0 if there is none. */
  private static long newest(JobHandle job) {
    List<CheckpointInfo> all =
        Await.answer(ChaosJobs.BOUND, job::checkpoints, "the checkpoints of " + job.name());
    return all.isEmpty() ? 0 : all.get(0).id();
  }

  private static List<Round.PendingCheckpoint> checkpoints(List<JobHandle> jobs)
      throws InterruptedException {
    List<Round.PendingCheckpoint> checkpoints = new ArrayList<>();
    for (JobHandle job : jobs) {
      for (CheckpointInfo row : job.checkpoints()) {
        if (!row.hasEnded()) {
          checkpoints.add(
              new Round.PendingCheckpoint(
                  job.name(), job.id(), row.id(), row.acks(), row.taskCount(), ""));
        }
      }
    }
    return checkpoints;
  }

  private Round.PendingCheckpoint awaitDecided(Round.PendingCheckpoint pending) {
    CheckpointInfo.Cause cause =
        JobHandle.of(cluster, pending.jobId())
            .within(ChaosJobs.BOUND)
            .awaitDecided(pending.checkpoint())
            .cause();
    String outcome =
        cause == null ? "COMPLETED" : "ABORTED " + cause.reason() + ": " + cause.detail();
    return new Round.PendingCheckpoint(
        pending.job(),
        pending.jobId(),
        pending.checkpoint(),
        pending.acks(),
        pending.tasks(),
        outcome);
  }

  /**
   * Two counters of a job: its attempt number, which grows with each restart, and the number of its
   * checkpoints that have been aborted so far.
   */
  private record JobCounts(long attempt, long aborted) {}

  private static List<JobCounts> jobCounts(List<JobHandle> jobs) {
    List<JobCounts> all = new ArrayList<>();
    for (JobHandle job : jobs) {
      JobInfo now = job.await("it has an attempt", info -> info.attempt() > 0);
      all.add(new JobCounts(now.attempt(), now.counts().aborted()));
    }
    return all;
  }

  /** Collects the observations of the current round. */
  private static final class CurrentRound {
    private final Nemesis nemesis;
    private final int number;
    private String moment = "";
    private String evidence = "";
    private String missed = "";
    private String trouble = "";
    private long injected;
    private long healed;
    private List<Round.PendingCheckpoint> checkpoints = List.of();
    private List<String> jobs = List.of();
    private List<JobCounts> before = List.of();
    private List<JobCounts> after = List.of();

    CurrentRound(Nemesis nemesis, int number) {
      this.nemesis = nemesis;
      this.number = number;
    }

    Round round(long recovered) {
      List<Round.Attempts> both = new ArrayList<>();
      for (int i = 0; i < Math.min(before.size(), after.size()); i++) {
        JobCounts was = before.get(i);
        JobCounts is = after.get(i);
        both.add(
            new Round.Attempts(
                jobs.get(i), was.attempt(), is.attempt(), is.aborted() - was.aborted()));
      }
      String note = missed.isEmpty() ? trouble : missed;
      return new Round(
          number,
          nemesis.name(),
          nemesis.blastRadius(),
          note.isEmpty() ? moment : moment + " (" + note + ")",
          evidence,
          injected,
          healed,
          recovered,
          checkpoints,
          both);
    }
  }
}
