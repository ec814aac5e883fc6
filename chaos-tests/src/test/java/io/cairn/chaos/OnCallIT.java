package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.admin.answer.CheckpointHistory;
import io.cairn.admin.answer.JobInfo;
import io.cairn.localcluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Every command of whoever is woken at night, at a real cluster: during a checkpoint, while the
 * leader dies, with one coordinator down, and with no majority left.
 */
@Timeout(value = 8, unit = TimeUnit.MINUTES)
@Tag("full")
class OnCallIT {

  /** More than the documented delay, because other work may slow this machine down. */
  private static final Duration NO_HANG = Duration.ofSeconds(30);

  /** A submission waits this long for an election before it gives up. */
  private static final Duration SUBMISSION_WAIT = Duration.ofMinutes(1);

  private static final int PEOPLE = 6;

  private static final String NEW_MEMBER =
      "--raft 127.0.0.1:1 --session 127.0.0.1:2 --admin 127.0.0.1:3";

  private static final List<String> READS =
      List.of(
          "status",
          "health",
          "member list",
          "leader show",
          "agent list",
          "job list",
          "job show JOB",
          "job set JOB",
          "checkpoint list JOB",
          "checkpoint show JOB 1",
          "savepoint list JOB",
          "gc plan");
  private static final List<String> WRITES =
      List.of(
          "checkpoint trigger JOB",
          "checkpoint pause JOB",
          "checkpoint resume JOB",
          "checkpoint watch JOB",
          "checkpoint abort JOB 1 --yes",
          "savepoint create JOB night",
          "savepoint delete JOB night --yes",
          "job set JOB retained=4",
          "job rescale JOB --parallelism 1",
          "job restart JOB --yes",
          "job stop JOB --yes",
          "job cancel JOB --yes",
          "leader transfer --yes",
          "member remove c3 --yes",
          "member add c4 " + NEW_MEMBER,
          "member replace c3 c4 --yes " + NEW_MEMBER,
          "job submit JAR --class io.cairn.examples.wordcount.WordCount"
              + " --set input=file:///nowhere --set output=file:///nowhere",
          "agent drain a1",
          "gc run --yes");

  private final ObjectMapper json = new ObjectMapper();
  private final AtomicLong longest = new AtomicLong(); // milliseconds

  private CliResult run(FlightDelaysRun cluster, String command) throws IOException {
    String jar = ExampleFiles.jar().toAbsolutePath().toString();
    String result = command.replace("JOB", "" + cluster.job().id()).replace("JAR", jar);
    List<String> words = List.of(result.split(" ", -1));
    long begun = System.nanoTime();
    CliResult answer = CliResult.at(cluster.cluster(), words);
    Duration took = Duration.ofNanos(System.nanoTime() - begun);
    longest.accumulateAndGet(took.toMillis(), Math::max);
    Duration limit = command.startsWith("job submit") ? SUBMISSION_WAIT.plus(NO_HANG) : NO_HANG;
    assertTrue(took.compareTo(limit) < 0, command + " took " + took);
    return answer;
  }

  private void assertAnswers(FlightDelaysRun cluster) throws Exception {
    Await.until(FlightDelaysRun.BOUND, () -> run(cluster, "health").exit() == 0, () -> "all well");
    for (String command : READS) {
      CliResult table = run(cluster, command);
      assertEquals(0, table.exit(), table.toString());
      assertFalse(table.out().isBlank(), table.toString());
      CliResult parsed = run(cluster, command + " -o json");
      assertTrue(json.readTree(parsed.out()).isObject(), parsed.toString());
    }
  }

  private static CheckpointHistory checkpoints(FlightDelaysRun cluster)
      throws InterruptedException {
    return cluster.job().client().checkpoints(1_000);
  }

  /**
   * Returns whether the files of all subsumed checkpoints are deleted, which changes their state.
   */
  private static boolean isTidied(FlightDelaysRun cluster) throws InterruptedException {
    return checkpoints(cluster).checkpoints().stream()
        .noneMatch(one -> one.state().equals("SUBSUMED"));
  }

  /** Returns what a failover must not change, for a job that has no checkpoint in progress. */
  private static String history(FlightDelaysRun cluster) throws InterruptedException {
    JobInfo job = cluster.job().info();
    return checkpoints(cluster) + " " + job.counts() + " " + job.lastCompleted();
  }

  @Test
  void everyCommandAnswersWhateverHasHappened() throws Exception {
    try (FlightDelaysRun cluster =
        FlightDelaysRun.start("cairn-on-call", FlightDelaysRun.ENDLESS)) {
      cluster
          .job()
          .await(
              "a checkpoint is in progress after two completed ones",
              job -> job.lastCompleted() >= 2 && !job.running().isEmpty());
      assertAnswers(cluster);

      assertEquals(0, run(cluster, "checkpoint pause JOB").exit());
      Await.until(
          FlightDelaysRun.BOUND,
          () -> cluster.job().info().running().isEmpty() && isTidied(cluster),
          () -> "no checkpoint in progress, and the files of all old ones deleted");
      String before = history(cluster);
      String dead = cluster.leader();
      cluster.cluster().kill(dead);
      for (String command : READS) {
        CliResult during = run(cluster, command);
        assertTrue(during.exit() <= 1, during.toString());
        assertNotEquals("", during.output(), during.toString());
      }
      Await.until(
          FlightDelaysRun.BOUND,
          () -> !cluster.leader().equals(dead),
          () -> "another leader than " + dead);
      assertEquals(before, history(cluster), "a failover changes no digit");
      assertOneIsDown(cluster, dead);

      List<String> left = new ArrayList<>(cluster.cluster().coordinators());
      left.remove(dead);
      cluster.cluster().kill(left.get(0));
      assertNoMajority(cluster);
    }
    System.err.println("the command that took longest: " + longest + " ms");
  }

  private void assertOneIsDown(FlightDelaysRun cluster, String dead) throws Exception {
    CliResult status = run(cluster, "status");
    assertTrue(status.out().contains(" ! " + dead + ": does not answer"), status.toString());
    CliResult health = run(cluster, "health");
    assertEquals(1, health.exit(), health.toString());
    for (String command : READS) {
      CliResult output = run(cluster, command);
      assertFalse(output.out().isBlank(), output.toString());
    }
    CliResult resumed = run(cluster, "checkpoint resume JOB");
    assertEquals(0, resumed.exit(), resumed.toString());
    CliResult taken = run(cluster, "savepoint create JOB evening");
    assertEquals(0, taken.exit(), taken.toString());
  }

  /** Many people at once: each command waits for an election, which nobody can win. */
  private void assertNoMajority(FlightDelaysRun cluster) throws Exception {
    ExecutorService people = Executors.newFixedThreadPool(PEOPLE);
    try {
      List<Future<CliResult>> answers = new ArrayList<>();
      for (String command : Stream.concat(READS.stream(), WRITES.stream()).toList()) {
        answers.add(people.submit(() -> untilItSaysWhy(cluster, command)));
      }
      for (Future<CliResult> answer : answers) {
        CliResult output = answer.get();
        assertEquals(1, output.exit(), output.toString());
      }
    } finally {
      people.shutdownNow();
    }
  }

  /** On a busy machine the reason may come when the command has just given up. */
  private CliResult untilItSaysWhy(FlightDelaysRun cluster, String command) {
    CliResult[] output = new CliResult[1];
    Await.until(
        FlightDelaysRun.BOUND,
        () -> {
          output[0] = run(cluster, command);
          return output[0].output().contains("majority");
        },
        () -> "the reason: " + output[0]);
    return output[0];
  }
}
