package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Restore;
import io.cairn.chaos.cluster.Gates;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.Leaders;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.history.HistoryEvent;
import io.cairn.process.history.HistoryReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Proves what Cairn exists for, with real processes and a real HDFS. The leader is killed in the
 * middle of one checkpoint, and an agent in the middle of another.
 *
 * <p>Nothing here depends on the machine's speed. The test releases the input and requests each
 * checkpoint, and a gate holds back the acks of the agent a2 until the kill has happened.
 */
class KillsEndToEndIT {
  private static final Duration BOUND = Duration.ofMinutes(5);
  private static final JobSubmission.Policy ON_REQUEST =
      new JobSubmission.Policy(0, BOUND.toMillis(), 3, 200);

  @TempDir Path directory;
  private Gates gates;
  private LocalCluster cluster;
  private JobHandle job;
  private int batches;

  /** A cluster in which a process counts as lost only if it has really died. */
  private static final class Patient extends Loopback {
    @Override
    public String patience() {
      return """
          agentLeaseMillis: 60000
          raft: {electionTimeoutMillis: 3000, maxElectionDelayMillis: 300}
          selfHealing: false
          """;
    }
  }

  @Test
  void aCheckpointOutlivesItsLeaderAndTheOutputOutlivesAnAgent() throws Exception {
    gates = new Gates(directory.resolve("gates"), List.of(Failpoint.BEFORE_ACK));
    ClusterPlan plan = gates.addTo(ClusterPlan.small("kills", ClusterPlan.Store.HDFS, false));
    cluster = LocalCluster.create(plan, new Patient(), System.out::println);
    try (LocalCluster running = cluster) {
      running.start();
      assertTrue(cluster.store().startsWith("hdfs://"), cluster.store());
      submit();
      readBatch();
      job.takeCheckpoint();

      killTheLeaderDuringACheckpoint();
      killAnAgentDuringACheckpoint();

      readBatch();
      job.drain();
      assertEquals(batches * ReleasedNumbers.BATCH, new NumbersOutput(directory).assertExact());
    }
  }

  private void killTheLeaderDuringACheckpoint() throws Exception {
    long checkpoint = beginHalfACheckpoint();
    String leader = Leaders.await(BOUND, cluster.admin(), cluster.coordinators());
    cluster.kill(leader);
    assertEquals(List.of(), events("a2", "ack-sent", checkpoint), "the kill is between two acks");
    gates.open("a2", Failpoint.BEFORE_ACK);

    job.awaitSucceeded(checkpoint);
    List<String> survivors = new ArrayList<>(cluster.coordinators());
    survivors.remove(leader);
    assertNotEquals(leader, Leaders.await(BOUND, cluster.admin(), survivors));
    assertEquals(1, job.attempt(), "no task was restarted");
    for (String agent : cluster.agents()) {
      assertNothingWasRepeated(agent, checkpoint);
    }
  }

  private void killAnAgentDuringACheckpoint() throws Exception {
    long checkpoint = beginHalfACheckpoint();
    cluster.kill("a2");

    job.awaitAttemptAfter(1);
    assertFalse(job.awaitDecided(checkpoint).hasSucceeded(), "the acks of a2 were lost");
    assertEquals(Set.of("a1"), job.agentsOf(""));
  }

  /** Returns a checkpoint with new state, of which a1 has a confirmed ack and a2 has sent none. */
  private long beginHalfACheckpoint() throws Exception {
    readBatch();
    assertEquals(Set.of("a1", "a2"), job.agentsOf("count"));
    gates.close("a2", Failpoint.BEFORE_ACK);
    long checkpoint = job.triggerCheckpoint();
    job.await(
        "an ack of checkpoint " + checkpoint + " is confirmed",
        () -> !events("a1", "ack-confirmed", checkpoint).isEmpty());
    return checkpoint;
  }

  /** Checks that each task has started once, and has not repeated a step that was confirmed. */
  private void assertNothingWasRepeated(String agent, long checkpoint) throws IOException {
    Set<Long> started = new HashSet<>();
    Set<Long> confirmed = new HashSet<>();
    for (HistoryEvent event : HistoryReader.read(cluster.history(agent))) {
      if (event.kind().equals("task") && event.text("state").equals("started")) {
        assertTrue(started.add(event.number("task")), () -> "a second start: " + event);
      } else if (event.number("checkpoint") == checkpoint) {
        switch (event.kind()) {
          case "ack-confirmed" -> confirmed.add(event.number("task"));
          case "snapshot", "ack-sent" ->
              assertFalse(confirmed.contains(event.number("task")), () -> "repeated: " + event);
          default -> {}
        }
      }
    }
    assertFalse(started.isEmpty(), "the history of " + agent + " has the starts of its tasks");
  }

  private List<HistoryEvent> events(String agent, String kind, long checkpoint) throws IOException {
    return HistoryReader.read(cluster.history(agent)).stream()
        .filter(event -> event.kind().equals(kind) && event.number("checkpoint") == checkpoint)
        .toList();
  }

  private void submit() throws IOException {
    Path jar = JobJar.withLibraries(directory.resolve("job.jar"), ReleasedNumbers.class);
    Map<String, String> arguments =
        Map.of(
            "gate", directory.toUri().toString(),
            "output", directory.resolve("numbers").toUri().toString());
    JobSubmission submission =
        new JobSubmission(
            jar, ReleasedNumbers.class.getName(), "numbers", arguments, ON_REQUEST, Restore.FRESH);
    job = JobHandle.submit(cluster, submission).within(BOUND);
  }

  /** Releases more input, and waits until the source has read it. */
  private void readBatch() throws IOException {
    int batch = ++batches;
    Files.createFile(directory.resolve("released-" + batch));
    Await.until(
        BOUND, () -> Files.exists(directory.resolve("read-" + batch)), () -> "batch " + batch);
  }
}
