package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.chaos.cluster.Gates;
import io.cairn.localcluster.Agents;
import io.cairn.localcluster.JobHandle;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.history.HistoryEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real processes: a job gets other parallelisms while it runs, once while the leader dies; then the
 * agent that it is on is drained.
 */
@Tag("slow")
class RescaleEndToEndIT {
  private static final int OPERATORS = 4;
  private static final long REPEAT = 3;

  @TempDir Path directory;

  @Test
  void theOutputIsExactThroughTwoRescalesAndTheDrainOfAnAgent() throws Exception {
    Gates gates = new Gates(directory, List.of(Failpoint.BEFORE_ACK));
    try (FlightDelaysRun run =
        FlightDelaysRun.start(
            gates.addTo(FlightDelaysRun.slow("rescale")), REPEAT, FlightDelaysRun.ON_REQUEST)) {
      run.warmUp();
      long cut = rescaleWhileTheLeaderDies(run, gates);
      CheckpointInfo checkpoint = run.job().checkpoint(cut);
      assertEquals("RESCALE", checkpoint.kind());
      assertEquals("COMPLETED", checkpoint.state());
      assertEquals(2 * OPERATORS, checkpoint.taskCount());
      assertEquals(2, run.job().attempt(), "the cut led to one attempt");

      run.job().command(job -> job.rescale(1));
      awaitParallelism(run, 1);
      assertEquals(3, run.job().attempt());
      assertEquals("RUNNING", run.job().info().state(), "the input is not at its end");
      drain(run);
      run.awaitFinished();
      assertEquals(4, run.job().attempt(), "nothing failed on the way");
      assertEquals(0, run.job().info().restarts());
      run.assertExact();
    }
  }

  /** The leader dies when some of the cut's acks are there and others are not. */
  private static long rescaleWhileTheLeaderDies(FlightDelaysRun run, Gates gates) throws Exception {
    String leader = run.leader();
    gates.close("a2", Failpoint.BEFORE_ACK);
    run.job().command(job -> job.rescale(2 * 2));
    CheckpointInfo cut =
        run.job()
            .awaitNewestCheckpoint(
                "is the cut and has an ack",
                newest -> newest.kind().equals("RESCALE") && newest.acks() >= 1);
    run.cluster().kill(leader);
    assertTrue(cut.acks() < 2 * OPERATORS, "the kill must fall between two acks");
    gates.open("a2", Failpoint.BEFORE_ACK);
    awaitParallelism(run, 2 * 2);
    assertTrue(!run.leader().equals(leader), "another replica leads");
    run.cluster().restart(leader);
    return cut.id();
  }

  /**
   * Drains an agent and undrains it. The moving tasks must take no checkpoint after their
   * relocation, although many are due.
   */
  private static void drain(FlightDelaysRun run) throws Exception {
    JobHandle job = run.job();
    AdminClient admin = run.cluster().admin().by("ada");
    job.set("intervalMillis", 1_000);
    String agent = job.info().placement().get(0).agent();
    var unused = admin.drainAgent(agent);
    assertEquals(4, job.awaitAttemptAfter(3).attempt());
    job.await(
        "it has no task on " + agent, () -> admin.agent(agent).orElseThrow().usedSlots() == 0);
    AgentInfo drained = admin.agent(agent).orElseThrow();
    assertEquals("DRAINING", drained.state());
    assertEquals("ada", drained.drain().who());

    long cut =
        job.checkpoints().stream()
            .filter(checkpoint -> checkpoint.kind().equals("RELOCATION"))
            .findFirst()
            .orElseThrow()
            .id();
    List<String> agents = run.cluster().agents();
    assertEquals(
        Set.of(cut),
        checkpoints(run, e -> isTask(e, "restored") && e.number("attempt") == 4),
        "the next attempt restores the relocation");
    assertEquals(
        cut,
        checkpoints(run, e -> e.kind().equals("snapshot") && e.number("attempt") == 3).last(),
        "nothing was taken after it by the attempt that moved");
    assertEquals(List.of(), run.events(agents, e -> isTask(e, "failed")), "a move is no failure");
    unused = admin.undrainAgent(agent);
    Agents.awaitState(FlightDelaysRun.BOUND, admin, agent, "REGISTERED");
  }

  private static boolean isTask(HistoryEvent event, String state) {
    return event.kind().equals("task") && event.text("state").equals(state);
  }

  /** Returns the checkpoints that these events in the agents' histories name. */
  private static SortedSet<Long> checkpoints(FlightDelaysRun run, Predicate<HistoryEvent> wanted)
      throws IOException {
    SortedSet<Long> checkpoints = new TreeSet<>();
    run.events(run.cluster().agents(), wanted)
        .forEach(event -> checkpoints.add(event.number("checkpoint")));
    return checkpoints;
  }

  private static void awaitParallelism(FlightDelaysRun run, int parallelism) {
    run.job()
        .await(
            "it runs at parallelism " + parallelism,
            job ->
                job.rescale() == null
                    && job.operators().stream().allMatch(each -> each.parallelism() == parallelism)
                    && job.runningTasks() == OPERATORS * parallelism);
  }
}
