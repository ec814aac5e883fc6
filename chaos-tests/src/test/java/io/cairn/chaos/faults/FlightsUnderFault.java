package io.cairn.chaos.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.chaos.ExampleFiles;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.examples.flights.FlightDelays;
import io.cairn.examples.flights.verdict.CommittedOutput;
import io.cairn.examples.flights.verdict.ExpectedResults;
import io.cairn.examples.flights.verdict.OutputFiles;
import io.cairn.examples.flights.verdict.OutputVerdict;
import io.cairn.localcluster.Agents;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.process.history.HistoryEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The job {@code flight-delays} in a {@link FaultyCluster}, and Cairn's guarantees for it. */
final class FlightsUnderFault {
  static final int TASKS = 8;

  /** The checkpoint interval in milliseconds. */
  static final long INTERVAL = 1_500;

  /** This allows for two minutes of input on a busy machine. */
  private static final Duration FINISH_BOUND = Duration.ofMinutes(4);

  private static final JobSubmission.Policy POLICY =
      new JobSubmission.Policy(INTERVAL, 120_000, 3, 200);

  private final FaultyCluster cluster;
  private final Path output;
  private final long repeat;
  private final JobHandle job;

  private FlightsUnderFault(FaultyCluster cluster, Path output, long repeat, JobHandle job) {
    this.cluster = cluster;
    this.output = output;
    this.repeat = repeat;
    this.job = job;
  }

  /** Submits the job with this many rounds of 20,000 flights. It reads 2,500 per second. */
  static FlightsUnderFault submit(FaultyCluster cluster, long repeat) throws Exception {
    Agents.awaitRegistered(FaultyCluster.BOUND, cluster.admin(), cluster.agents().size());
    Path output = cluster.root().resolve("output");
    Map<String, String> arguments =
        Map.of(
            "input", ExampleFiles.FLIGHTS.toUri().toString(),
            "output", output.toUri().toString(),
            "repeat", String.valueOf(repeat),
            "parallelism", "2",
            "ratePerSecond", "2500");
    JobSubmission submission =
        new JobSubmission(
            ExampleFiles.jar(), FlightDelays.class.getName(), "flights", arguments, POLICY);
    JobHandle job = JobHandle.submit(cluster, submission);
    return new FlightsUnderFault(cluster, output, repeat, job);
  }

  JobHandle job() {
    return job;
  }

  /** Returns why checkpoints were aborted, newest first, and why the job last restarted. */
  List<String> reasons() throws InterruptedException {
    List<String> reasons = new ArrayList<>();
    for (CheckpointInfo checkpoint : job.client().checkpoints(100).checkpoints()) {
      if (!checkpoint.reason().isEmpty()) {
        reasons.add(checkpoint.reason());
      }
    }
    reasons.add(job.info().reason());
    return reasons;
  }

  /** Returns the newest checkpoint that a coordinator has seen completed, or 0. */
  long newestCompleted(String coordinator) throws IOException {
    return checkpointEvents(coordinator).stream()
        .filter(event -> event.text("state").equals("COMPLETED"))
        .mapToLong(event -> event.number("checkpoint"))
        .max()
        .orElse(0);
  }

  private List<HistoryEvent> checkpointEvents(String coordinator) throws IOException {
    return cluster.history(coordinator).stream()
        .filter(event -> event.kind().equals("checkpoint") && event.number("job") == job.id())
        .toList();
  }

  /** Waits for a checkpoint with some of its acks in the log of the leader, and not all. */
  long awaitSomeAcks(String leader) {
    long[] found = {0};
    Await.until(
        FaultyCluster.BOUND,
        () -> {
          List<HistoryEvent> history = cluster.history(leader);
          long newest =
              history.stream()
                  .filter(e -> e.kind().equals("acks") && e.number("job") == job.id())
                  .mapToLong(e -> e.number("checkpoint"))
                  .max()
                  .orElse(0);
          long acks =
              history.stream()
                  .filter(e -> e.kind().equals("acks") && e.number("checkpoint") == newest)
                  .flatMapToInt(e -> e.numbers("tasks"))
                  .count();
          found[0] = newest;
          return newest > 1
              && acks < TASKS
              && checkpointEvents(leader).stream()
                  .noneMatch(
                      e ->
                          e.number("checkpoint") == newest
                              && !e.text("state").equals("TRIGGERED")
                              && !e.text("state").equals("IN_PROGRESS")
                              && e.number("acks") >= TASKS);
        },
        () -> "a checkpoint with some of its acks; the newest is " + found[0]);
    return found[0];
  }

  /** Waits until a coordinator has seen this checkpoint, or a later one, completed. */
  void awaitCompleted(String coordinator, long checkpoint) {
    Await.until(
        FaultyCluster.BOUND,
        () -> newestCompleted(coordinator) >= checkpoint,
        () -> "checkpoint " + checkpoint + " completed, as " + coordinator + " sees it");
  }

  /** Waits until another two checkpoints have completed. */
  void awaitProgress(List<String> among) throws IOException {
    String leader = cluster.leader(among);
    awaitCompleted(leader, newestCompleted(leader) + 2);
  }

  /** Returns whether a coordinator has completed this checkpoint under its id. */
  boolean completed(String coordinator, long checkpoint) throws IOException {
    return checkpointEvents(coordinator).stream()
        .anyMatch(e -> e.number("checkpoint") == checkpoint && e.text("state").equals("COMPLETED"));
  }

  /** Returns the state of a checkpoint as one coordinator knows it. */
  String stateOf(long checkpoint, String coordinator) throws InterruptedException {
    return cluster.admin(List.of(coordinator)).job(job.id()).checkpoint(checkpoint).state();
  }

  /** Waits for the job's end; nothing was aborted, no task restarted, the output is exact. */
  void assertUnharmed() throws Exception {
    cluster.awaitEqual();
    for (String coordinator : cluster.coordinators()) {
      assertEquals(
          List.of(),
          checkpointEvents(coordinator).stream()
              .filter(event -> event.text("state").equals("ABORTED"))
              .toList(),
          "checkpoints aborted, as " + coordinator + " sees it");
    }
    assertEquals(1, job.attempt(), "no task was restarted");
    assertExact();
  }

  /** Waits for the job's end; the output is exact. */
  void assertExact() throws Exception {
    job.within(FINISH_BOUND).awaitFinished();
    OutputVerdict verdict =
        OutputVerdict.of(
            ExpectedResults.of(ExampleFiles.FLIGHTS, repeat, false),
            CommittedOutput.read(OutputFiles.local(output.resolve("committed"))));
    assertTrue(verdict.exact(), verdict.summary() + " " + verdict.first());
    assertTrue(verdict.updates() > 0, "there is output at all");
  }
}
