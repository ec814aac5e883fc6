package io.cairn.cli.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.cairn.cli.admin.AdminClient;
import io.cairn.cli.admin.AdminException;
import io.cairn.cli.admin.JobSubmission;
import io.cairn.cli.cluster.LocalCluster;
import io.cairn.process.VisibleText;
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

/** Runs the job on a cluster, again and again, while its processes are killed and stopped. */
final class ClusterTrial {
  private static final JobSubmission.Policy POLICY = new JobSubmission.Policy(500, 60_000, 3, 200);

  private static final long LOOK_MILLIS = 50;

  /** Beyond what the job takes in peace. */
  private static final long PATIENCE_MILLIS = 180_000;

  /** Between two blows, at most; or as long as the shortest run, if that is less. */
  private static final long LONGEST_REST_MILLIS = 5_000;

  private final LocalCluster cluster;
  private final Work work;
  private final Proof proof;
  private final Random random;
  private int rounds;
  private long usualMillis;

  /** The first run may take ten times as long: its code is not compiled yet. */
  private long shortestMillis = Long.MAX_VALUE;

  /** The job. */
  record Work(Path jar, String entryClass) {}

  ClusterTrial(LocalCluster cluster, Work work, Proof proof, Random random) {
    this.cluster = cluster;
    this.work = work;
    this.proof = proof;
    this.random = random;
  }

  /** Runs it once; the first time in peace. */
  Round next() throws Exception {
    boolean peace = rounds == 0;
    rounds++;
    Path output = cluster.directory().resolve("output-" + rounds);
    Map<String, String> arguments = proof.argumentsOf(rounds, output);
    Map<String, String> given = new TreeMap<>(arguments);
    if (proof.isOfOneTaskEach()) {
      given.put("parallelism", "1");
    }
    JobSubmission submission =
        new JobSubmission(work.jar(), work.entryClass(), "trial-" + rounds, given, POLICY);
    long begun = now();
    String id = "jobs/job-" + submit(submission);
    Commits commits = new Commits(output.resolve("committed"));
    Blows blows = new Blows(begun, peace);
    Optional<String> failure = Optional.empty();
    boolean ended = false;
    while (!ended) {
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      long millis = now() - begun;
      blows.go();
      JsonNode job = look(id);
      commits.look(millis, job.path("lastCompleted").asLong());
      String state = job.path("state").asText();
      if (millis > usualMillis + PATIENCE_MILLIS) {
        failure = Optional.of("the job has not come to its end; it is " + state);
      } else if (state.equals("FAILED") || state.equals("HELD")) {
        String reason = VisibleText.of(job.path("reason").asText());
        failure = Optional.of("the job is " + state + ": " + reason);
      }
      ended = failure.isPresent() || state.equals("FINISHED");
    }
    long millis = now() - begun;
    usualMillis = peace ? millis : usualMillis;
    shortestMillis = Math.min(shortestMillis, millis);
    blows.end();
    Optional<String> wrong = failure.isPresent() ? failure : proof.differs(arguments);
    return new Round(millis, commits.longestMillis(), blows.dealt, wrong);
  }

  /** After a blow, or on a machine that is busy, there may be no leader for a moment. */
  private long submit(JobSubmission submission) throws IOException, InterruptedException {
    long deadline = now() + PATIENCE_MILLIS;
    while (true) {
      try {
        return submission.send(cluster.admin()).path("jobId").asLong();
      } catch (AdminException e) {
        if (!e.mayComeTrue() || now() > deadline) {
          throw e;
        }
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      }
    }
  }

  /** While there is no leader, nothing is known. */
  private JsonNode look(String job) throws InterruptedException {
    AdminClient client = cluster.admin();
    try {
      return client.get(job);
    } catch (AdminException e) {
      return MissingNode.getInstance();
    }
  }

  private static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /** One after the other: with two coordinators away there is no majority. */
  private final class Blows {
    private final long begun;
    private final List<Round.Struck> dealt = new ArrayList<>();
    private Optional<Blow> now = Optional.empty();
    private long dueMillis;
    private boolean mended;

    Blows(long begun, boolean none) {
      this.begun = begun;
      this.dueMillis = none ? Long.MAX_VALUE : now() + rest();
    }

    private long rest() {
      return random.nextLong(Math.max(1, Math.min(LONGEST_REST_MILLIS, shortestMillis)));
    }

    /** Deals a blow, mends it, or waits until the process is back. */
    void go() throws IOException, InterruptedException {
      if (now.isEmpty() && now() >= dueMillis) {
        Blow next = Blow.draw(random, cluster);
        next.strike(cluster);
        now = Optional.of(next);
        mended = false;
        dealt.add(new Round.Struck(next, now() - begun));
        dueMillis = now() + next.millis();
      } else if (now.isPresent() && !mended && now() >= dueMillis) {
        now.get().mend(cluster);
        mended = true;
      } else if (now.isPresent() && mended && cluster.ready(now.get().victim())) {
        now = Optional.empty();
        dueMillis = now() + rest();
      }
    }

    /** Leaves a whole cluster. */
    void end() throws IOException, InterruptedException {
      dueMillis = Math.min(dueMillis, now());
      while (now.isPresent()) {
        go();
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      }
    }
  }
}
