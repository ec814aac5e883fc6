package io.cairn.chaos;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.admin.JobSubmission;
import io.cairn.examples.flights.FlightDelays;
import io.cairn.examples.flights.verdict.CommittedOutput;
import io.cairn.examples.flights.verdict.ExpectedResults;
import io.cairn.examples.flights.verdict.OutputFiles;
import io.cairn.examples.flights.verdict.OutputVerdict;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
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
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Real processes that run the job {@code flight-delays} on real input: three coordinators, two
 * agents, a directory as the store. Agent a2 uploads slowly, so that every checkpoint is for a
 * while one with some acks and not all.
 */
final class FlightDelaysRun implements AutoCloseable {

  static final Duration BOUND = Duration.ofSeconds(90);

  /** For a whole input, which takes half a minute where nothing else runs. */
  private static final Duration FINISH_BOUND = Duration.ofMinutes(4);

  /** Rounds of the input for a job that goes on until the test is over. */
  static final long ENDLESS = 100_000;

  private static final long REPEAT = 2;
  private static final int PARALLELISM = 2;

  /** A round takes eight seconds. */
  private static final long FLIGHTS_PER_SECOND = 2_500;

  /** Where nobody waits for the end: more would only take processors from what is looked at. */
  private static final long FLIGHTS_PER_SECOND_ENDLESS = 500;

  private static final long SLOW_UPLOAD_BYTES_PER_SECOND = 60_000;

  /** A checkpoint every two seconds. */
  static final JobSubmission.Policy PERIODIC = new JobSubmission.Policy(2_000, 120_000, 3, 200);

  /** None but those that a test asks for, and the last. */
  static final JobSubmission.Policy ON_REQUEST = new JobSubmission.Policy(0, 120_000, 3, 200);

  private final LocalCluster cluster;
  private final Path jar;
  private final long repeat;
  private final JobSubmission.Policy policy;
  private final URI output;
  private long jobId;

  private FlightDelaysRun(
      LocalCluster cluster, Path jar, long repeat, JobSubmission.Policy policy, URI output) {
    this.cluster = cluster;
    this.jar = jar;
    this.repeat = repeat;
    this.policy = policy;
    this.output = output;
  }

  /** Starts the processes and submits the job. */
  static FlightDelaysRun start(String name) throws Exception {
    return start(name, REPEAT);
  }

  /** As {@link #start(String)}, with so many rounds of the input. */
  static FlightDelaysRun start(String name, long repeat) throws Exception {
    return start(slow(name), repeat, PERIODIC);
  }

  /** The cluster of {@link #start(String)}. */
  static ClusterPlan slow(String name) {
    return ClusterPlan.small(name, ClusterPlan.Store.FILE, false)
        .withUploadLimits(Map.of("a2", SLOW_UPLOAD_BYTES_PER_SECOND));
  }

  /** As {@link #start(String, long)}, of a plan and with a policy of its own. */
  static FlightDelaysRun start(ClusterPlan plan, long repeat, JobSubmission.Policy policy)
      throws Exception {
    return start(plan, new Unhurried(), repeat, policy);
  }

  /** The same in other surroundings. */
  static FlightDelaysRun start(
      ClusterPlan plan, Surroundings surroundings, long repeat, JobSubmission.Policy policy)
      throws Exception {
    return start(plan, surroundings, ExampleFiles.jar(), repeat, policy);
  }

  /** The same with the output elsewhere. */
  static FlightDelaysRun start(
      ClusterPlan plan, URI output, long repeat, JobSubmission.Policy policy) throws Exception {
    LocalCluster cluster = LocalCluster.create(plan, new Unhurried(), System.out::println);
    return begun(new FlightDelaysRun(cluster, ExampleFiles.jar(), repeat, policy, output));
  }

  /** The same with the job of another jar. */
  static FlightDelaysRun start(
      ClusterPlan plan,
      Surroundings surroundings,
      Path jar,
      long repeat,
      JobSubmission.Policy policy)
      throws Exception {
    LocalCluster cluster = LocalCluster.create(plan, surroundings, System.out::println);
    URI output = cluster.directory().resolve("output").toUri();
    return begun(new FlightDelaysRun(cluster, jar, repeat, policy, output));
  }

  private static FlightDelaysRun begun(FlightDelaysRun run) throws Exception {
    try {
      run.cluster.start();
      run.submit(JobSubmission.Restore.FRESH, PARALLELISM);
      return run;
    } catch (Exception | AssertionError e) {
      run.close();
      throw e;
    }
  }

  /** Submits the job again, which has ended, from a savepoint; from now on that one is meant. */
  void submitFrom(String savepoint) throws IOException, InterruptedException {
    submit(new JobSubmission.Restore(savepoint, List.of()), PARALLELISM);
  }

  /** Submits the job again, which has ended, by its name; from now on that one is meant. */
  void continueAt(int parallelism) throws IOException, InterruptedException {
    submit(new JobSubmission.Restore("", List.of()), parallelism);
  }

  private void submit(JobSubmission.Restore restore, int parallelism)
      throws IOException, InterruptedException {
    Map<String, String> arguments =
        Map.of(
            "input", ExampleFiles.FLIGHTS.toUri().toString(),
            "output", output.toString(),
            "repeat", String.valueOf(repeat),
            "parallelism", String.valueOf(parallelism),
            "ratePerSecond",
                String.valueOf(
                    repeat == ENDLESS ? FLIGHTS_PER_SECOND_ENDLESS : FLIGHTS_PER_SECOND));
    JobSubmission submission =
        new JobSubmission(
            jar, FlightDelays.class.getName(), FlightDelays.NAME, arguments, policy, restore);
    jobId = submission.send(cluster.admin()).path("jobId").asLong();
  }

  long jobId() {
    return jobId;
  }

  LocalCluster cluster() {
    return cluster;
  }

  /** Every event of the job in the histories of these processes, each process's in its order. */
  List<HistoryEvent> events(List<String> processes, Predicate<HistoryEvent> wanted)
      throws IOException {
    List<HistoryEvent> events = new ArrayList<>();
    for (String process : processes) {
      HistoryReader.read(cluster.history(process)).stream()
          .filter(event -> event.number("job") == jobId)
          .filter(wanted)
          .forEach(events::add);
    }
    return events;
  }

  /** The id of the coordinator that leads now; waits for one. */
  String leader() {
    return Leaders.await(BOUND, cluster.admin(), cluster.coordinators());
  }

  /** The admin address of a coordinator that does not lead. */
  HostPort follower() {
    List<String> ids = cluster.coordinators();
    return cluster.adminAddresses().get((ids.indexOf(leader()) + 1) % ids.size());
  }

  /** What the admin API says of the job. */
  com.fasterxml.jackson.databind.JsonNode job() throws InterruptedException {
    return cluster.admin().get("jobs/" + jobId);
  }

  /** Asks for a checkpoint; its id. */
  long trigger() throws InterruptedException {
    ObjectNode body =
        JsonNodeFactory.instance
            .objectNode()
            .put("requestId", UUID.randomUUID().toString())
            .put("mode", "incremental");
    return cluster
        .admin()
        .post("jobs/" + jobId + "/checkpoints", body)
        .path("checkpointId")
        .asLong();
  }

  /** Two checkpoints on request: then state is there, and uploads are incremental. */
  void warmUp() throws InterruptedException {
    Await.until(
        BOUND,
        () -> job().path("state").asText().equals("RUNNING"),
        () -> "the job runs; dead processes: " + cluster.dead());
    for (int i = 0; i < 2; i++) {
      long warm = trigger();
      Await.until(
          BOUND,
          () -> job().path("lastCompleted").asLong() >= warm,
          () -> "checkpoint " + warm + " COMPLETED");
    }
  }

  /** Waits until the job has ended by itself. */
  void awaitFinished() {
    Await.until(
        FINISH_BOUND,
        () -> job().path("state").asText().equals("FINISHED"),
        () -> "the job FINISHED; dead processes: " + cluster.dead());
  }

  /** Compares the committed output with a direct computation. */
  OutputVerdict verdict() throws IOException {
    return OutputVerdict.of(
        ExpectedResults.of(ExampleFiles.FLIGHTS, repeat, false), CommittedOutput.read(files()));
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
