package io.cairn.demo.flink;

import io.cairn.localcluster.StepTimeout;
import io.cairn.process.launch.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Polls for a step of the demo. */
final class Await {
  /**
   * The longest wait, which {@link StepTimeout} stretches on a busy machine. It leaves room for a
   * failover with Flink's default timeouts, which takes about a minute.
   */
  private static final Duration BOUND = Duration.ofMinutes(3);

  private static final long POLL_MILLIS = 50;

  private Await() {}

  /**
   * Waits until a condition holds.
   *
   * @throws IOException with the cause, if a process has ended or the step does not happen
   */
  static void until(Engine engine, String what, Callable<Boolean> condition) throws Exception {
    StepTimeout timeout = new StepTimeout(BOUND);
    while (!condition.call()) {
      engine.requireAlive();
      if (timeout.hasExpired()) {
        throw new IOException(
            "waited %d s in vain until %s; %s; --keep keeps the logs"
                .formatted(timeout.elapsedSeconds(), what, engine.describedJob()));
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /** Waits until the client that submits the job has ended, and throws if it has failed. */
  static void submitted(Engine engine, ChildProcess client) throws Exception {
    try (client) {
      until(engine, "the job is submitted", () -> !client.alive());
      if (client.exitCode().orElseThrow() != 0) {
        throw new DisturbedException("the job could not be submitted:" + client.described());
      }
    }
  }
}
