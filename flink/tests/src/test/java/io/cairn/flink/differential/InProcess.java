package io.cairn.flink.differential;

import io.cairn.local.LocalSavepoint;
import io.cairn.local.RestartingJob;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Runs a program on Cairn's test kit. */
final class InProcess extends Engine {
  private RestartingJob job;
  private Optional<LocalSavepoint> from = Optional.empty();
  private int savepoints;
  private int kills;
  private int unalignedRestores;

  InProcess(RandomProgram program, Path directory) throws IOException {
    super(program, directory);
  }

  @Override
  void start(int parallelism) throws IOException {
    RestartingJob.Builder builder =
        RestartingJob.of(program.program(evidence, parallelism).job(), Map.of())
            .checkpointEvery(Duration.ofMillis(program.intervalMillis()))
            .maxRestarts(program.failsAt() > 0 ? 1 : 0)
            .timeLimit(BOUND);
    if (program.alignmentMillis() >= 0) {
      builder.unalignAfter(Duration.ofMillis(program.alignmentMillis()));
    }
    job = from.map(builder::from).orElse(builder).start();
  }

  private Path nextSavepoint() {
    return evidence.file("savepoint-" + ++savepoints);
  }

  @Override
  void stopWithSavepoint() throws Exception {
    from = Optional.of(job.stopWithSavepoint(nextSavepoint()));
    job.close();
    unalignedRestores += job.unalignedRestores();
  }

  @Override
  void savepoint() throws Exception {
    var unused = job.savepoint(nextSavepoint());
  }

  @Override
  void rescale(int parallelism) throws Exception {
    // The cut of a rescale is aligned, so only a kill gives in-flight records to other subtasks.
    if (program.alignmentMillis() == 0) {
      job.killAndRescale(parallelism);
    } else {
      job.rescale(parallelism);
    }
  }

  @Override
  void kill() throws Exception {
    var unused = job.abortedCheckpoint();
    if ((program.seed() + kills++) % 2 == 0) {
      job.killBeforeCommit();
    } else {
      job.kill();
    }
  }

  @Override
  void awaitEnd() throws Exception {
    job.awaitEnd();
  }

  @Override
  public void close() throws IOException {
    if (job != null) {
      job.close();
      unalignedRestores += job.unalignedRestores();
    }
  }

  /** Returns how often the job has restored in-flight records. */
  int unalignedRestores() {
    return unalignedRestores;
  }
}
