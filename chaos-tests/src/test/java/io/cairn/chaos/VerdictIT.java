package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.chaos.cluster.ChaosClusterPlan;
import io.cairn.chaos.cluster.Prerequisites;
import io.cairn.chaos.cluster.ProcessBackend;
import io.cairn.chaos.cluster.StoreKind;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.LinkState;
import io.cairn.chaos.faults.net.Partition;
import io.cairn.chaos.nemesis.Need;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.examples.wordcount.WordCount;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Breaks one thing after the other, and two at once: what whoever is on call is told is what is
 * true. Each time the exit codes of {@code status --check} and {@code health} and the first alarm
 * are held against it, and on the way there nothing better or worse may be told. Disks break only
 * where there can be {@linkplain SmallDisk small ones}.
 */
@Tag("full")
class VerdictIT {
  /** Of each agent: one is not enough for the 8 tasks, two are for 4 more. */
  private static final int SLOTS = 6;

  private static final int ROWS = 24;

  /** Three times what it may take where nothing else runs. */
  private static final Duration BOUND = Duration.ofSeconds(30);

  /**
   * A leader that reaches no agent hands over, and its successor gives the agents the longest lease
   * to find it. The network's proxies hide that the last agent's process has ended.
   */
  private static final Duration LAST_AGENT = Duration.ofSeconds(60);

  private static final LinkState SLOW = LinkState.late(Duration.ofMillis(20));

  private final List<String> reported = new ArrayList<>();
  private final List<String> wrong = new ArrayList<>();

  /** The exit code that was right last: at first the job starts. */
  private int before = 1;

  /** Filled again at each look: an agent that deletes an old snapshot has room for the next. */
  private Optional<SmallDisk> filled = Optional.empty();

  @TempDir Path disks;

  @Test
  void theReportedStatusIsTrueWhateverBreaks() throws Exception {
    ClusterPlan plan =
        ClusterPlan.small("cairn-verdict", ClusterPlan.Store.FILE, false)
            .withAgents(List.of("a1", "a2"), SLOTS, List.of());
    Set<Need> needs = EnumSet.of(Need.NETWORK);
    if (new Prerequisites(false, false).reason(Need.DISKS).isEmpty()) {
      needs.add(Need.DISKS);
    }
    ChaosClusterPlan cluster = new ChaosClusterPlan(3, 2, false, StoreKind.FILE, needs, 1);
    try (ProcessBackend around = ProcessBackend.of(cluster, disks);
        FlightDelaysRun run =
            FlightDelaysRun.start(
                plan, around, FlightDelaysRun.ENDLESS, FlightDelaysRun.PERIODIC)) {
      expect(run, "nothing", 0, 0, "OK: nothing needs attention");
      breakNetworks(run, around);
      breakStoreAndCode(run);
      breakForGood(run, around);
    }
    System.out.println(String.join("\n", reported));
    assertEquals(List.of(), wrong);
  }

  private void breakNetworks(FlightDelaysRun run, ProcessBackend around) throws Exception {
    FaultNetwork network = around.network().orElseThrow();
    List<String> coordinators = run.cluster().coordinators();
    String follower = others(run, run.leader()).get(0);
    network.set(Partition.isolate(follower, coordinators), LinkState.CUT);
    expect(run, "a network", 1, 1, "WARNING: " + follower + ": does not answer");
    network.heal();
    expect(run, "nothing any more", 0, 0, "OK: ");

    if (around.disk(follower).isPresent()) {
      fillDisk(run, follower, around.disk(follower).get());
    }
    network.set(Partition.between(run.cluster().agents()), LinkState.CUT);
    expect(run, "the network between agents", 2, 1, "CRITICAL: flight-delays: no checkpoint .*");
    network.heal();
    expect(run, "nothing, the agents talk", 0, 0, "OK: ");
    network.set(Partition.between(coordinators), SLOW);
  }

  /** A coordinator goes on in the room that its log has taken, but halts if a snapshot is due. */
  private void fillDisk(FlightDelaysRun run, String follower, SmallDisk disk) throws Exception {
    CliResult[] output = {null};
    Await.until(
        BOUND,
        () -> {
          disk.fill();
          output[0] = CliResult.at(run.cluster(), List.of("status", "--check"));
          return output[0]
              .out()
              .matches("(?s)WARNING: " + follower + ": .*write to its disk: No space.*");
        },
        () -> "a full disk is told; told is " + output[0]);
    assertEquals(1, output[0].exit());
    disk.free();
    Await.until(
        FlightDelaysRun.BOUND,
        () -> {
          if (run.cluster().dead().contains(follower)) {
            NightFaults.restart(run, follower);
          }
          return CliResult.at(run.cluster(), List.of("status", "--check")).exit() == 0;
        },
        () -> "all is well once there is room");
  }

  private void breakStoreAndCode(FlightDelaysRun run) throws Exception {
    Path store = Path.of(URI.create(run.cluster().store()));
    Path aside = store.resolveSibling("aside");
    Files.move(store, aside);
    Files.createFile(store);
    expect(run, "the store", 2, 1, "CRITICAL: c.: does not reach the blob store");
    Files.delete(store);
    Files.move(aside, store);
    // Until the next upload is tried, the waiting checkpoint may still raise an alarm of its own.
    run.job().awaitNextCheckpoint();
    expect(run, "nothing but a slow line", 0, 0, "OK: ");

    long broken = submitBroken(run);
    expect(
        run,
        "the code of a job",
        2,
        1,
        "CRITICAL: broken: failed . times since its last checkpoint: .*");
    type(run, "job", "cancel", "job-" + broken, "--yes");
    type(run, "checkpoint", "pause", "" + run.job().id());
    expect(run, "nothing, but checkpoints are paused", 1, 0, "WARNING: .*paused.*");
    type(run, "checkpoint", "resume", "" + run.job().id());
  }

  /**
   * One more each time, so that nobody has to wait until all is well again: many leaders in a
   * minute are an alarm too.
   */
  private void breakForGood(FlightDelaysRun run, ProcessBackend around) throws Exception {
    FaultNetwork network = around.network().orElseThrow();
    String first = run.leader();
    network.set(Partition.isolate(first, run.cluster().coordinators()), LinkState.CUT);
    expect(run, "the leader's network", 1, 1, "WARNING: " + first + ": does not answer");
    String leader = run.leader();
    network.heal();
    before = 0; // all may be well until the leader writes to its disk
    if (around.disk(leader).isPresent()) {
      around.disk(leader).get().fail();
    } else {
      run.cluster().kill(leader);
    }
    expect(run, "the next leader's disk", 1, 1, "WARNING: " + leader + ": does not answer");
    if (around.disk("a1").isPresent()) {
      filled = around.disk("a1");
      expect(
          run, "and an agent's", 2, 1, "CRITICAL: flight-delays: .*the disk of agent a1 is full.*");
    }
    List<String> all = new ArrayList<>(run.cluster().coordinators());
    all.add("a1");
    network.set(Partition.isolate("a1", all), LinkState.CUT);
    expect(run, "and its network", 2, 1, "CRITICAL: .*: too few free slots: .* 6 are free.*");
    run.cluster().kill("a2");
    Await.until(
        BOUND.plus(LAST_AGENT),
        () -> CliResult.at(run.cluster(), List.of("status")).out().contains(", 0 are free"),
        () -> "the last agent is declared lost\n" + logs(run));
    expect(run, "and the other agent", 2, 1, "CRITICAL: .*: too few free slots: .* 0 are free.*");
    run.cluster().kill(others(run, leader).get(0));
    expect(run, "the majority", 2, 1, "CRITICAL: cluster: no coordinator leads: 2 of 3.*");
  }

  /** Their files are gone when the test has ended. */
  private static String logs(FlightDelaysRun run) {
    return run.cluster().coordinators().stream()
        .flatMap(id -> run.cluster().lastWords(id).stream().map(line -> id + ": " + line))
        .collect(Collectors.joining("\n"));
  }

  private static List<String> others(FlightDelaysRun run, String but) {
    List<String> others = new ArrayList<>(run.cluster().coordinators());
    others.remove(but);
    return others;
  }

  private static void type(FlightDelaysRun run, String... words) {
    CliResult result = CliResult.at(run.cluster(), List.of(words));
    assertEquals(0, result.exit(), result::toString);
  }

  /** A job whose input is not there: it fails, begins again, and fails. */
  private static long submitBroken(FlightDelaysRun run) throws IOException, InterruptedException {
    JobSubmission submission =
        new JobSubmission(
            ExampleFiles.jar(),
            WordCount.class.getName(),
            "broken",
            Map.of("input", "file:///nowhere", "output", "file:///nowhere", "parallelism", "1"),
            FlightDelaysRun.PERIODIC);
    return JobHandle.submit(run.cluster(), submission).id();
  }

  private void expect(FlightDelaysRun run, String broken, int check, int health, String first) {
    long begun = System.nanoTime();
    List<String> received = new ArrayList<>();
    int least = Math.min(before, check);
    int most = Math.max(before, check);
    Await.until(
        BOUND,
        () -> {
          if (filled.isPresent()) {
            filled.get().fill();
          }
          CliResult output = CliResult.at(run.cluster(), List.of("status", "--check"));
          CliResult compared = CliResult.at(run.cluster(), List.of("health"));
          received.add(output.exit() + " " + compared.exit() + " " + output.output().strip());
          if (output.exit() < least || output.exit() > most) {
            wrong.add(broken + " is broken, and told is: " + output.output().strip());
          }
          return output.exit() == check
              && compared.exit() == health
              && output.out().lines().findFirst().orElse("").matches("(?s)" + first + ".*");
        },
        () ->
            "%s is broken: %s; dead: %s; told is %s%n%s"
                .formatted(
                    broken, first, run.cluster().dead(), String.join("\n", received), logs(run)));
    before = check;
    Duration took = Duration.ofNanos(System.nanoTime() - begun);
    String last = received.get(received.size() - 1);
    reported.add("%s is broken: told after %d ms: %s".formatted(broken, took.toMillis(), last));
    List<String> screen = CliResult.at(run.cluster(), List.of("status")).out().lines().toList();
    assertTrue(
        screen.size() < ROWS && screen.stream().noneMatch(line -> line.endsWith("…")),
        () -> String.join("\n", screen));
  }
}
