package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.chaos.cluster.Gates;
import io.cairn.examples.flights.verdict.OutputVerdict;
import io.cairn.localcluster.Await;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.history.HistoryEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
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
  void fromTwoToFourToOneAndOffAnAgentTheOutputIsExact() throws Exception {
    Gates gates = new Gates(directory, List.of(Failpoint.BEFORE_ACK));
    try (FlightDelaysRun run =
        FlightDelaysRun.start(
            gates.addTo(FlightDelaysRun.slow("rescale")), REPEAT, FlightDelaysRun.ON_REQUEST)) {
      run.warmUp();
      long cut = rescaleWhileTheLeaderDies(run, gates);
      JsonNode checkpoint =
          run.cluster().admin().get("jobs/" + run.jobId() + "/checkpoints/" + cut);
      assertEquals("RESCALE", checkpoint.path("kind").asText());
      assertEquals("COMPLETED", checkpoint.path("state").asText());
      assertEquals(2 * OPERATORS, checkpoint.path("taskCount").asInt());
      assertEquals(2, run.job().path("attempt").asLong(), "the cut led to one attempt");

      rescale(run, 1);
      awaitParallelism(run, 1);
      assertEquals(3, run.job().path("attempt").asLong());
      assertEquals("RUNNING", run.job().path("state").asText(), "the input is not at its end");
      drain(run);
      run.awaitFinished();
      assertEquals(4, run.job().path("attempt").asLong(), "nothing failed on the way");
      assertEquals(0, run.job().path("restarts").asLong());
      OutputVerdict verdict = run.verdict();
      assertTrue(verdict.exact(), verdict.summary() + " " + verdict.first());
      assertTrue(verdict.updates() > 0, "there is output at all");
    }
  }

  /** The leader dies when some of the cut's acks are there and others are not. */
  private static long rescaleWhileTheLeaderDies(FlightDelaysRun run, Gates gates) throws Exception {
    String leader = run.leader();
    gates.close("a2", Failpoint.BEFORE_ACK);
    rescale(run, 2 * 2);
    long[] cut = {0};
    int[] acks = {0};
    Await.until(
        FlightDelaysRun.BOUND,
        () -> {
          JsonNode first = newestFirst(run).path(0);
          cut[0] = first.path("id").asLong();
          acks[0] = first.path("acks").asInt();
          return first.path("kind").asText().equals("RESCALE") && acks[0] >= 1;
        },
        () -> "an ack of the cut");
    run.cluster().kill(leader);
    assertTrue(acks[0] < 2 * OPERATORS, "the kill must fall between two acks");
    gates.open("a2", Failpoint.BEFORE_ACK);
    awaitParallelism(run, 2 * 2);
    assertTrue(!run.leader().equals(leader), "another replica leads");
    run.cluster().restart(leader);
    return cut[0];
  }

  /**
   * All tasks move off, from a checkpoint after which they took none, though many are due; then
   * they may come again.
   */
  private static void drain(FlightDelaysRun run) throws Exception {
    ObjectNode often = asked();
    often.putObject("settings").put("intervalMillis", 1_000);
    JsonNode unused = run.cluster().admin().post("jobs/" + run.jobId() + "/settings", often);
    String agent = run.job().path("placement").path(0).path("agent").asText();
    steer(run, agent, "drain");
    Await.until(
        FlightDelaysRun.BOUND,
        () ->
            agent(run, agent).path("usedSlots").asInt() == 0
                && run.job().path("attempt").asLong() == 4
                && run.job().path("state").asText().equals("RUNNING"),
        () -> "no task on " + agent + " and the job RUNNING elsewhere");
    assertEquals("DRAINING", agent(run, agent).path("state").asText());
    assertEquals("ada", agent(run, agent).path("drain").path("who").asText());

    long cut =
        StreamSupport.stream(newestFirst(run).spliterator(), false)
            .filter(checkpoint -> checkpoint.path("kind").asText().equals("RELOCATION"))
            .mapToLong(checkpoint -> checkpoint.path("id").asLong())
            .findFirst()
            .orElseThrow();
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
    steer(run, agent, "undrain");
    Await.until(
        FlightDelaysRun.BOUND,
        () -> agent(run, agent).path("state").asText().equals("REGISTERED"),
        () -> agent + " may get tasks again");
  }

  private static boolean isTask(HistoryEvent event, String state) {
    return event.kind().equals("task") && event.text("state").equals(state);
  }

  /** Of these events of agents. */
  private static SortedSet<Long> checkpoints(FlightDelaysRun run, Predicate<HistoryEvent> wanted)
      throws IOException {
    SortedSet<Long> checkpoints = new TreeSet<>();
    run.events(run.cluster().agents(), wanted)
        .forEach(event -> checkpoints.add(event.number("checkpoint")));
    return checkpoints;
  }

  private static JsonNode newestFirst(FlightDelaysRun run) throws InterruptedException {
    return run.cluster().admin().get("jobs/" + run.jobId() + "/checkpoints").path("checkpoints");
  }

  private static JsonNode agent(FlightDelaysRun run, String id) throws InterruptedException {
    for (JsonNode agent : run.cluster().admin().get("agents").path("agents")) {
      if (agent.path("id").asText().equals(id)) {
        return agent;
      }
    }
    throw new AssertionError("no agent " + id);
  }

  private static void steer(FlightDelaysRun run, String agent, String what)
      throws InterruptedException {
    JsonNode unused = run.cluster().admin().post("agents/" + agent + "/" + what, asked());
  }

  private static ObjectNode asked() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("requestId", UUID.randomUUID().toString())
        .put("who", "ada");
  }

  private static void rescale(FlightDelaysRun run, int parallelism) throws Exception {
    run.cluster()
        .admin()
        .post("jobs/" + run.jobId() + "/rescale", asked().put("parallelism", parallelism));
  }

  private static void awaitParallelism(FlightDelaysRun run, int parallelism) {
    Await.until(
        FlightDelaysRun.BOUND,
        () -> {
          JsonNode job = run.job();
          List<Integer> now = new ArrayList<>();
          job.path("operators").forEach(o -> now.add(o.path("parallelism").asInt()));
          return !job.has("rescale")
              && now.stream().allMatch(n -> n == parallelism)
              && job.path("runningTasks").asInt() == OPERATORS * parallelism;
        },
        () -> "the job at parallelism " + parallelism);
  }
}
