package io.cairn.cli.chaos;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.Answers;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.text.VisibleText;
import io.cairn.trial.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Runs a job repeatedly on a local cluster while killing and pausing the cluster's processes, and
 * checks the output of each run. In every second run, the job is also rescaled.
 */
final class ClusterTrial {
  private static final JobSubmission.Policy POLICY = new JobSubmission.Policy(500, 60_000, 3, 200);

  private static final long LOOK_MILLIS = 50;

  /** A run counts as stuck if it takes this much longer than the run without faults. */
  private static final long PATIENCE_MILLIS = 180_000;

  /**
   * The maximum time between two faults. If any run so far was shorter than this, the duration of
   * the shortest run is used as the maximum instead. That way, short runs get faults too.
   */
  private static final long LONGEST_REST_MILLIS = 5_000;

  private final LocalCluster cluster;
  private final TestedJob tested;
  private final Proof proof;
  private final Random random;
  private final Map<String, Integer> safeRescale;
  private int rounds;
  private long usualMillis;

  /**
   * The duration of the shortest run so far. The first run alone would be a poor estimate of how
   * long a run takes, because JIT compilation can make it ten times slower.
   */
  private long shortestMillis = Long.MAX_VALUE;

  ClusterTrial(LocalCluster cluster, TestedJob tested, Proof proof, Random random) {
    this.cluster = cluster;
    this.tested = tested;
    this.proof = proof;
    this.random = random;
    this.safeRescale = proof.safeRescale();
  }

  /** Runs the job once. The first run has no faults. */
  Round next() throws Exception {
    boolean withoutFaults = rounds == 0;
    rounds++;
    Path output = cluster.directory().resolve("output-" + rounds);
    Map<String, String> arguments = proof.argumentsOf(rounds, output);
    Map<String, String> given = new TreeMap<>(arguments);
    if (proof.isOfOneTaskEach()) {
      given.put("parallelism", "1");
    }
    JobSubmission submission = tested.submission("trial-" + rounds, given, POLICY);
    long begun = now();
    long id = submit(submission);
    Commits commits = new Commits(output.resolve("committed"));
    FaultInjector faults = new FaultInjector(begun, withoutFaults);
    // The rescale comes in the first half, because a job that is ending cannot be rescaled.
    ClusterRescale rescale =
        new ClusterRescale(rounds % 2 == 0 ? safeRescale : Map.of(), faults.rest() / 2);
    Optional<String> failure = Optional.empty();
    boolean ended = false;
    while (!ended) {
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      long millis = now() - begun;
      faults.step();
      JobInfo job = look(id);
      commits.look(millis, job.lastCompleted());
      String state = job.state();
      faults.seen(state.equals("FINISHED"));
      rescale.step(cluster.admin(), job, millis);
      if (millis > usualMillis + PATIENCE_MILLIS) {
        failure = Optional.of("the job has not finished; it is " + state);
      } else if (state.equals("FAILED") || state.equals("HELD")) {
        String reason = VisibleText.of(job.reason());
        failure = Optional.of("the job is " + state + ": " + reason);
      }
      ended = failure.isPresent() || state.equals("FINISHED");
    }
    long millis = now() - begun;
    usualMillis = withoutFaults ? millis : usualMillis;
    shortestMillis = Math.min(shortestMillis, millis);
    faults.end();
    Optional<String> wrong = failure.isPresent() ? failure : proof.differs(arguments);
    return new Round(millis, commits.longestMillis(), faults.struck, rescale.isDone(), wrong);
  }

  /**
   * Submits the job, and retries while there is no leader. The cluster can be without a leader
   * after a fault, or on a busy machine.
   */
  private long submit(JobSubmission submission) throws IOException, InterruptedException {
    long deadline = now() + PATIENCE_MILLIS;
    while (true) {
      try {
        return submission.submit(cluster.admin()).jobId();
      } catch (AdminException e) {
        if (!e.isRetryable() || now() > deadline) {
          throw e;
        }
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      }
    }
  }

  /** Reads the job's state. Returns a job without a state if the cluster does not respond. */
  private JobInfo look(long job) throws InterruptedException {
    AdminClient client = cluster.admin();
    try {
      return client.job(job).info();
    } catch (AdminException e) {
      return Answers.read("{}", JobInfo.class);
    }
  }

  private static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /**
   * Injects the faults of one run. Only one fault is active at a time, because the loss of two
   * coordinators would leave no majority.
   */
  private final class FaultInjector {
    private final long begun;
    private final List<Round.Injected> struck = new ArrayList<>();

    /** The fault that was just injected. It has missed if the job had already finished. */
    private Optional<Round.Injected> unconfirmed = Optional.empty();

    private Optional<ProcessFault> now = Optional.empty();
    private long dueMillis;
    private boolean recovered;

    FaultInjector(long begun, boolean none) {
      this.begun = begun;
      this.dueMillis = none ? Long.MAX_VALUE : now() + rest();
    }

    long rest() {
      return random.nextLong(Math.max(1, Math.min(LONGEST_REST_MILLIS, shortestMillis)));
    }

    /**
     * Takes the next step if it is due. The steps of a fault are to inject it, to end it, and to
     * notice that the affected process is ready again.
     */
    void step() throws IOException, InterruptedException {
      if (now.isEmpty() && now() >= dueMillis) {
        ProcessFault next = ProcessFault.draw(random, cluster);
        next.inject(cluster);
        now = Optional.of(next);
        recovered = false;
        unconfirmed = Optional.of(new Round.Injected(next, now() - begun));
        dueMillis = now() + next.millis();
      } else if (now.isPresent() && !recovered && now() >= dueMillis) {
        now.get().recover(cluster);
        recovered = true;
      } else if (now.isPresent() && recovered && cluster.ready(now.get().victim())) {
        now = Optional.empty();
        dueMillis = now() + rest();
      }
    }

    /** Takes note of the job's state after a {@link #step}. */
    void seen(boolean finished) {
      if (!finished) {
        unconfirmed.ifPresent(struck::add);
      }
      unconfirmed = Optional.empty();
    }

    /** Ends the active fault, and waits until the affected process is ready again. */
    void end() throws IOException, InterruptedException {
      dueMillis = Math.min(dueMillis, now());
      while (now.isPresent()) {
        step();
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      }
    }
  }
}
