package io.cairn.chaos.operations;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.JobInfo;
import io.cairn.chaos.check.Verdict;
import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Surroundings;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One run of the suite. Three agents have three slots each, and two names compete for them. A
 * fourth agent is a pool of its own, which the jobs move to and from. One of the two has enough
 * state that its moves copy it first.
 *
 * <p>A round shuffles all {@linkplain Commands#ofOneRound actions} and some signals, and starts one
 * to three of them at a time. Then {@link RoundEnd} lets the cluster recover, and checks the
 * output. Meanwhile {@link Watch} checks what must hold at all times. Only one thread may use an
 * instance.
 */
public final class OperationsRun {
  private static final int SLOTS_OF_AGENT = 3;

  /** With 769 keys, this gives 12 MB of state. Moves copy a state of more than 8 MiB first. */
  private static final int LARGE_PAGE_BYTES = 16 << 10;

  private static final int SMALL_PAGE_BYTES = 16;
  private static final long SAMPLE_MILLIS = 300;
  private static final long INSPECTION_MILLIS = 2_000;

  /** Most steps wait this long for the jobs, or else most commands would be refused. */
  private static final Duration CALM_WAIT = Duration.ofSeconds(6);

  /**
   * The options of a run.
   *
   * @param minutes the time after which no further round starts, or 0 for no limit
   * @param rounds the number of rounds, or 0 for no limit
   * @param keep the directory for the log of the commands, and the logs of the processes
   */
  public record Options(long seed, double minutes, int rounds, Path keep) {
    /** Returns the command line that repeats this run. */
    public String command() {
      return "bin/chaos --suite operations"
          + (minutes > 0 ? " --minutes " + minutes : "")
          + (rounds > 0 ? " --rounds " + rounds : "")
          + " --seed "
          + seed;
    }
  }

  /**
   * The result of a run.
   *
   * @param rounds the number of rounds that were checked to their end
   * @param commands for each kind of command, how many were accepted of how many
   * @param signals how often each signal was sent
   */
  public record Result(
      List<Verdict> verdicts,
      int rounds,
      Map<String, String> commands,
      Map<String, Integer> signals) {}

  private final Options options;
  private final LocalCluster cluster;
  private final Consumer<String> progress;
  private final Findings findings;
  private final Requests requests;
  private final Signals signals;
  private final Watch watch;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private int rounds;

  private OperationsRun(
      Options options, LocalCluster cluster, Consumer<String> log, Consumer<String> progress) {
    this.options = options;
    this.cluster = cluster;
    this.progress = log.andThen(progress);
    this.findings = new Findings(this.progress);
    this.requests = new Requests(cluster.admin(), findings, log);
    this.signals = new Signals(cluster, findings, log);
    this.watch = new Watch(requests, findings, log);
  }

  /**
   * Executes a run to its end. Violations are part of the result; an exception means that the run
   * itself could not be carried out.
   *
   * @param progress receives a line for each round and each violation
   */
  public static Result execute(Options options, Consumer<String> progress) throws Exception {
    Path keep = Files.createDirectories(options.keep());
    ClusterPlan plan =
        ClusterPlan.small("cairn-operations", ClusterPlan.Store.FILE, false)
            .withAgents(List.of("a1", "a2", "a3"), SLOTS_OF_AGENT, List.of())
            .withPool(PoolCheck.APART, List.of(PoolCheck.AGENT_APART));
    try (PrintWriter file =
            new PrintWriter(Files.newBufferedWriter(keep.resolve("commands.log")), true);
        LocalCluster cluster = LocalCluster.create(plan, new FrequentSnapshots(), progress)) {
      try {
        cluster.start();
        Consumer<String> log = line -> file.println(Instant.now() + " " + line);
        return new OperationsRun(options, cluster, log, progress).execute();
      } finally {
        keepLogs(cluster, keep);
      }
    }
  }

  private static void keepLogs(LocalCluster cluster, Path keep) throws IOException {
    for (String name : cluster.pids().keySet()) {
      Map<Path, String> copies =
          Map.of(
              cluster.log(name), "logs/" + name + ".log",
              cluster.history(name), "histories/" + name + ".jsonl");
      for (Map.Entry<Path, String> copy : copies.entrySet()) {
        if (Files.exists(copy.getKey())) {
          Path target = keep.resolve(copy.getValue());
          Files.createDirectories(target.getParent());
          Files.copy(copy.getKey(), target, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  private Result execute() throws Exception {
    Path output = Files.createDirectories(cluster.directory().resolve("output"));
    watch.add(new JobName("large", 1, LARGE_PAGE_BYTES, output));
    watch.add(new JobName("small", 1, SMALL_PAGE_BYTES, output));
    Path jar = JobJar.of(VersionedLedger.class, cluster.directory());
    String sha256 = requests.read(client -> client.uploadJar(jar)).sha256();
    try {
      supervise(
          threads.submit(() -> runRounds(sha256)),
          threads.submit(() -> repeat(SAMPLE_MILLIS, watch::sample)),
          threads.submit(() -> repeat(INSPECTION_MILLIS, watch::inspect)));
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      while (cause instanceof ExecutionException) {
        cause = cause.getCause();
      }
      if (!(cause instanceof IOException || cause instanceof AdminException)) {
        throw e;
      }
      // A request without an answer, or a process that does not come back, ends the run.
      if (!(cause instanceof RoundEnd.NotRecovered) && signals.checkProcesses()) {
        findings.violated(Findings.Invariant.ANSWERS, String.valueOf(cause.getMessage()));
      }
    } finally {
      threads.shutdownNow();
      boolean unused = threads.awaitTermination(1, TimeUnit.MINUTES);
    }
    requests.checkCoverage();
    return new Result(findings.verdicts(), rounds, requests.tally(), signals.tally());
  }

  /** Returns when one of the threads has ended, or when a process has ended by itself. */
  private void supervise(Future<?>... running) throws InterruptedException, ExecutionException {
    while (signals.checkProcesses()) {
      for (Future<?> thread : running) {
        if (thread.isDone()) {
          var unused = thread.get();
          return;
        }
      }
      TimeUnit.MILLISECONDS.sleep(SAMPLE_MILLIS);
    }
  }

  private interface Look {
    void take() throws InterruptedException, IOException;
  }

  /** Repeats a look until the thread is interrupted. */
  private static Void repeat(long pauseMillis, Look look) throws InterruptedException, IOException {
    while (true) {
      look.take();
      TimeUnit.MILLISECONDS.sleep(pauseMillis);
    }
  }

  private int runRounds(String jarSha256) throws Exception {
    Commands commands = new Commands(requests, watch, findings, cluster.agents(), jarSha256);
    RoundEnd end = new RoundEnd(cluster, requests, watch, commands, findings);
    Random seeds = new Random(options.seed());
    long begun = System.nanoTime();
    long limit = (long) (options.minutes() * TimeUnit.MINUTES.toNanos(1));
    while ((options.rounds() == 0 || rounds < options.rounds())
        && (limit == 0 || System.nanoTime() - begun < limit)) {
      progress.accept("round " + (rounds + 1) + ": commands and signals");
      runActions(commands, new Random(seeds.nextLong()));
      Random random = new Random(seeds.nextLong());
      String victim = Commands.pick(random, cluster.agents());
      List<String> others = cluster.agents().stream().filter(one -> !one.equals(victim)).toList();
      progress.accept("round " + (rounds + 1) + ": recovery, first without " + victim);
      signals.disturb(victim, Signals.Kind.SIGKILL, () -> end.awaitFittingJobs(others));
      end.finishJobs(random);
      end.checkResults();
      // Most names live for several rounds, but even the shortest run retires one.
      if (rounds % 3 == 0) {
        end.retire(Commands.pick(new Random(seeds.nextLong()), watch.namesInUse()), random);
      }
      rounds++;
      progress.accept("round " + rounds + ": checked");
    }
    return rounds;
  }

  /** Starts the actions of a round in random steps, and returns when all of them have ended. */
  private void runActions(Commands commands, Random random) throws Exception {
    List<Commands.Action> actions = new ArrayList<>(commands.ofOneRound());
    for (Signals.Kind kind : Signals.Kind.values()) {
      actions.add(own -> signal(Commands.pick(own, cluster.agents()), kind, own));
      actions.add(own -> signal(coordinator(own), kind, own));
    }
    Collections.shuffle(actions, random);
    List<Future<?>> started = new ArrayList<>();
    while (!actions.isEmpty()) {
      keepNamesRunning(commands, new Random(random.nextLong()));
      if (started.isEmpty() || random.nextInt(3) > 0) {
        awaitCalm();
      }
      for (int left = 1 + random.nextInt(3); left > 0 && !actions.isEmpty(); left--) {
        Commands.Action action = actions.remove(actions.size() - 1);
        started.add(start(action, new Random(random.nextLong())));
      }
      TimeUnit.MILLISECONDS.sleep(300 + random.nextInt(1_200));
    }
    awaitAll(started);
    keepNamesRunning(commands, random);
  }

  /** Fails as soon as one action has failed, because others may wait for that one for ever. */
  private static void awaitAll(List<Future<?>> started)
      throws InterruptedException, ExecutionException {
    boolean allDone = false;
    while (!allDone) {
      TimeUnit.MILLISECONDS.sleep(SAMPLE_MILLIS);
      allDone = true;
      for (Future<?> action : started) {
        if (action.isDone()) {
          var unused = action.get();
        } else {
          allDone = false;
        }
      }
    }
  }

  private Future<?> start(Commands.Action action, Random random) {
    return threads.submit(
        () -> {
          TimeUnit.MILLISECONDS.sleep(Commands.pick(random, List.of(0, 0, 30, 200, 800)));
          action.run(random);
          return action;
        });
  }

  /**
   * Submits the names whose jobs have ended. It sometimes shrinks a job that waits for slots, or
   * else one name would be refused nearly everything for a whole round.
   */
  private void keepNamesRunning(Commands commands, Random random)
      throws InterruptedException, IOException {
    for (JobName name : watch.namesInUse()) {
      Optional<JobInfo> job = watch.newest(name).filter(one -> !one.hasEnded());
      if (job.isEmpty()) {
        commands.submit(name, random);
      } else if (job.get().waitsFor() != null && random.nextInt(4) == 0) {
        commands.rescale(job.get(), 1, 1);
      }
    }
  }

  /** Waits a while until each job runs without a change in progress, or waits for slots. */
  private void awaitCalm() throws InterruptedException, IOException {
    Predicate<JobInfo> calm =
        job ->
            job.hasEnded()
                || job.waitsFor() != null
                || (job.state().equals("RUNNING") && !Watch.isChanging(job));
    long deadline = System.nanoTime() + CALM_WAIT.toNanos();
    while (!watch.jobs().stream().allMatch(calm) && System.nanoTime() - deadline < 0) {
      TimeUnit.MILLISECONDS.sleep(SAMPLE_MILLIS);
    }
  }

  /** Chooses a coordinator, which is usually the leader. */
  private String coordinator(Random random) throws InterruptedException, IOException {
    String any = Commands.pick(random, cluster.coordinators());
    String leader = requests.read(AdminClient::cluster).leaderId();
    return random.nextInt(3) == 0 || leader.isEmpty() ? any : leader;
  }

  /** The shortest absence is within an agent's lease, and the others exceed it. */
  private void signal(String process, Signals.Kind kind, Random random)
      throws InterruptedException, IOException {
    long seconds = Commands.pick(random, List.of(1, 5, 10));
    signals.disturb(process, kind, () -> TimeUnit.SECONDS.sleep(seconds));
  }

  /** Makes Raft snapshots frequent, so that a restarted coordinator loads or installs one. */
  private static final class FrequentSnapshots implements Surroundings {
    private final Surroundings loopback = Surroundings.loopback();

    @Override
    public List<Address> ofCoordinator(String id) throws IOException {
      return loopback.ofCoordinator(id);
    }

    @Override
    public Address ofAgent(String id) throws IOException {
      return loopback.ofAgent(id);
    }

    @Override
    public String patience() {
      return "raft:\n  snapshotIntervalSeconds: 10\n";
    }
  }
}
