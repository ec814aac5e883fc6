package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.chaos.workload.LedgerAudit;
import io.cairn.chaos.workload.RecordLedger;
import io.cairn.cli.hdfs.HdfsServers;
import io.cairn.localcluster.Await;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.history.HistoryEvent;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A fault hits a checkpoint of real processes: an agent dies at a moment of it, a process dies that
 * has no part in it, one task delays it, strangers talk to an agent. It completes under its id
 * wherever it must, the job goes on from the newest that is complete, and what it has committed in
 * the end is exact. One cluster is enough for all, as each test has a job of its own.
 */
@Tag("slow")
class CheckpointUnderFaultIT {
  private static final long TRIES = 3;

  @TempDir static Path directory;

  private static GatedCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = GatedCluster.start("struck", "", Files.createDirectory(directory.resolve("gates")));
  }

  @AfterAll
  static void stop() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
  }

  /** Each of these moments leads to another outcome. The other moments run in the full suite. */
  @ParameterizedTest
  @EnumSource(
      names = {"WHILE_ALIGNING", "AT_HALF_OF_THE_UPLOAD", "BETWEEN_COMMIT_AND_NOTIFICATION"})
  void anAgentDies(KillMoment moment) throws Exception {
    outlives(moment);
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource(names = {"BEFORE_THE_BARRIER", "IN_THE_LOCAL_STAGE", "AFTER_THE_ACK"})
  void anAgentDiesAtTheOtherMoments(KillMoment moment) throws Exception {
    outlives(moment);
  }

  private static void outlives(KillMoment moment) throws Exception {
    String name = moment.name().toLowerCase(Locale.ROOT).replace('_', '-');
    for (int tried = 1; ; tried++) {
      LedgerRun run = cluster.submit(name + "-" + tried);
      Kill kill = kill(run, moment);
      boolean tooSlow = moment.cut() == KillMoment.Cut.COMMITTED && !kill.completed;
      if (!tooSlow || tried == TRIES) {
        assertOutlived(run, moment, kill);
        return;
      }
      // The lease of the agent that stood still had ended before the last ack was there.
      run.job().awaitRunning();
      run.drain().assertExact();
    }
  }

  private static void assertOutlived(LedgerRun run, KillMoment moment, Kill kill) throws Exception {
    assertOutcome(run, moment, kill.checkpoint, kill.completed);
    run.job().awaitRunning();
    run.awaitRecords(KillMoment.AT_STAKE);
    assertEquals(
        Set.of(kill.completed ? kill.checkpoint : kill.before),
        run.restoredFrom(kill.attempt + 1),
        "what the next attempt was restored from");
    run.job().takeCheckpoint();
    LedgerAudit audit = run.drain();
    audit.assertExact();
    assertTrue(audit.replayed() > 0, "something was at stake");
    System.out.printf(
        "%s: checkpoint %d %s; %d records committed, %d replayed%n",
        moment,
        kill.checkpoint,
        kill.completed ? "completed" : "was aborted",
        audit.lines().size(),
        audit.replayed());
  }

  /**
   * What a kill met.
   *
   * @param attempt that it ended
   * @param before the newest completed checkpoint before the one that it disturbed
   * @param completed whether that one completed
   */
  private record Kill(long attempt, long before, long checkpoint, boolean completed) {}

  private static Kill kill(LedgerRun run, KillMoment moment) throws Exception {
    long before = firstCheckpoint(run);
    long attempt = run.job().attempt();
    long checkpoint = moment.reach(cluster, run);
    if (moment.cut() == KillMoment.Cut.LOCAL) {
      cluster.restartInTime("a1");
    } else {
      cluster.processes().kill("a1");
      cluster.gates().openAll();
      cluster.processes().restart("a1");
    }
    boolean completed = run.job().awaitDecided(checkpoint).hasSucceeded();
    cluster.awaitWhole();
    run.job().await("an attempt after " + attempt + " begins", job -> job.attempt() > attempt);
    return new Kill(attempt, before, checkpoint, completed);
  }

  /** Takes a checkpoint, and waits until most keys have changed, so the next one has an upload. */
  private static long firstCheckpoint(LedgerRun run) throws Exception {
    run.awaitRecords(RecordLedger.KEYS);
    long id = run.job().takeCheckpoint();
    run.awaitRecords(2 * RecordLedger.KEYS);
    return id;
  }

  private static void assertOutcome(
      LedgerRun run, KillMoment moment, long checkpoint, boolean completed) throws Exception {
    assertEquals(moment.cut() != KillMoment.Cut.LOST, completed, run.shown(checkpoint));
    if (!completed) {
      CheckpointInfo.Cause cause = run.job().checkpoint(checkpoint).cause();
      assertEquals("TASK_LOST", cause.reason(), run.shown(checkpoint));
      assertTrue(cause.detail().contains("a1"), run.shown(checkpoint));
    }
    if (moment == KillMoment.AT_HALF_OF_THE_UPLOAD) {
      assertSalvaged(run, checkpoint);
    }
  }

  /** The agent went on with its upload, and the job waited for that. */
  private static void assertSalvaged(LedgerRun run, long checkpoint) throws IOException {
    List<HistoryEvent> job = new ArrayList<>();
    List<HistoryEvent> ends = new ArrayList<>();
    for (String coordinator : cluster.processes().coordinators()) {
      job.addAll(run.events(coordinator, "job"));
      run.events(coordinator, "checkpoint").stream()
          .filter(e -> e.number("checkpoint") == checkpoint && e.text("state").equals("COMPLETED"))
          .forEach(ends::add);
    }
    assertTrue(job.stream().anyMatch(e -> e.text("state").equals("SALVAGING")), "" + job);
    assertFalse(ends.isEmpty(), "it completed");
    ends.forEach(e -> assertTrue(e.text("salvage").contains("a1"), e.text("salvage")));
    assertTrue(
        run.events("a1", "resume").stream().anyMatch(e -> e.number("checkpoint") == checkpoint),
        "an upload was resumed");
  }

  /** The job has little state, so it waits for the agent only if it has nowhere else to go. */
  @Tag("full")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAgentThatStaysAwayIsNotWaitedForWithoutEnd(boolean roomElsewhere) throws Exception {
    LedgerRun run = cluster.submit("stays-away-" + roomElsewhere);
    long before = firstCheckpoint(run);
    long id = KillMoment.AT_HALF_OF_THE_UPLOAD.reach(cluster, run);
    AdminClient admin = cluster.processes().admin().retryingFor(FlightDelaysRun.BOUND);
    if (!roomElsewhere) {
      var unused = admin.drainAgent("a2");
    }
    cluster.processes().kill("a1");
    try {
      cluster.gates().openAll();
      assertFalse(run.job().awaitDecided(id).hasSucceeded(), run.shown(id));
      String detail = run.job().checkpoint(id).cause().detail();
      assertTrue(
          detail.contains(roomElsewhere ? "restarts sooner" : "not salvaged in time"), detail);
      var unused = admin.undrainAgent("a2");
      run.job().awaitRunning();
      run.awaitRecords(KillMoment.AT_STAKE);
      assertEquals(Set.of(before), run.restoredFrom(2), "what was restored without it");
      run.drain().assertExact();
    } finally {
      cluster.processes().restart("a1");
    }
  }

  @Test
  void aFollowerDies() throws Exception {
    LedgerRun run = cluster.submit("follower");
    outlives(run, cluster.followers().get(0));
  }

  @Tag("full")
  @Test
  void theLeaderDies() throws Exception {
    LedgerRun run = cluster.submit("leader");
    outlives(run, cluster.leader());
  }

  private static void outlives(LedgerRun run, String coordinator) throws Exception {
    long id = halfUploaded(cluster, run);
    cluster.processes().kill(coordinator);
    cluster.gates().openAll();
    run.job().awaitSucceeded(id);
    cluster.processes().restart(coordinator);
    cluster.awaitWhole();
    assertUndisturbed(run);
  }

  @Tag("full")
  @Test
  void theDataNodeDies() throws Exception {
    Path hdfs = Files.createDirectory(directory.resolve("hdfs"));
    Path gates = Files.createDirectory(directory.resolve("gates-hdfs"));
    try (HdfsServers servers = HdfsServers.start(hdfs, Map.of());
        GatedCluster other = GatedCluster.start("datanode-kill", servers.uri() + "/cairn", gates)) {
      LedgerRun run = other.submit("datanode");
      long id = halfUploaded(other, run);
      servers.kill(HdfsServers.Role.DATANODE);
      other.gates().openAll();
      // The upload fails and is tried again, from its beginning, until it finds a DataNode.
      run.awaitRecords(KillMoment.AT_STAKE);
      servers.start(HdfsServers.Role.DATANODE);
      run.job().awaitSucceeded(id);
      assertUndisturbed(run);
    }
  }

  private static long halfUploaded(GatedCluster in, LedgerRun run) throws Exception {
    long unused = firstCheckpoint(run);
    return KillMoment.held(in, run, List.of("a1"), Failpoint.DURING_UPLOAD);
  }

  private static void assertUndisturbed(LedgerRun run) throws Exception {
    run.job().takeCheckpoint();
    assertEquals(1, run.job().attempt(), "no task was restarted");
    LedgerAudit audit = run.drain();
    audit.assertExact();
    assertEquals(0, audit.replayed(), "no record was processed twice");
  }

  /** An operator sees which task delays a checkpoint and aborts it. The next completes. */
  @Test
  void aStuckCheckpointIsReportedAndAborted() throws Exception {
    LedgerRun run = cluster.submit("stuck");
    run.job().takeCheckpoint();
    cluster.gates().close("a2", Failpoint.BEFORE_ACK);
    long id = run.job().triggerCheckpoint();
    Await.until(
        FlightDelaysRun.BOUND, () -> run.allAcked(id, "a1"), () -> "a1 has acked " + run.shown(id));

    String alarm = run.job().name() + ": checkpoint " + id + " is late: waits for ";
    String[] status = {""};
    Await.until(
        FlightDelaysRun.BOUND,
        () -> {
          status[0] = CliResult.at(cluster.processes(), List.of("status")).output();
          return status[0].contains(alarm);
        },
        () -> alarm + ", in:\n" + status[0]);
    assertTrue(status[0].contains(" on a2, which uploads"), status[0]);
    String shown = cairn("checkpoint show " + run.job().name() + " " + id);
    assertTrue(shown.contains("a2") && shown.contains("LOCAL"), shown);

    cairn("checkpoint abort " + run.job().name() + " " + id + " --reason stuck --yes");
    assertEquals("PERSON", run.job().checkpoint(id).cause().reason());
    cluster.gates().openAll();
    assertTrue(run.job().takeCheckpoint() > id);
    assertUndisturbed(run);
  }

  private static String cairn(String command) {
    CliResult result = CliResult.at(cluster.processes(), List.of(command.split(" ", -1)));
    assertEquals(0, result.exit(), result.toString());
    return result.output();
  }

  /** Each ends its connection with one line in the agent's log, and nothing else happens. */
  @Test
  void strangersSendBadBytesToADataPort() throws Exception {
    LedgerRun run = cluster.submit("bad-data");
    run.awaitRecords(RecordLedger.KEYS);
    long id = KillMoment.held(cluster, run, List.of("a1"), Failpoint.BEFORE_ACK);

    AdminClient admin = cluster.processes().admin();
    Map<String, byte[]> bad = BadBytes.forData(admin.cluster().clusterId());
    AgentInfo agent = admin.agent("a1").orElseThrow();
    Map<String, Integer> ports =
        BadBytes.sendAll(new InetSocketAddress(agent.host(), agent.port()), bad);
    Path log = cluster.processes().directory().resolve("logs").resolve("a1.log");
    for (Map.Entry<String, Integer> sent : ports.entrySet()) {
      String closed = ".*data connection with .*:" + sent.getValue() + "\\) closed: .*";
      Await.until(
          FlightDelaysRun.BOUND,
          () -> Files.readAllLines(log).stream().filter(l -> l.matches(closed)).count() == 1,
          () -> "a line about " + sent + "; tail: " + cluster.processes().lastWords("a1"));
    }

    run.awaitRecords(KillMoment.AT_STAKE);
    cluster.gates().openAll();
    run.job().awaitSucceeded(id);
    assertUndisturbed(run);
  }
}
