package io.cairn.changes;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.agent.Directories;
import io.cairn.agent.upgrade.DirectChecks;
import io.cairn.api.JobArguments;
import io.cairn.chaos.faults.servers.FaultyServer.Result;
import io.cairn.cli.CairnMain;
import io.cairn.coordinator.admin.DirectRoutes;
import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.JobPlans;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.SteppedLeader;
import io.cairn.coordinator.leader.agents.UnfencedAttempt;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskHealth;
import io.cairn.coordinator.session.AgentMessages;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.protocol.v1.PlanAnswer;
import io.cairn.protocol.v1.PlanQuestion;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.UploadSettings;
import io.cairn.storage.state.database.StateResources;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * A cluster in virtual time. The commands, the routes, the state machine, the leader's decisions,
 * the checks, the tasks and their state stores are the shipped ones. Raft, the network and the
 * loading of jars are left out. It works only in the class loader of {@link VirtualTime}.
 */
public final class SimulatedCluster implements Testbed {
  private static final Duration TICK = Duration.ofMillis(100);
  private static final String ADDRESS = "127.0.0.1:1";
  private static final CommandLine CAIRN = CairnMain.commandLine();
  private static volatile SimulatedCluster current;

  private final LiveProgress live = new LiveProgress();
  private final SteppedLeader leader = new SteppedLeader(live);
  private final AdminClient client = AdminClient.of(List.of(ADDRESS));
  private final Random random;
  private final SimulatedAttempt.Host host;
  private final SimulatedJob job;
  private final DirectRoutes routes;
  private final DirectChecks checks;
  private SimulatedAttempt attempt;
  private long stuckMillis;

  /** Whether the running attempt has made a call to the store of upserts that hangs. */
  private boolean hasHungCall;

  private SimulatedCluster(long seed, StateResources resources) throws Exception {
    Path work = Files.createTempDirectory("cairn-changes-");
    BlobStore store = new InMemoryBlobStore();
    random = new Random(seed);
    host =
        new SimulatedAttempt.Host(
            store, new SegmentUploader(store, UploadSettings.ofBytesPerSecond(0)), resources, work);
    job = new SimulatedJob(work.resolve("output"));
    routes = new DirectRoutes(leader, store, live);
    checks = new DirectChecks(store, resources, work);
    new JarOutputStream(Files.newOutputStream(code().jar()), new Manifest()).close();
  }

  /**
   * Runs some seeds, prints what they have done, and returns the failure of each that has failed.
   *
   * @param upserts whether the seeds are those of {@link OrderRun} instead of {@link ChangeRun}
   */
  public static List<String> run(boolean upserts, long firstSeed, int seeds, int maxFailures)
      throws Exception {
    List<String> failures = new ArrayList<>();
    Tally tally = new Tally();
    try (StateResources resources = StateResources.ofDefaultSizes()) {
      for (long seed = firstSeed;
          seed < firstSeed + seeds && failures.size() < maxFailures;
          seed++) {
        tally.add("seeds");
        current = new SimulatedCluster(seed, resources);
        current.host.uploader().start();
        try {
          if (upserts) {
            new OrderRun(seed, current, tally).run();
          } else {
            new ChangeRun(seed, current, tally).run();
          }
        } catch (AssertionError e) {
          failures.add(e.getMessage());
        } finally {
          current.close();
        }
      }
    }
    System.out.println("from seed " + firstSeed + ": " + tally);
    return failures;
  }

  /** Returns the cluster of the seed that is running. */
  public static SimulatedCluster current() {
    return current;
  }

  SimulatedJob job() {
    return job;
  }

  long elapsedMillis() {
    return leader.state().elapsedMillis();
  }

  /** Answers a request of a client, and the questions that it causes for an agent. */
  public Reply answer(String path, byte[] body) throws Exception {
    if (path.startsWith("jars")) {
      return Reply.ok(
          new Accepted.Upload(
              HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(body))));
    }
    CompletableFuture<Reply> reply = routes.answer(path, new String(body, StandardCharsets.UTF_8));
    while (!reply.isDone()) {
      for (JobPlans.Question question : live.plans().next(SteppedLeader.AGENT, "default")) {
        PlanAnswer answer = checks.answer(RecordCodec.encode(question, PlanQuestion.parser()), job);
        pass(TICK.multipliedBy(random.nextInt(3))); // The job goes on during a check.
        live.plans().answered(question.number(), RecordCodec.decode(JobPlans.Answer.class, answer));
      }
    }
    return reply.get();
  }

  @Override
  public Code code() {
    return new Code(directory().resolve("job.jar"), SimulatedJob.class.getName(), Map.of());
  }

  @Override
  public Path directory() {
    return host.work();
  }

  @Override
  public AdminClient client() {
    return client;
  }

  @Override
  public Result cairn(List<String> words) {
    StringWriter text = new StringWriter();
    CAIRN.setOut(new PrintWriter(text)).setErr(new PrintWriter(text));
    int code =
        CAIRN.execute(
            Stream.concat(words.stream(), Stream.of("--coordinators", ADDRESS))
                .toArray(String[]::new));
    return new Result(code, text.toString());
  }

  @Override
  public void set(Conditions conditions) {
    job.set(conditions);
  }

  @Override
  public List<String> committed(String sink) throws IOException {
    return job.committed(sink);
  }

  @Override
  public void pass(Duration time) throws Exception {
    for (long left = time.toMillis(); left > 0; left -= TICK.toMillis()) {
      stepAgent();
      leader.step(TICK.toMillis());
    }
  }

  private void stepAgent() throws Exception {
    ClusterState state = leader.state();
    JobState newest = state.lastJob() == 0 ? null : state.job(new JobId(state.lastJob()));
    boolean runs = newest != null && newest.status().hasLiveAttempt();
    if (attempt != null && !(runs && attempt.isOf(newest))) {
      attempt.stop();
      attempt = null;
      job.upserts().answerNewCalls();
    }
    if (job.upserts().hungCalls() == 0) {
      leader.setUnfenced(List.of());
    }
    if (!runs) {
      return;
    }
    if (attempt == null) {
      attempt = new SimulatedAttempt(AgentMessages.deploy(state, newest).orElseThrow(), host);
      attempt.start(job, newest, state.wallMillis());
      stuckMillis = 0;
      hasHungCall = false;
    }
    int version = Version.parse(newest.spec().arguments().get(CountedJob.VERSION)).number();
    if (job.conditions(JobArguments.none()).hanging() == version
        || (hasHungCall && job.upserts().hungCalls() > 0)) {
      stuckMillis += TICK.toMillis();
    } else {
      stuckMillis = 0;
      job.answerCalls(random::nextBoolean);
      int hung = job.upserts().hungCalls();
      attempt.step(AgentMessages.view(state, newest), TICK, state.wallMillis(), random);
      hasHungCall = job.upserts().hungCalls() > hung;
      if (hasHungCall) {
        attempt.takeReports(); // A task in a call reports nothing, and this attempt is replaced.
        long number = newest.attemptNumber().value();
        leader.setUnfenced(
            List.of(new UnfencedAttempt(newest.id().value(), newest.spec().name(), number, 0)));
      }
    }
    var still = new TaskCounters.Still(stuckMillis, TaskCounters.Doing.WORKING, 0, stuckMillis, "");
    live.tasks()
        .put(
            newest.id(),
            0,
            new TaskCounters(
                newest.attemptNumber().value(),
                0,
                0,
                elapsedMillis(),
                0,
                0,
                still,
                null,
                null,
                0,
                TaskHealth.NONE));
    leader.apply(attempt.takeReports());
  }

  private void close() throws Exception {
    if (attempt != null) {
      attempt.stop();
    }
    routes.close();
    host.uploader().close();
    Directories.delete(host.work());
  }
}
