package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.Leaders;
import io.cairn.process.ExitCode;
import io.cairn.process.HostPort;
import io.cairn.process.failpoint.FailpointPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of operations.md change the coordinators while a checkpoint is in progress. */
@Tag("slow")
class MembershipEndToEndIT {

  private static final int TASKS = 8;

  /** Checkpoints before it, so that state and incremental uploads are there. */
  private static final int HELD_UPLOAD = 3;

  @TempDir Path directory;
  private Path release;

  @BeforeEach
  void holdUploads() {
    release = directory.resolve("release");
    System.setProperty(FailpointPlan.PROPERTY, "before-upload:hold=" + release + "@" + HELD_UPLOAD);
  }

  @AfterEach
  void disarm() {
    System.clearProperty(FailpointPlan.PROPERTY);
  }

  @Test
  void theCheckpointInFlightOutlivesEveryChangeOfTheCoordinators() throws Exception {
    try (FlightDelaysRun run = FlightDelaysRun.start("membership")) {
      long checkpoint = awaitHeldCheckpoint(run);
      final long changedAt = System.currentTimeMillis();

      String first = run.leader();
      String second = transfer(run, first);
      add(run, "c4");
      cairn(run, "member", "remove", first, "--yes");
      Await.until(
          FlightDelaysRun.BOUND, () -> run.cluster().dead().contains(first), () -> first + " ends");
      String words = String.join("\n", run.cluster().lastWords(first));
      assertTrue(words.contains("REMOVED " + first + " was removed from the cluster"), words);
      assertTrue(words.contains("ending with code " + ExitCode.REMOVED), words);

      String third =
          run.cluster().coordinators().stream()
              .filter(id -> !id.equals(first) && !id.equals(second))
              .findFirst()
              .orElseThrow();
      run.cluster().kill(third);
      replace(run, third, "c5");

      CheckpointInfo held = run.job().checkpoints().get(0);
      assertEquals(checkpoint, held.id(), held.toString());
      assertEquals("EXECUTING", held.state(), "all of it fell into this checkpoint");
      Files.createFile(release);
      run.job().awaitSucceeded(checkpoint);

      assertSameTasks(run, checkpoint, changedAt);
      assertNewMembers(run, second);
      run.awaitFinished();
      run.assertExact();
      assertEquals(0, run.job().info().counts().aborted(), "nothing was aborted");
    }
  }

  /** Returns the new leader. It tries again, because a slow transfer is given up. */
  private static String transfer(FlightDelaysRun run, String from) {
    String[] leads = {from};
    Await.until(
        FlightDelaysRun.BOUND,
        () -> {
          leads[0] = run.leader();
          if (leads[0].equals(from)) {
            CliResult unused = CliResult.at(run.cluster(), List.of("leader", "transfer", "--yes"));
          }
          return !leads[0].equals(from);
        },
        () -> "another leads");
    return leads[0];
  }

  private static void assertSameTasks(FlightDelaysRun run, long checkpoint, long changedAt)
      throws Exception {
    assertEquals(1, run.job().attempt(), "no task was restarted");
    assertEquals(
        0,
        run.events(
                run.cluster().agents(),
                e ->
                    e.kind().equals("task")
                        && e.at() > changedAt
                        && e.text("state").equals("started"))
            .size(),
        "task starts after the first change");
    assertEquals(
        TASKS,
        run.events(
                run.cluster().agents(),
                e -> e.kind().equals("snapshot") && e.number("checkpoint") == checkpoint)
            .size(),
        "snapshots of the checkpoint: one for each task");
  }

  private static void assertNewMembers(FlightDelaysRun run, String kept) throws Exception {
    Leaders.awaitEqualStates(FlightDelaysRun.BOUND, run.cluster().admin());
    List<MemberHealth> members = run.cluster().admin().members().members();
    TreeSet<String> ids = new TreeSet<>();
    members.forEach(member -> ids.add(member.id()));
    assertEquals(new TreeSet<>(List.of(kept, "c4", "c5")), ids);
    Await.until(
        FlightDelaysRun.BOUND,
        () -> CliResult.at(run.cluster(), List.of("health")).out().startsWith("ok  leader "),
        () -> "the command says so too");
    for (MemberHealth member : members) {
      String session = member.session();
      for (String agent : run.cluster().agents()) {
        Path known = run.cluster().directory().resolve(agent).resolve("identity");
        Await.until(
            FlightDelaysRun.BOUND,
            () -> Files.readString(known).contains(session),
            () -> agent + " has written down " + session);
      }
    }
  }

  private static void add(FlightDelaysRun run, String id) throws Exception {
    List<String> words = new ArrayList<>(List.of("member", "add", id));
    words.addAll(started(run, id));
    cairn(run, words.toArray(new String[0]));
  }

  private static void replace(FlightDelaysRun run, String dead, String id) throws Exception {
    List<String> words = new ArrayList<>(List.of("member", "replace", dead, id, "--yes"));
    words.addAll(started(run, id));
    cairn(run, words.toArray(new String[0]));
  }

  /** Starts a coordinator, and returns the options that name its addresses. */
  private static List<String> started(FlightDelaysRun run, String id) throws Exception {
    List<HostPort> addresses = run.cluster().startAddedCoordinator(id);
    Await.until(FlightDelaysRun.BOUND, () -> run.cluster().ready(id), () -> id + " serves");
    return List.of(
        "--raft", addresses.get(0).toString(),
        "--session", addresses.get(1).toString(),
        "--admin", addresses.get(2).toString());
  }

  /** Runs a command, which must succeed, and returns its output. */
  private static String cairn(FlightDelaysRun run, String... words) {
    CliResult result = CliResult.at(run.cluster(), List.of(words));
    System.out.println("cairn " + result.command() + "\n" + result.output());
    assertEquals(ExitCode.OK, result.exit(), result.toString());
    return result.output();
  }

  /** Waits for a checkpoint whose snapshots are local, and whose uploads a failpoint holds. */
  private static long awaitHeldCheckpoint(FlightDelaysRun run) {
    return run.job()
        .awaitNewestCheckpoint(
            "is held",
            newest ->
                newest.state().equals("EXECUTING")
                    && newest.local() == TASKS
                    && run.cluster().agents().stream().anyMatch(agent -> holds(run, agent)))
        .id();
  }

  private static boolean holds(FlightDelaysRun run, String agent) {
    return run.cluster().lastWords(agent).stream().anyMatch(line -> line.endsWith(": HOLD"));
  }
}
