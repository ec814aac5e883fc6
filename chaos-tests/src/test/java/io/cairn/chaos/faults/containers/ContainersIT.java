package io.cairn.chaos.faults.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.admin.AdminClient;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.chaos.ExampleFiles;
import io.cairn.cli.hdfs.HadoopFiles;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.examples.flights.verdict.CommittedOutput;
import io.cairn.examples.flights.verdict.ExpectedResults;
import io.cairn.examples.flights.verdict.OutputVerdict;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.Leaders;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The shipped image in containers: three coordinators, two agents and HDFS on a network of their
 * own. Its leader is killed, cut off and paused in the middle of a checkpoint, which completes
 * under its id; no task restarts, and nothing is aborted. Then the leader and an agent are killed
 * together. In the end the output on HDFS is exact.
 */
@Tag("containers")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContainersIT {
  private static final Duration BOUND = ContainerCluster.BOUND;
  private static final Duration FINISH_BOUND = Duration.ofMinutes(5);
  private static final long REPEAT = 36;
  private static final long FLIGHTS_PER_SECOND = 2_500;

  private @Nullable ContainerCluster cluster;
  private JobHandle job;

  private record InFlight(String leader, long checkpoint) {}

  @BeforeAll
  void start() throws Exception {
    String missing = ContainerCluster.missing();
    assumeTrue(missing.isEmpty(), "skipped: " + missing);
    cluster = ContainerCluster.start();
    submit(Restore.FRESH, FLIGHTS_PER_SECOND);
    awaitProgress(ContainerCluster.coordinators());
  }

  @AfterEach
  void collectLogs() throws IOException {
    running().collectLogs();
  }

  @AfterAll
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  private void submit(Restore restore, long flightsPerSecond) throws Exception {
    Map<String, String> arguments =
        Map.of(
            "input", "file:///opt/cairn/examples/data/flights-2001-20k.csv",
            "output", output(),
            "repeat", String.valueOf(REPEAT),
            "parallelism", "2",
            "ratePerSecond", String.valueOf(flightsPerSecond));
    JobSubmission submission =
        new JobSubmission(
            ExampleFiles.jar(),
            "io.cairn.examples.flights.FlightDelays",
            "flights",
            arguments,
            new JobSubmission.Policy(2_000, 120_000, 3, 200),
            restore);
    AdminClient admin = admin(ContainerCluster.coordinators());
    job = JobHandle.submit(() -> admin, submission).within(BOUND);
  }

  private static String output() {
    return "hdfs://" + ContainerCluster.host("namenode") + ":8020/flights";
  }

  @Test
  @Order(1)
  void theCheckpointInFlightOutlivesTheKillOfItsLeader() throws Exception {
    InFlight inFlight = awaitSomeAcks();
    running().kill(inFlight.leader());
    awaitCompletedBy(others(inFlight.leader()), inFlight);
    running().restart(inFlight.leader());
    assertUnharmed();
  }

  @Test
  @Order(2)
  @Tag("containers-full")
  void theCheckpointInFlightOutlivesThePulledCableOfItsLeader() throws Exception {
    InFlight inFlight = awaitSomeAcks();
    running().disconnect(inFlight.leader());
    assertEquals("", running().addresses(inFlight.leader()), "it has no address any more");
    awaitCompletedBy(others(inFlight.leader()), inFlight);
    running().reconnect(inFlight.leader());
    String address = ContainerCluster.host(inFlight.leader());
    assertEquals(address, running().addresses(inFlight.leader()));
    assertUnharmed();
  }

  @Test
  @Order(3)
  @Tag("containers-full")
  void theCheckpointInFlightOutlivesThePauseOfItsLeader() throws Exception {
    InFlight inFlight = awaitSomeAcks();
    running().pause(inFlight.leader());
    awaitCompletedBy(others(inFlight.leader()), inFlight);
    running().resume(inFlight.leader());
    assertUnharmed();
  }

  @Test
  @Order(4)
  void theJobOutlivesTheKillOfItsLeaderAndAnAgentInOneCheckpoint() throws Exception {
    String agent = job.info().placement().get(0).agent();
    InFlight inFlight = awaitSomeAcks();
    running().kill(inFlight.leader());
    running().kill(agent);
    running().restart(agent);
    JobHandle seen = jobAt(others(inFlight.leader()));
    seen.await("its tasks have restarted", now -> now.attempt() > 1);
    seen.awaitDecided(inFlight.checkpoint());
    awaitProgress(others(inFlight.leader()));
    running().restart(inFlight.leader());
    Leaders.awaitEqualStates(BOUND, admin(ContainerCluster.coordinators()));
  }

  @Test
  @Order(5)
  void theOutputOnHdfsIsExact() throws Exception {
    goOnAtFullSpeed();
    job.within(FINISH_BOUND).awaitFinished();
    URI committed = URI.create(output() + "/committed");
    OutputVerdict verdict =
        OutputVerdict.of(
            ExpectedResults.of(ExampleFiles.FLIGHTS, REPEAT, false),
            CommittedOutput.read(
                reader ->
                    HadoopFiles.forEach(committed, Map.of("dfs.replication", "1"), reader::read)));
    assertTrue(verdict.exact(), verdict.summary() + " " + verdict.first());
    assertTrue(verdict.updates() > 0, "there is output at all");
  }

  /** What is left of the input would take minutes at the pace that the faults needed. */
  private void goOnAtFullSpeed() throws Exception {
    job.cancel();
    submit(new Restore("", List.of()), 0);
  }

  private ContainerCluster running() {
    return Objects.requireNonNull(cluster);
  }

  private static AdminClient admin(List<String> of) {
    return ContainerCluster.admin(of);
  }

  private static List<String> others(String but) {
    return ContainerCluster.coordinators().stream().filter(name -> !name.equals(but)).toList();
  }

  private static String leader(List<String> among) {
    return Leaders.await(BOUND, admin(among), among);
  }

  /** Returns a handle of the job that asks only these coordinators. */
  private JobHandle jobAt(List<String> coordinators) {
    AdminClient admin = admin(coordinators);
    return JobHandle.of(() -> admin, job.id()).within(BOUND);
  }

  private InFlight awaitSomeAcks() {
    String leader = leader(ContainerCluster.coordinators());
    CheckpointInfo found =
        jobAt(List.of(leader))
            .awaitNewestCheckpoint(
                "has some of its acks",
                newest -> newest.acks() >= 1 && newest.acks() < newest.taskCount());
    return new InFlight(leader, found.id());
  }

  private void awaitCompletedBy(List<String> survivors, InFlight inFlight) throws Exception {
    jobAt(survivors).awaitSucceeded(inFlight.checkpoint());
    assertNotEquals(inFlight.leader(), leader(survivors));
    awaitProgress(survivors);
  }

  private void awaitProgress(List<String> among) throws Exception {
    JobHandle seen = jobAt(among);
    seen.awaitCompletedCount(seen.info().counts().completed() + 2);
  }

  private void assertUnharmed() throws Exception {
    Leaders.awaitEqualStates(BOUND, admin(ContainerCluster.coordinators()));
    JobInfo now = job.info();
    assertEquals(0, now.counts().aborted(), "no checkpoint was aborted");
    assertEquals(1, now.attempt(), "no task was restarted");
  }
}
