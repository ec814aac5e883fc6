package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Versions that turn out to be bad after their probation are taken back with one command. */
abstract class JobRollbackScenario extends SharedClusterScenario {
  private static final String NAME = "flawed";
  private static final String ROLLBACK = "job rollback flawed --drop-state count/last";

  @TempDir Path directory;
  private Path jar;

  @Test
  void onlyAReturnToTheCutRepeatsOutputAndItSaysSoFirst() throws Exception {
    jar = JobJar.of(FlawedCounts.class, directory);
    Map<String, String> arguments = Map.of("flaw", "none", "directory", directory.toString());
    JobHandle.submit(
            cluster,
            new JobSubmission(
                jar,
                FlawedCounts.class.getName(),
                NAME,
                arguments,
                JobSubmission.Policy.every(200)))
        .awaitRunning();
    assertSays(cairnLine(1, "job rollback flawed"), "knows no previous version");

    replaceAVersionThatHangs();
    takeBackAVersionThatHasFailed();
    job().takeCheckpoint();
    List<String> before = lines();
    assertEquals(before.size(), Set.copyOf(before).size(), "nothing is repeated so far");
    returnToTheCut();

    job().drain();
    List<String> right =
        lines().stream().filter(line -> !line.endsWith(",wrong")).sorted().toList();
    assertTrue(right.size() < lines().size(), "the bad version has committed output");
    assertEquals(
        LongStream.range(0, right.size())
            .mapToObj(n -> n + "," + (n / FlawedCounts.KEYS + 1))
            .sorted()
            .toList(),
        right);
  }

  private void replaceAVersionThatHangs() throws Exception {
    assertFalse(upgrade("hangs").contains("without any input"));
    job().client().changeSettings(Map.of("timeoutMillis", 2_000L, "restartStuckTasks", 0L));
    long aborted = job().info().counts().aborted();
    Files.createFile(directory.resolve(FlawedCounts.TRIGGER));
    job().await("a checkpoint times out", now -> now.counts().aborted() > aborted);
    long attempt = job().attempt();

    assertSays(cairnLine(1, "job rollback flawed --yes"), "not empty", "--drop-state count/");
    assertSays(cairnLine(0, ROLLBACK + " --dry-run"), "would roll back to version 1");
    assertEquals(attempt, job().attempt());
    cairnLine(0, ROLLBACK + " --no-wait");
    job().await("the old version starts", now -> now.attempt() > attempt);
    job().client().changeSettings(Map.of("timeoutMillis", 600_000L));

    assertSays(cairnLine(0, "job rollback flawed"), "has been rolled back to version 1");
    assertTrue(job().info().upgrade().cutGivenUp());
    Files.delete(directory.resolve(FlawedCounts.TRIGGER));
  }

  private void takeBackAVersionThatHasFailed() throws Exception {
    String flaw = "throws --set database=jdbc:postgresql://ada:s3cr3t@db/shop";
    assertSays(
        cairnLine(2, "job upgrade flawed " + jar + " --set flaw=" + flaw),
        "argument 'database' has a secret written out");
    String changed = upgrade(flaw + " --allow-plain-secrets");
    assertSays(changed, "jdbc:postgresql://");
    assertFalse(changed.contains("s3cr3t"), changed);
    job().client().changeSettings(Map.of("maxRestarts", 0L));
    Files.createFile(directory.resolve(FlawedCounts.TRIGGER));
    job().await("it has failed", JobInfo::hasEnded);
    assertSays(cluster.admin().health().alarms().toString(), "cairn job rollback flawed");

    assertSays(
        cairnLine(0, ROLLBACK),
        "roll back to version 3 on today's state",
        "drops the state of count/last",
        "drops the state of pass");
    job().awaitRunning();
  }

  private void returnToTheCut() throws Exception {
    upgrade("miscounts --drop-state count/count");
    long cut = job().info().upgrade().cut();
    job().await("the cut is old", now -> now.lastCompleted() > cut + 4);
    assertSays(
        cairnLine(0, "job versions flawed"), "job-" + job().id() + "/" + cut, "only the cut");
    stayWithTheVersionThatRuns();
    archiveOutput();

    assertSays(
        cairnLine(0, "job rollback flawed --yes"),
        "roll back to version 5 and its cut, checkpoint " + cut,
        "cannot be reversed",
        "committed again by out",
        "'cairn job rollback flawed --to 6 --to-cut' returns");
    assertSays(cairnLine(0, "job rollback flawed --to 6 --to-cut --yes"), "committed again by out");
    assertEquals("miscounts", job().client().definition().arguments().get("flaw"));
    job().client().cancel();
    assertSays(cairnLine(0, "job rollback flawed --to 7 --to-cut --yes"), "--to 8 --to-cut");
    long resumed = job().info().lastCompleted();
    job().await("it takes checkpoints", now -> now.lastCompleted() > resumed);
  }

  /** Neither a withdrawal, nor a command that comes too late, nor a failed return goes back. */
  private void stayWithTheVersionThatRuns() throws Exception {
    upgrade("hangs --drop-state count/sum --no-wait");
    assertSays(cairnLine(0, "job rollback flawed --yes"), "gave up upgrade");
    assertSays(cairnLine(0, "job rollback flawed --yes"), "still has version 6");

    Path retired = Files.createFile(directory.resolve(FlawedCounts.RETIRED));
    assertSays(cairnLine(1, "job rollback flawed --to 5 --yes"), "goes on as before", "is retired");
    Files.delete(retired);
    long before = job().info().lastCompleted();
    job().await("it takes checkpoints", now -> now.lastCompleted() > before);
    List<String> lines = lines();
    assertEquals(
        lines.size(),
        lines.stream().map(line -> line.split(",", 2)[0]).distinct().count(),
        "nothing is repeated so far");
  }

  @CanIgnoreReturnValue
  private String upgrade(String flaw) {
    return cairnLine(0, "job upgrade flawed " + jar + " --set flaw=" + flaw);
  }

  private JobHandle job() {
    return JobHandle.of(cluster, NAME);
  }

  /** Moves the committed files away, as a program does that has processed them. */
  private void archiveOutput() throws IOException {
    Path archive = Files.createDirectory(directory.resolve("out").resolve("archive"));
    for (Path file : files("committed")) {
      Files.move(file, archive.resolve(file.getFileName()));
    }
  }

  private List<Path> files(String place) throws IOException {
    Path folder = directory.resolve("out").resolve(place);
    try (Stream<Path> files = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
      return files.filter(each -> !each.toString().endsWith(".crc")).toList();
    }
  }

  private List<String> lines() throws IOException {
    List<String> lines = new ArrayList<>();
    for (String place : List.of("committed", "archive")) {
      for (Path file : files(place)) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return lines;
  }
}
