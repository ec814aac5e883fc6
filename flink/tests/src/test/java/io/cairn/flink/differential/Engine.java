package io.cairn.flink.differential;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.flink.exact.Lines;
import io.cairn.flink.exact.SameAsFlink;
import io.cairn.localcluster.Await;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs one random program. Only one thread may use an instance. */
abstract class Engine implements Closeable {
  /** The longest wait for any condition. It allows for a busy machine. */
  static final Duration BOUND = Duration.ofSeconds(Long.getLong("cairn.differential.seconds", 180));

  final RandomProgram program;
  final Evidence evidence;

  /** What a run has left behind. */
  record Outcome(List<String> output, List<String> brokenRules) {}

  Engine(RandomProgram program, Path directory) throws IOException {
    this.program = program;
    this.evidence = new Evidence(Files.createDirectories(directory).toString());
  }

  /** Starts the job, from the savepoint of the last stop if there was one. */
  abstract void start(int parallelism) throws Exception;

  abstract void stopWithSavepoint() throws Exception;

  abstract void savepoint() throws Exception;

  abstract void rescale(int parallelism) throws Exception;

  /** Injects a fault that the engine's own processes or tasks suffer. */
  abstract void kill() throws Exception;

  abstract void awaitEnd() throws Exception;

  /** Runs the program through its steps to its end, and closes this engine. */
  final Outcome run() throws Exception {
    try (Engine self = this) {
      int stops = 0;
      self.start(program.parallelism());
      for (RandomProgram.Step step : program.steps()) {
        Await.until(
            BOUND,
            () -> evidence.lines(RandomProgram.PROGRESS).size() >= step.progress(),
            () -> getClass().getSimpleName() + " makes no progress with " + program);
        switch (step.action()) {
          case SAVEPOINT -> savepoint();
          case RESCALE -> rescale(step.parallelism());
          case KILL -> kill();
          case STOP_AND_RESUME -> {
            stopWithSavepoint();
            stops++;
            start(step.parallelism());
          }
        }
      }
      evidence.note(SourceFunctions.Waiting.RELEASE, "");
      awaitEnd();
      evidence.require(
          evidence.lines("finalized").size() > stops, "each stop and the end finalize the outputs");
    }
    return new Outcome(
        Lines.committed(evidence.file(RandomProgram.OUTPUT)), evidence.brokenRules());
  }

  /** Runs the program, and compares its outcome with Flink's. */
  final void requireSameAs(Outcome expected) throws Exception {
    Outcome actual = run();
    assertEquals(List.of(), actual.brokenRules(), () -> "Cairn breaks rules in " + program);
    assertAll(
        "the output of " + program,
        () -> SameAsFlink.assertSame(actual.output(), expected.output()));
  }
}
