package io.cairn.flink.adapter.task;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.runtime.Profiler;
import io.cairn.flink.FlinkProgram;
import io.cairn.local.RestartingJob;
import io.cairn.process.diagnostics.Diagnostic;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.apache.flink.streaming.api.functions.source.legacy.SourceFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // SourceFunction is deprecated, but jobs still use it
@Tag("slow")
class SourceFunctionProfileTest {
  private record Hanging() implements SourceFunction<Long> {
    @Override
    public void run(SourceContext<Long> out) throws InterruptedException {
      new CountDownLatch(1).await();
    }

    @Override
    public void cancel() {}
  }

  @Test
  void aProfileSamplesTheThreadOfASourceFunction() throws Exception {
    FlinkProgram program =
        FlinkProgram.of(
            env -> {
              env.setParallelism(1);
              env.addSource(new Hanging()).sinkTo(new DiscardingSink<>());
              env.execute();
            });
    try (RestartingJob job = RestartingJob.of(program.job(), Map.of()).start()) {
      job.awaitRunning();
      long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(45);
      String seen;
      do {
        seen =
            Profiler.sample(job.sampledChains(), Duration.ofMillis(100), Diagnostic.MAX_BYTES)
                .toString();
      } while (!seen.contains("Hanging.run") && deadline - System.nanoTime() > 0);
      assertTrue(seen.contains("Hanging.run"), seen);
    }
  }
}
