package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.chaos.cluster.Gates;
import io.cairn.localcluster.Await;
import io.cairn.process.failpoint.Failpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes are killed in the middle of a checkpoint. */
class KillsEndToEndIT {

  private static final int TASKS = 8;

  private static final long ROUNDS = 2;

  @TempDir Path directory;
  private Gates gates;

  @Test
  void theCheckpointInFlightOutlivesItsLeader() throws Exception {
    try (FlightDelaysRun run = start("leader-kill")) {
      AckLedger acks = new AckLedger(run);
      String leader = run.leader();
      long checkpoint = awaitSomeAcks(run, acks);
      long killedAt = System.currentTimeMillis();
      run.cluster().kill(leader);
      Set<AckLedger.Ack> confirmed = acks.confirmed(checkpoint, killedAt);
      assertTrue(
          confirmed.size() >= 1 && confirmed.size() < TASKS,
          "the kill must fall between two acks, there were " + confirmed.size());
      gates.open("a2", Failpoint.BEFORE_ACK);

      List<String> survivors =
          run.cluster().coordinators().stream().filter(id -> !id.equals(leader)).toList();
      Await.until(
          FlightDelaysRun.BOUND,
          () -> reached(run, survivors, checkpoint, "COMPLETED"),
          () -> "checkpoint " + checkpoint + " COMPLETED without " + leader);
      assertTrue(!run.leader().equals(leader), "another replica leads");
      run.cluster().restart(leader);
      run.awaitFinished();

      assertEquals(
          Set.of(), acks.repeated(confirmed, checkpoint, killedAt), "confirmed acks made again");
      assertEquals(1, run.job().attempt(), "no task was restarted");
      assertEquals(
          0,
          run.events(
                  run.cluster().agents(),
                  e ->
                      e.kind().equals("task")
                          && e.text("state").equals("started")
                          && e.at() > killedAt)
              .size(),
          "task starts after the kill");
      run.assertExact();
    }
  }

  @Test
  @Tag("full")
  void theResultIsExactAfterAnAgentDiesInTheMiddleOfACheckpoint() throws Exception {
    try (FlightDelaysRun run = start("agent-kill")) {
      awaitSomeAcks(run, new AckLedger(run));
      run.cluster().kill("a1");
      gates.open("a2", Failpoint.BEFORE_ACK);
      run.cluster().restart("a1");
      run.awaitFinished();
      assertTrue(run.job().attempt() >= 2, "the loss of an agent makes an attempt");
      run.assertExact();
    }
  }

  private FlightDelaysRun start(String name) throws Exception {
    gates = new Gates(directory, List.of(Failpoint.BEFORE_ACK));
    return FlightDelaysRun.start(
        gates.addTo(FlightDelaysRun.slow(name)), ROUNDS, FlightDelaysRun.ON_REQUEST);
  }

  /** Returns a checkpoint with some confirmed acks. The agent a2 holds back its own at a gate. */
  private long awaitSomeAcks(FlightDelaysRun run, AckLedger acks) throws Exception {
    run.warmUp();
    gates.close("a2", Failpoint.BEFORE_ACK);
    long checkpoint = run.job().triggerCheckpoint();
    Await.until(
        FlightDelaysRun.BOUND,
        () -> !acks.confirmed(checkpoint, Long.MAX_VALUE).isEmpty(),
        () -> "an ack of checkpoint " + checkpoint);
    return checkpoint;
  }

  private static boolean reached(
      FlightDelaysRun run, List<String> coordinators, long checkpoint, String state)
      throws Exception {
    return !run.events(
            coordinators,
            e ->
                e.kind().equals("checkpoint")
                    && e.number("checkpoint") == checkpoint
                    && e.text("state").equals(state))
        .isEmpty();
  }
}
