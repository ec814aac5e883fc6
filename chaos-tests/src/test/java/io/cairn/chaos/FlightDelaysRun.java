package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Restore;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.examples.flights.FlightDelays;
import io.cairn.examples.flights.verdict.CommittedOutput;
import io.cairn.examples.flights.verdict.ExpectedResults;
import io.cairn.examples.flights.verdict.OutputFiles;
import io.cairn.examples.flights.verdict.OutputVerdict;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.Leaders;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Surroundings;
import io.cairn.process.HostPort;
import io.cairn.process.history.HistoryEvent;
import io.cairn.process.history.HistoryReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A cluster of real processes that runs the job {@code flight-delays} on real input. By default it
 * has three coordinators, two agents, and a directory as its store. The agent a2 uploads slowly, so
 * each checkpoint has only some of its acks for a while.
 */
final class FlightDelaysRun implements AutoCloseable {

  static final Duration BOUND = JobHandle.BOUND;

  /** The time limit for the whole input, which takes half a minute on an idle machine. */
  private static final Duration FINISH_BOUND = Duration.ofMinutes(4);

  /** The number of rounds of the input for a job that runs until the test is over. */
  static final long ENDLESS = 100_000;

  private static final long REPEAT = 2;
  private static final int PARALLELISM = 2;

  /** A round takes eight seconds. */
  private static final long FLIGHTS_PER_SECOND = 2_500;

  /** An endless job reads slowly, to leave the processors to what the test examines. */
  private static final long FLIGHTS_PER_SECOND_ENDLESS = 500;

  private static final long FLIGHTS_PER_SECOND_IN_A_HURRY = 50_000;

  private static final long SLOW_UPLOAD_BYTES_PER_SECOND = 60_000;

  /** Takes a checkpoint every two seconds. */
  static final JobSubmission.Policy PERIODIC = new JobSubmission.Policy(2_000, 120_000, 3, 200);

  /** Takes only the checkpoints that a test requests, and the final one. */
  static final JobSubmission.Policy ON_REQUEST = new JobSubmission.Policy(0, 120_000, 3, 200);

  private final LocalCluster cluster;
  private Path jar;
  private final long repeat;
  private final JobSubmission.Policy policy;
  private final URI output;
  private long flightsPerSecond;
  private JobHandle job;

  private FlightDelaysRun(
      LocalCluster cluster, Path jar, long repeat, JobSubmission.Policy policy, URI output) {
    this.cluster = cluster;
    this.jar = jar;
    this.repeat = repeat;
    this.policy = policy;
    this.output = output;
    this.flightsPerSecond = repeat == ENDLESS ? FLIGHTS_PER_SECOND_ENDLESS : FLIGHTS_PER_SECOND;
  }

  /** Starts the processes and submits the job. */
  static FlightDelaysRun start(String name) throws Exception {
    return start(name, REPEAT);
  }

  /** Works like {@link #start(String)}, with this many rounds of the input. */
  static FlightDelaysRun start(String name, long repeat) throws Exception {
    return start(slow(name), repeat, PERIODIC);
  }

  /** Returns the plan of the default cluster. */
  static ClusterPlan slow(String name) {
    return ClusterPlan.small(name, ClusterPlan.Store.FILE, false)
        .withUploadLimits(Map.of("a2", SLOW_UPLOAD_BYTES_PER_SECOND));
  }

  /** Works like {@link #start(String, long)}, with another plan and policy. */
  static FlightDelaysRun start(ClusterPlan plan, long repeat, JobSubmission.Policy policy)
      throws Exception {
    return start(plan, Unhurried.of(plan), repeat, policy);
  }

  /** Starts a run in other surroundings. */
  static FlightDelaysRun start(
      ClusterPlan plan, Surroundings surroundings, long repeat, JobSubmission.Policy policy)
      throws Exception {
    return start(plan, surroundings, ExampleFiles.jar(), repeat, policy);
  }

  /** Starts a run that writes its output to another place. */
  static FlightDelaysRun start(
      ClusterPlan plan, URI output, long repeat, JobSubmission.Policy policy) throws Exception {
    LocalCluster cluster = LocalCluster.create(plan, new Unhurried(), System.out::println);
    return begun(new FlightDelaysRun(cluster, ExampleFiles.jar(), repeat, policy, output));
  }

  /** Starts a run with the job of another jar. */
  static FlightDelaysRun start(
      ClusterPlan plan,
      Surroundings surroundings,
      Path jar,
      long repeat,
      JobSubmission.Policy policy)
      throws Exception {
    return begun(planned(plan, surroundings, jar, repeat, policy));
  }

  /**
   * Starts a run on an older release, with its command and its jar. The job reads as slowly as an
   * endless one, until {@link #hurryToTheEnd}.
   */
  static FlightDelaysRun startOn(
      TwoReleases older, ClusterPlan plan, long repeat, long intervalMillis) throws Exception {
    FlightDelaysRun run = planned(plan, older, older.examples(), repeat, PERIODIC);
    run.flightsPerSecond = FLIGHTS_PER_SECOND_ENDLESS;
    List<String> words =
        new ArrayList<>(
            List.of(
                "job", "submit", run.jar.toString(), "--class=" + FlightDelays.class.getName()));
    words.addAll(List.of("--name=" + FlightDelays.NAME, "--interval=" + intervalMillis));
    run.arguments(PARALLELISM).forEach((key, value) -> words.add("--set=" + key + "=" + value));
    try {
      run.cluster.start();
      older.cairn(run.cluster, words);
      run.job = JobHandle.of(run.cluster, FlightDelays.NAME);
      return run;
    } catch (Exception | AssertionError e) {
      run.close();
      throw e;
    }
  }

  /** Continues a job that has failed with this release's jar, as the changelog tells users to. */
  void continueRebuilt() throws IOException, InterruptedException {
    jar = ExampleFiles.jar();
    continueAt(PARALLELISM);
  }

  private static FlightDelaysRun planned(
      ClusterPlan plan,
      Surroundings surroundings,
      Path jar,
      long repeat,
      JobSubmission.Policy policy)
      throws Exception {
    LocalCluster cluster = LocalCluster.create(plan, surroundings, System.out::println);
    URI output = cluster.directory().resolve("output").toUri();
    return new FlightDelaysRun(cluster, jar, repeat, policy, output);
  }

  private static FlightDelaysRun begun(FlightDelaysRun run) throws Exception {
    try {
      run.cluster.start();
      run.submit(Restore.FRESH, PARALLELISM);
      return run;
    } catch (Exception | AssertionError e) {
      run.close();
      throw e;
    }
  }

  /** Submits a successor of the ended job, which starts from a savepoint. */
  void submitFrom(String savepoint) throws IOException, InterruptedException {
    submit(new Restore(savepoint, List.of()), PARALLELISM);
  }

  /** Submits a successor of the ended job, which starts from that job's newest checkpoint. */
  void continueAt(int parallelism) throws IOException, InterruptedException {
    submit(new Restore("", List.of()), parallelism);
  }

  /** Restores the job of a lost cluster from the root of its store. */
  void restoreFrom(String root) {
    CliResult restored =
        CliResult.at(cluster, List.of("job", "restore", root, "--job", FlightDelays.NAME));
    assertEquals(0, restored.exit(), restored.toString());
    job = JobHandle.of(cluster, FlightDelays.NAME);
  }

  /** Cancels the job, and lets a successor read the rest of the input as fast as it can. */
  void hurryToTheEnd() throws IOException, InterruptedException {
    job.cancel();
    flightsPerSecond = FLIGHTS_PER_SECOND_IN_A_HURRY;
    continueAt(PARALLELISM);
    awaitFinished();
  }

  private Map<String, String> arguments(int parallelism) {
    return Map.of(
        "input", ExampleFiles.FLIGHTS.toUri().toString(),
        "output", output.toString(),
        "repeat", String.valueOf(repeat),
        "parallelism", String.valueOf(parallelism),
        "ratePerSecond", String.valueOf(flightsPerSecond));
  }

  private void submit(Restore restore, int parallelism) throws IOException, InterruptedException {
    JobSubmission submission =
        new JobSubmission(
            jar,
            FlightDelays.class.getName(),
            FlightDelays.NAME,
            arguments(parallelism),
            policy,
            restore);
    job = JobHandle.submit(cluster, submission);
  }

  /** Returns the job that was submitted last. */
  JobHandle job() {
    return job;
  }

  LocalCluster cluster() {
    return cluster;
  }

  /** Returns the job's events in the histories of these processes, one process after another. */
  List<HistoryEvent> events(List<String> processes, Predicate<HistoryEvent> wanted)
      throws IOException {
    List<HistoryEvent> events = new ArrayList<>();
    for (String process : processes) {
      HistoryReader.read(cluster.history(process)).stream()
          .filter(event -> event.number("job") == job.id())
          .filter(wanted)
          .forEach(events::add);
    }
    return events;
  }

  /** Waits until there is a leader, and returns its id. */
  String leader() {
    return Leaders.await(BOUND, cluster.admin(), cluster.coordinators());
  }

  /** Returns the admin address of a follower. */
  HostPort follower() {
    List<String> ids = cluster.coordinators();
    return cluster.adminAddresses().get((ids.indexOf(leader()) + 1) % ids.size());
  }

  /** Takes two checkpoints, so that the job has state and later uploads are incremental. */
  void warmUp() {
    job.awaitCompleted(job.triggerCheckpoint());
    job.awaitCompleted(job.triggerCheckpoint());
  }

  /** Waits until the job has ended by itself. */
  void awaitFinished() {
    job.within(FINISH_BOUND).awaitFinished();
  }

  /** Compares the committed output with a direct computation. */
  OutputVerdict verdict() throws IOException {
    return OutputVerdict.of(
        ExpectedResults.of(ExampleFiles.FLIGHTS, repeat, false), CommittedOutput.read(files()));
  }

  /** Checks that there is committed output, and that it equals a direct computation. */
  void assertExact() throws IOException {
    OutputVerdict verdict = verdict();
    assertTrue(verdict.exact(), verdict.summary() + " " + verdict.first());
    assertTrue(verdict.updates() > 0, "the job has output");
  }

  private OutputFiles files() {
    return output.getScheme().equals("file")
        ? OutputFiles.local(Path.of(output).resolve("committed"))
        : HdfsFiles.in(URI.create(output + "/committed"));
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
