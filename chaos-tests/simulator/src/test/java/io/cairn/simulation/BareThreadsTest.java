package io.cairn.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.local.LocalJob;
import io.cairn.local.LocalSavepoint;
import io.cairn.local.RestartingJob;
import io.cairn.trial.JobTrial;
import io.cairn.trial.Proof;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the job of {@link BareWalk} on real threads. */
@Tag("slow")
class BareThreadsTest {
  private final CommittedCounts output = new CommittedCounts();

  private SplitCounts job(int parallelism) {
    return new SplitCounts(parallelism, 2_000, arguments -> output);
  }

  @Test
  void aLocalJobCommitsTheWholeInput() throws Exception {
    LocalJob.run(job(2), Map.of(), Duration.ofMillis(5));
    output.checkWhole();
  }

  @Test
  void aJobSurvivesKillsRescalesAndAStop(@TempDir Path directory) throws Exception {
    LocalSavepoint savepoint;
    try (RestartingJob job = RestartingJob.of(endless(2), Map.of()).start()) {
      job.checkpoint();
      job.abortedCheckpoint();
      job.kill();
      job.rescale(3);
      job.savepoint(directory.resolve("running"));
      job.killBeforeCommit();
      job.rescale(1);
      savepoint = job.stopWithSavepointAndKill(directory.resolve("stop"));
      assertEquals(List.of(), job.failures());
    }
    output.checkUpTo(savepoint.checkpointId());
    try (RestartingJob job = RestartingJob.of(job(2), Map.of()).from(savepoint).start()) {
      job.awaitEnd();
    }
    output.checkWhole();
  }

  private SplitCounts endless(int parallelism) {
    return new SplitCounts(parallelism, 2_000, false, arguments -> output);
  }

  @Test
  @Tag("full")
  void aTrialKillsBareOperatorsAtRandomCalls() throws Exception {
    Map<String, CommittedCounts> outputs = new ConcurrentHashMap<>();
    SplitCounts job =
        new SplitCounts(
            2,
            0,
            arguments ->
                outputs.computeIfAbsent(arguments.text("run", ""), any -> new CommittedCounts()));
    Proof proof =
        JobTrial.of(job)
            .committedBy("run", Integer::toString, given -> outputs.get(given.get("run")).lines())
            .check();
    assertEquals(SplitCounts.SPLITS * SplitCounts.SPLIT_LENGTH + SplitCounts.KEYS, proof.records());
    assertFalse(proof.isOfOneTaskEach());
    assertFalse(proof.toString().contains("with 0 failures"), proof::toString);
  }
}
