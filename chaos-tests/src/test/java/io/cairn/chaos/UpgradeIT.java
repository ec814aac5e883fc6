package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.wanted.JobSubmission;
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

/**
 * A cluster of an older release becomes one of this release, one process at a time, while a job
 * runs on it; on the way two processes are set back. {@code .ci/upgrade} builds the older releases
 * and names their directory.
 */
@Tag("upgrade")
class UpgradeIT {
  /** Names a directory with one for each release, which has its jars and its format level. */
  private static final String RELEASES = "cairn.older.releases";

  /** The input takes 20 minutes, and so lasts until the last process is replaced. */
  private static final long REPEAT = 30;

  private static final JobSubmission.Policy FREQUENT =
      new JobSubmission.Policy(100, 120_000, 3, 200);

  static List<Path> olderReleases() throws IOException {
    String directory = System.getProperty(RELEASES);
    assertNotNull(directory, "run this test by .ci/upgrade, which builds the older releases");
    try (Stream<Path> releases = Files.list(Path.of(directory))) {
      return releases.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("olderReleases")
  void eachProcessIsUpgradedAndSetBackWhileCheckpointsGoOn(Path release) throws Exception {
    TwoReleases releases = new TwoReleases(release);
    ClusterPlan plan = ClusterPlan.small("upgrade", ClusterPlan.Store.FILE, false);
    try (FlightDelaysRun run =
        FlightDelaysRun.startSlowly(
            plan, releases, releases.examples(), REPEAT, FlightDelaysRun.PERIODIC)) {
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

  /**
   * An older release knows neither changelogs nor open files. The agent that is set back would lose
   * the changes of a changelog, which the comparison of the output would show.
   */
  @Test
  void frequentCheckpointsAppendOnlyWhenNoProcessCanBeSetBack() throws Exception {
    List<Path> all = olderReleases();
    Path release = all.get(all.size() - 1);
    TwoReleases releases = new TwoReleases(release);
    ClusterPlan plan = ClusterPlan.small("frequent", ClusterPlan.Store.HDFS, false);
    try (FlightDelaysRun run =
            FlightDelaysRun.startSlowly(plan, releases, releases.examples(), REPEAT, FREQUENT);
        BlobStore store =
            BlobStores.open(URI.create(run.cluster().store()), run.cluster().hadoopSettings())) {
      String job = "jobs/" + run.job().id();
      var unused = upgradeAllButC3(releases, run, levelOf(release));
      assertFalse(hasOpenFile(store, job + "/journals"), "a journal beside an old coordinator");
      assertFalse(hasOpenFile(store, job + "/segments"), "a segment beside an old coordinator");

      upgradeC3(releases, run);
      replace(run, "a1"); // An attempt keeps the level with which it was deployed.
      Await.until(
          FlightDelaysRun.BOUND,
          () -> hasOpenFile(store, job + "/journals") && hasOpenFile(store, job + "/segments"),
          () -> "the job appends to open files");
      replace(run, "a2");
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
    run.warmUp();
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
