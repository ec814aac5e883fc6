package io.cairn.chaos.operations;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.admin.AdminClient;
import io.cairn.admin.JobClient;
import io.cairn.admin.JobRequest;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.JobInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * The commands that the suite chooses from. Each draws its values from the random numbers that it
 * is given, so a seed fixes them, whatever the order of the threads. The cluster may refuse any of
 * them. This class is thread-safe.
 */
final class Commands {
  /** With these limits a job takes 2 to 7 of the 9 slots, so two jobs often do not fit. */
  private static final int MAX_READERS = 3;

  private static final int MAX_COUNTERS = 4;

  /** At 96 records per second, this much work for each record is too much for one task. */
  private static final int HEAVY_WORK_MILLIS = 12;

  private static final Duration UPGRADE_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration HANGING_UPGRADE_TIMEOUT = Duration.ofSeconds(8);
  private static final Duration STOP_WAIT = Duration.ofSeconds(20);

  /** Something that an administrator does, which may be several commands in a row. */
  interface Action {
    void run(Random random) throws InterruptedException, IOException;
  }

  /** An action on one job. */
  private interface JobAction {
    void run(JobInfo job, Random random) throws InterruptedException, IOException;
  }

  private final Requests requests;
  private final Watch watch;
  private final Findings findings;
  private final List<String> agents;
  private final String jarSha256;
  private final AtomicLong serial = new AtomicLong();

  Commands(Requests requests, Watch watch, Findings findings, List<String> agents, String jar) {
    this.requests = requests;
    this.watch = watch;
    this.findings = findings;
    this.agents = agents;
    this.jarSha256 = jar;
  }

  /** Returns the actions of one round, each as often as it shall happen in the round. */
  List<Action> ofOneRound() {
    List<Action> actions = new ArrayList<>();
    add(actions, 4, onNewest(this::upgradeToGoodVersion));
    add(actions, 4, onNewest(this::upgradeToBadVersion));
    add(actions, 5, onNewest(this::rescale));
    add(actions, 3, onNewest(this::changePool));
    add(actions, 3, onNewest(this::savepoint));
    add(actions, 2, onNewest(this::stopAndSubmit));
    add(actions, 2, onNewest(this::cancelAndSubmit));
    add(actions, 1, onNewest(this::stopAndWithdraw));
    add(actions, 2, onNewest(this::restart));
    add(actions, 2, onNewest(this::failTask));
    add(actions, 2, onNewest(this::checkpoint));
    add(actions, 2, onNewest(this::abortCheckpoint));
    add(actions, 5, onNewest(this::changeSettings));
    add(actions, 3, this::commandForEndedJob);
    add(actions, 4, random -> deleteUnneededSavepoint());
    add(actions, 2, this::drainAndUndrain);
    add(actions, 2, random -> transferLeadership());
    add(actions, 1, random -> requests.command("gc", "run", AdminClient::deleteOrphans));
    return actions;
  }

  private static void add(List<Action> actions, int times, Action action) {
    actions.addAll(Collections.nCopies(times, action));
  }

  private Action onNewest(JobAction action) {
    return random -> {
      Optional<JobInfo> job = watch.newest(pick(random, watch.namesInUse()));
      if (job.isPresent()) {
        action.run(job.get(), random);
      }
    };
  }

  static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private VersionedLedger.Version version(JobName name, VersionedLedger.Defect defect, Random r) {
    return new VersionedLedger.Version(
        "v" + serial.incrementAndGet(),
        1 + r.nextInt(MAX_READERS),
        1 + r.nextInt(MAX_COUNTERS),
        r.nextInt(4) == 0 ? HEAVY_WORK_MILLIS : 0,
        name.pageBytes(),
        defect);
  }

  /** Submits a new version that continues from the name's last job. */
  @CanIgnoreReturnValue
  Requests.Answer<Accepted.Job> submit(JobName name, Random random)
      throws InterruptedException, IOException {
    VersionedLedger.Version version = version(name, VersionedLedger.Defect.NONE, random);
    Map<String, Long> settings =
        Map.of(
            "intervalMillis", pick(random, List.of(500L, 2_000L)),
            "retained", 1L + random.nextInt(2),
            "standbyCopies", (long) random.nextInt(2),
            "maxConcurrent", pick(random, List.of(1L, 1L, 3L)),
            "maxRestarts", 1_000L,
            "restartDoublings", 1L,
            "timeoutMillis", 60_000L,
            "scalingIntervalMillis", 4_000L,
            "scaleDownDelayMillis", 12_000L);
    JobRequest request = version.request(name.text(), jarSha256, name.output(), settings);
    Requests.Answer<Accepted.Job> answer =
        requests.command("submit", name.text() + " " + version, client -> client.submit(request));
    checkContinuation(name, "a submission", answer);
    return answer;
  }

  /** A retired name could only continue by committing output again, so the cluster must refuse. */
  private void checkContinuation(JobName name, String how, Requests.Answer<Accepted.Job> answer)
      throws InterruptedException, IOException {
    if (!name.isRetired()) {
      return;
    }
    findings.continuation(how + " for " + name.text(), answer);
    if (answer.accepted()) {
      requests.command("cancel", name.text(), client -> client.job(name.text()).cancel());
    }
  }

  private void upgradeToGoodVersion(JobInfo job, Random random)
      throws InterruptedException, IOException {
    upgrade("upgrade", job, VersionedLedger.Defect.NONE, random);
  }

  private void upgradeToBadVersion(JobInfo job, Random random)
      throws InterruptedException, IOException {
    List<VersionedLedger.Defect> defects = List.of(VersionedLedger.Defect.values());
    upgrade("bad upgrade", job, pick(random, defects.subList(1, defects.size())), random);
  }

  private void upgrade(String kind, JobInfo job, VersionedLedger.Defect defect, Random random)
      throws InterruptedException, IOException {
    JobName name = watch.nameOf(job);
    VersionedLedger.Version drawn = version(name, defect, random);
    // A version of another size is often refused for lack of slots.
    VersionedLedger.Version version = random.nextBoolean() ? drawn : drawn.sizedLike(job);
    JobRequest request = version.request(name.text(), jarSha256, name.output(), Map.of());
    Duration timeout =
        defect == VersionedLedger.Defect.HANGS_IN_SNAPSHOT
            ? HANGING_UPGRADE_TIMEOUT
            : UPGRADE_TIMEOUT;
    send(kind, job, version, client -> client.upgrade(request, timeout))
        .result()
        .ifPresent(upgrade -> name.upgradeAccepted(job.id(), upgrade.id(), version));
  }

  private void rescale(JobInfo job, Random random) throws InterruptedException, IOException {
    rescale(job, 1 + random.nextInt(MAX_READERS), 1 + random.nextInt(MAX_COUNTERS));
  }

  void rescale(JobInfo job, int readers, int counters) throws InterruptedException, IOException {
    Map<String, Integer> parallelism = VersionedLedger.parallelism(readers, counters);
    send("rescale", job, readers + "+" + counters, client -> client.rescale(parallelism));
  }

  private void savepoint(JobInfo job, Random unused) throws InterruptedException, IOException {
    String name = savepointName();
    send("savepoint", job, name, client -> client.createSavepoint(name));
  }

  private String savepointName() {
    return "s" + serial.incrementAndGet();
  }

  /** Asks a job to stop with a savepoint, and returns whether the cluster has accepted that. */
  @CanIgnoreReturnValue
  boolean stop(JobInfo job) throws InterruptedException, IOException {
    String name = savepointName();
    return send("stop", job, name, client -> client.stopWithSavepoint(name)).accepted();
  }

  private void stopAndSubmit(JobInfo job, Random random) throws InterruptedException, IOException {
    if (stop(job)) {
      long deadline = System.nanoTime() + STOP_WAIT.toNanos();
      while (!requests.read(client -> client.job(job.id()).info()).hasEnded()
          && System.nanoTime() - deadline < 0) {
        TimeUnit.MILLISECONDS.sleep(200);
      }
      submit(watch.nameOf(job), random);
    }
  }

  private void cancelAndSubmit(JobInfo job, Random random)
      throws InterruptedException, IOException {
    send("cancel", job, "", JobClient::cancel);
    if (random.nextInt(3) == 0) {
      restart(job, random); // This continues the name too, with the cancelled job's own version.
    } else {
      submit(watch.nameOf(job), random);
    }
  }

  private void stopAndWithdraw(JobInfo job, Random random)
      throws InterruptedException, IOException {
    stop(job);
    TimeUnit.MILLISECONDS.sleep(pick(random, List.of(0, 0, 50, 400)));
    send("withdraw stop", job, "", JobClient::takeBackStop);
  }

  private void restart(JobInfo job, Random unused) throws InterruptedException, IOException {
    checkContinuation(watch.nameOf(job), "a restart", send("restart", job, "", JobClient::restart));
  }

  /** After a failure, a job waits for its restart delay, in which another could take its slots. */
  private void failTask(JobInfo job, Random unused) throws IOException {
    Files.writeString(VersionedLedger.failureTrigger(watch.nameOf(job).output()), "");
  }

  private void checkpoint(JobInfo job, Random random) throws InterruptedException, IOException {
    if (random.nextBoolean()) {
      send("checkpoint", job, "full", JobClient::triggerFullCheckpoint);
    } else {
      send("checkpoint", job, "incremental", JobClient::triggerCheckpoint);
    }
  }

  /** Aborts the newest checkpoint in progress, of whatever kind. If there is none, requests one. */
  private void abortCheckpoint(JobInfo job, Random unused)
      throws InterruptedException, IOException {
    Optional<Long> open = job.running().stream().max(Long::compare);
    if (open.isEmpty()) {
      open =
          send("checkpoint", job, "full", JobClient::triggerFullCheckpoint)
              .result()
              .map(Accepted.Checkpoint::checkpointId);
    }
    if (open.isPresent()) {
      long id = open.get();
      send("abort", job, id, client -> client.abortCheckpoint(id, "chaos"));
    }
  }

  private void changeSettings(JobInfo job, Random random) throws InterruptedException, IOException {
    long lowest = 1L + random.nextInt(2);
    List<Map<String, Long>> changes =
        List.of(
            Map.of("standbyCopies", 0L),
            Map.of("standbyCopies", 1L),
            Map.of("retained", 1L + random.nextInt(3), "maxConcurrent", 1L + random.nextInt(4)),
            Map.of("alignmentTimeoutMillis", pick(random, List.of(-1L, 0L, 500L))),
            Map.of("minParallelism", 1L, "maxParallelism", (long) MAX_READERS),
            Map.of("minParallelism", lowest, "maxParallelism", lowest + random.nextInt(2)),
            Map.of("minParallelism", 1L, "maxParallelism", 0L));
    set(job, pick(random, changes));
  }

  void set(JobInfo job, Map<String, Long> settings) throws InterruptedException, IOException {
    send("settings", job, new TreeMap<>(settings), client -> client.changeSettings(settings));
  }

  /** The job may be any ended one, so it may be far older than the output of its name. */
  private void commandForEndedJob(Random random) throws InterruptedException, IOException {
    JobAction action =
        pick(
            random,
            List.<JobAction>of(
                this::restart,
                this::restart,
                this::restart,
                this::upgradeToGoodVersion,
                this::rescale,
                this::savepoint,
                this::checkpoint,
                this::changeSettings,
                this::stopAndWithdraw,
                (job, unused) -> send("cancel", job, "", JobClient::cancel)));
    List<JobInfo> ended = watch.jobs().stream().filter(JobInfo::hasEnded).toList();
    if (!ended.isEmpty()) {
      action.run(pick(random, ended), random);
    }
  }

  /**
   * Deletes a savepoint from which its name will never have to continue, because the name has a
   * newer checkpoint. The ids of checkpoints keep growing from one job of a name to the next.
   */
  private void deleteUnneededSavepoint() throws InterruptedException, IOException {
    Map<String, Long> newest = new HashMap<>();
    watch.jobs().forEach(job -> newest.merge(job.name(), job.lastCompleted(), Math::max));
    var unused = deleteSavepoint(one -> one.checkpoint() < newest.getOrDefault(one.jobName(), 0L));
  }

  /** Deletes the oldest such savepoint, and returns whether there was one and it is deleted. */
  boolean deleteSavepoint(Predicate<SavepointCheck.Savepoint> suitable)
      throws InterruptedException, IOException {
    Optional<SavepointCheck.Savepoint> chosen = watch.savepoints().beginDeletion(suitable);
    if (chosen.isEmpty()) {
      return false;
    }
    SavepointCheck.Savepoint one = chosen.get();
    boolean accepted =
        requests
            .command(
                "delete savepoint",
                one.name() + " of job " + one.job(),
                client -> client.job(one.job()).deleteSavepoint(one.name()))
            .accepted();
    watch.savepoints().endDeletion(one, accepted);
    return accepted;
  }

  /** Only a small job fits the pool with one agent, so the job shrinks first. */
  private void changePool(JobInfo job, Random unused) throws InterruptedException, IOException {
    boolean leaves = job.pool().isEmpty();
    if (leaves) {
      rescale(job, 1, 1);
      long deadline = System.nanoTime() + STOP_WAIT.toNanos();
      while (Watch.isChanging(requests.read(client -> client.job(job.id()).info()))
          && System.nanoTime() - deadline < 0) {
        TimeUnit.MILLISECONDS.sleep(200);
      }
    }
    move(job, leaves ? PoolCheck.APART : PoolCheck.DEFAULT);
  }

  void move(JobInfo job, String pool) throws InterruptedException, IOException {
    watch.pools().aboutToMove(job);
    send("move", job, pool, client -> client.moveToPool(pool));
  }

  private void drainAndUndrain(Random random) throws InterruptedException, IOException {
    String agent = pick(random, agents);
    requests.command("drain", agent, client -> client.drainAgent(agent));
    TimeUnit.MILLISECONDS.sleep(random.nextInt(12_000));
    requests.command("undrain", agent, client -> client.undrainAgent(agent));
  }

  private void transferLeadership() throws InterruptedException, IOException {
    String leader = requests.read(AdminClient::cluster).leaderId();
    requests.command("transfer", "from " + leader, client -> client.transferLeadershipFrom(leader));
  }

  /** A call of one job's routes. */
  private interface JobCall<T> {
    T with(JobClient job) throws InterruptedException;
  }

  @CanIgnoreReturnValue
  private <T> Requests.Answer<T> send(String kind, JobInfo job, Object details, JobCall<T> call)
      throws InterruptedException, IOException {
    String line = ("job " + job.id() + " (" + job.state() + ") " + details).strip();
    return requests.command(kind, line, client -> call.with(client.job(job.id())));
  }
}
