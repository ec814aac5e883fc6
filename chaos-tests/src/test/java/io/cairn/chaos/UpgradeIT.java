package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.admin.answer.JobInfo;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.history.HistoryEvent;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cluster of an older release becomes one of this release while it has a job. The last release is
 * replaced one process at a time, and every release after all its processes have stopped. {@code
 * .ci/upgrade} builds the older releases and names their directory.
 */
@Tag("upgrade")
class UpgradeIT {
  /** Names a directory with one for each release, which has its jars and its format level. */
  private static final String RELEASES = "cairn.older.releases";

  /** The input takes 20 minutes, and so lasts until the last process is replaced. */
  private static final long REPEAT = 30;

  static List<Path> olderReleases() throws IOException {
    String directory = System.getProperty(RELEASES);
    assertNotNull(directory, "run this test by .ci/upgrade, which builds the older releases");
    try (Stream<Path> releases = Files.list(Path.of(directory))) {
      return releases.sorted().toList();
    }
  }

  private static Path lastRelease() throws IOException {
    List<Path> all = olderReleases();
    Path last = all.get(all.size() - 1);
    assumeTrue(levelOf(last) >= FormatLevel.OLDEST_AT_WORK, "the last release was not asked for");
    return last;
  }

  /** The processes are killed, so that the log has entries after its last snapshot. */
  @ParameterizedTest
  @MethodSource("olderReleases")
  void aStoppedClusterStartsWithThisReleaseAndItsJobGoesOn(Path release) throws Exception {
    TwoReleases releases = new TwoReleases(release);
    ClusterPlan plan = ClusterPlan.small("stopped", ClusterPlan.Store.FILE, false);
    try (FlightDelaysRun run = FlightDelaysRun.startOn(releases, plan, REPEAT, 2_000)) {
      LocalCluster cluster = run.cluster();
      awaitCheckpoint(run);
      if (levelOf(release) < FormatLevel.OLDEST_AT_WORK) {
        aSingleNewCoordinatorStops(releases, run);
      }
      long before = run.job().lastCompleted();
      List<String> all =
          Stream.concat(cluster.coordinators().stream(), cluster.agents().stream()).toList();
      all.forEach(cluster::kill);
      all.forEach(releases::upgrade);
      all.forEach(cluster::restart);
      Await.until(
          Duration.ofMinutes(3), () -> all.stream().allMatch(cluster::ready), () -> "all serve");

      Await.until(
          FlightDelaysRun.BOUND,
          () -> run.job().info().hasEnded() || run.job().lastCompleted() > before + 2,
          () -> "the job goes on, or fails");
      JobInfo job = run.job().info();
      boolean usesDeletedNames = release.getFileName().toString().compareTo("0.4.0") < 0;
      assertEquals(usesDeletedNames ? "FAILED" : "RUNNING", job.state(), job.reason());
      if (usesDeletedNames) {
        assertTrue(job.reason().contains("the jar must be rebuilt"), job.reason());
        run.continueRebuilt();
        run.job().awaitCompleted(job.lastCompleted() + 1);
      }
      assertEquals(FormatLevel.NEWEST, level(run));
      awaitExactOutput(run);
    }
  }

  /** The others go on, and can still return to their release. */
  private static void aSingleNewCoordinatorStops(TwoReleases releases, FlightDelaysRun run)
      throws Exception {
    LocalCluster cluster = run.cluster();
    int level = level(run);
    String follower = run.leader().equals("c1") ? "c2" : "c1";
    cluster.kill(follower);
    releases.upgrade(follower);
    cluster.restart(follower);
    Await.until(Duration.ofMinutes(2), () -> cluster.dead().contains(follower), () -> "it stops");
    String said = String.join("\n", cluster.lastWords(follower));
    assertTrue(said.contains("stop all processes before you upgrade them"), said);
    assertEquals(level, level(run));
  }

  @Test
  void eachProcessIsUpgradedAndSetBackWhileCheckpointsGoOn() throws Exception {
    Path release = lastRelease();
    TwoReleases releases = new TwoReleases(release);
    ClusterPlan plan = ClusterPlan.small("upgrade", ClusterPlan.Store.FILE, false);
    try (FlightDelaysRun run = FlightDelaysRun.startOn(releases, plan, REPEAT, 2_000)) {
      int restarts = upgradeAllButC3(releases, run, levelOf(release));
      upgradeC3(releases, run);

      assertEquals(List.of(), lost(run), "no checkpoint is lost");
      long attempts = run.job().attempt();
      assertTrue(
          attempts <= 1 + restarts,
          attempts + " attempts for " + restarts + " agents that were replaced");
      awaitExactOutput(run);
    }
  }

  /** Both releases write changelogs and open files, and read those of the other one. */
  @Test
  void frequentCheckpointsOnHdfsGoOnThroughTheUpgrade() throws Exception {
    Path release = lastRelease();
    TwoReleases releases = new TwoReleases(release);
    ClusterPlan plan = ClusterPlan.small("frequent", ClusterPlan.Store.HDFS, false);
    try (FlightDelaysRun run = FlightDelaysRun.startOn(releases, plan, REPEAT, 100);
        BlobStore store =
            BlobStores.open(URI.create(run.cluster().store()), run.cluster().hadoopSettings())) {
      String job = "jobs/" + run.job().id();
      var unused = upgradeAllButC3(releases, run, levelOf(release));
      upgradeC3(releases, run);
      replace(run, "a1"); // An attempt keeps the level with which it was deployed.
      Await.until(
          FlightDelaysRun.BOUND,
          () -> hasOpenFile(store, job + "/segments"),
          () -> "the job appends to open files");
      replace(run, "a2");
      awaitExactOutput(run);
    }
  }

  /** The newest checkpoints of the last release are only in a journal, which nobody has closed. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJobWithOpenJournalsGoesOnAfterAllProcessesWereKilled(boolean disksAreLost)
      throws Exception {
    TwoReleases releases = new TwoReleases(lastRelease());
    ClusterPlan plan = ClusterPlan.small("journals", ClusterPlan.Store.HDFS, false);
    try (FlightDelaysRun run = FlightDelaysRun.startOn(releases, plan, REPEAT, 20);
        BlobStore store =
            BlobStores.open(URI.create(run.cluster().store()), run.cluster().hadoopSettings())) {
      LocalCluster cluster = run.cluster();
      String job = "jobs/" + run.job().id();
      Await.until(
          FlightDelaysRun.BOUND,
          () -> hasOpenFile(store, job + "/journals"),
          () -> "the leader has a journal");
      run.job().awaitCompleted(run.job().lastCompleted() + 50);
      long completed = run.job().lastCompleted();
      List<String> all =
          Stream.concat(cluster.coordinators().stream(), cluster.agents().stream()).toList();
      all.forEach(cluster::kill);
      assertFalse(store.exists(job + "/checkpoints/" + completed), "only the journal has it");

      all.forEach(releases::upgrade);
      if (disksAreLost) {
        String lost = cluster.store();
        cluster.startAfresh(lost + "-2");
        run.restoreFrom(lost);
        assertTrue(run.job().info().origin().checkpointId() >= completed);
      } else {
        all.forEach(cluster::restart);
      }
      run.job().awaitCompleted(completed + 50);
      awaitExactOutput(run);
    }
  }

  private static boolean hasOpenFile(BlobStore store, String directory) throws IOException {
    return store.list(directory).stream()
        .anyMatch(file -> file.name().contains(AppendingStore.MARK));
  }

  private static int levelOf(Path release) throws IOException {
    return Integer.parseInt(Files.readString(release.resolve("format-level")).strip());
  }

  /** Returns how many times an agent was replaced. */
  private static int upgradeAllButC3(TwoReleases releases, FlightDelaysRun run, int older)
      throws Exception {
    awaitCheckpoint(run);
    // A new cluster begins at level 1, and its leader raises the level in the background.
    Await.until(
        FlightDelaysRun.BOUND, () -> level(run) == older, () -> "the format level " + older);
    List<String> restarted = new ArrayList<>();
    upgrade(releases, run, "c1");
    upgrade(releases, run, "a1", restarted);
    upgrade(releases, run, "c2");
    assertEquals(older, level(run), "c3 and a2 are old");

    releases.setBack("c1");
    replace(run, "c1");
    releases.setBack("a1");
    replace(run, "a1");
    restarted.add("a1");
    awaitCheckpoint(run);

    upgrade(releases, run, "c1");
    upgrade(releases, run, "a1", restarted);
    upgrade(releases, run, "a2", restarted);
    return restarted.size();
  }

  private static void upgradeC3(TwoReleases releases, FlightDelaysRun run) throws Exception {
    upgrade(releases, run, "c3");
    Await.until(
        FlightDelaysRun.BOUND,
        () -> level(run) == FormatLevel.NEWEST,
        () -> "the format level rises by itself");
    awaitCheckpoint(run);
  }

  private static void awaitExactOutput(FlightDelaysRun run) throws Exception {
    run.hurryToTheEnd();
    assertTrue(run.verdict().exact(), run.verdict().summary() + " " + run.verdict().first());
  }

  private static void upgrade(
      TwoReleases releases, FlightDelaysRun run, String id, List<String> restarted)
      throws Exception {
    upgrade(releases, run, id);
    restarted.add(id);
  }

  private static void upgrade(TwoReleases releases, FlightDelaysRun run, String id)
      throws Exception {
    releases.upgrade(id);
    replace(run, id);
    awaitCheckpoint(run);
  }

  /** Stops a process with SIGTERM, as an administrator does, and restarts it with its data. */
  private static void replace(FlightDelaysRun run, String id) throws Exception {
    LocalCluster cluster = run.cluster();
    ProcessHandle process = ProcessHandle.of(cluster.child(id).pid()).orElseThrow();
    process.destroy();
    Await.until(Duration.ofMinutes(1), () -> !process.isAlive(), () -> id + " stops");
    cluster.restart(id);
    Await.until(Duration.ofMinutes(1), () -> cluster.ready(id), () -> id + " serves");
    Await.until(
        FlightDelaysRun.BOUND,
        () ->
            run.job().info().state().equals("RUNNING")
                && cluster.admin().health().status().equals("ok"),
        () ->
            "the job runs and the replicas agree after "
                + id
                + ": "
                + CliResult.at(cluster, List.of("status")).output());
  }

  private static void awaitCheckpoint(FlightDelaysRun run) throws InterruptedException {
    run.job().awaitCompleted(run.job().lastCompleted() + 2);
  }

  private static int level(FlightDelaysRun run) throws InterruptedException {
    return FormatLevel.told(run.cluster().admin().cluster().formatLevel());
  }

  /**
   * Returns the aborted checkpoints, except those that a later checkpoint has replaced by
   * completing first. The job allows concurrent checkpoints, so that can happen without any
   * upgrade.
   */
  private static List<String> lost(FlightDelaysRun run) throws Exception {
    return run
        .events(
            run.cluster().coordinators(),
            event -> event.kind().equals("checkpoint") && event.text("state").equals("ABORTED"))
        .stream()
        .filter(event -> !event.text("reason").equals("NEWER_COMPLETION"))
        .map(HistoryEvent::toString)
        .toList();
  }
}
