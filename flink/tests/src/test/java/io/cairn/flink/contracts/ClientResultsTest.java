package io.cairn.flink.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.flink.FlinkProgram;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.apache.flink.api.common.accumulators.LongCounter;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.runtime.client.JobExecutionException;
import org.apache.flink.runtime.execution.SuppressRestartsException;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.apache.flink.util.ExceptionUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what a program gets back from its job. */
@SuppressWarnings("serial")
@Tag("slow")
final class ClientResultsTest {
  private static final AtomicInteger attempts = new AtomicInteger();
  private static final AtomicInteger hooks = new AtomicInteger();

  @Test
  void collectedRowsAreExactAfterARestart() throws Exception {
    attempts.set(0);
    hooks.set(0);
    List<Long> rows = new ArrayList<>();
    FlinkProgram.of(
            env ->
                env.fromSequence(1, 2_000)
                    .map(new FailsOnce())
                    .executeAndCollect()
                    .forEachRemaining(rows::add))
        .with("parallelism.default", "1")
        .with("execution.checkpointing.interval", "50 ms")
        .with("restart-strategy.exponential-delay.initial-backoff", "10 ms")
        .with("collect-sink.batch-size.max", "400 b")
        .runOnCairn();
    assertEquals(LongStream.rangeClosed(1, 2_000).boxed().toList(), rows);
    assertEquals(2, attempts.get());
    assertEquals(1, hooks.get(), "the release hook runs once, when the job has ended");
  }

  private static final class FailsOnce extends RichMapFunction<Long, Long> {
    @Override
    public void open(OpenContext context) {
      attempts.incrementAndGet();
      getRuntimeContext()
          .registerUserCodeClassLoaderReleaseHookIfAbsent("hook", hooks::incrementAndGet);
    }

    @Override
    public Long map(Long number) throws IOException {
      if (number == 1_500 && attempts.get() == 1) {
        throw new IOException("once");
      }
      return number;
    }
  }

  @Test
  void theAccumulatorsOfAllSubtasksAreMerged() throws Exception {
    FlinkProgram.of(
            env -> {
              env.fromSequence(1, 100).map(new Sum()).sinkTo(new DiscardingSink<>());
              assertEquals(Map.of("sum", 5_050L), env.execute().getAllAccumulatorResults());
            })
        .with("parallelism.default", "3")
        .runOnCairn();
  }

  private static final class Sum extends RichMapFunction<Long, Long> {
    @Override
    public Long map(Long number) {
      LongCounter sum = getRuntimeContext().getLongCounter("sum");
      sum.add(number);
      return number;
    }
  }

  @Test
  void theCallerGetsTheFailureOfTheLastAttempt() throws Exception {
    FlinkProgram.of(
            env -> {
              env.fromSequence(1, 9).map(new FailsAlways()).sinkTo(new DiscardingSink<>());
              var failed = assertThrows(JobExecutionException.class, env::execute);
              assertEquals(
                  "attempt 1",
                  ExceptionUtils.findThrowable(failed, IllegalStateException.class)
                      .orElseThrow()
                      .getMessage());
            })
        .with("parallelism.default", "1")
        .with("restart-strategy.type", "fixed-delay")
        .with("restart-strategy.fixed-delay.attempts", "1")
        .with("restart-strategy.fixed-delay.delay", "10 ms")
        .runOnCairn();
  }

  private static final class FailsAlways extends RichMapFunction<Long, Long> {
    @Override
    public Long map(Long number) {
      throw new IllegalStateException(
          "attempt " + getRuntimeContext().getTaskInfo().getAttemptNumber());
    }
  }

  @Test
  void anErrorThatForbidsARestartReachesTheCallerAsItWasThrown() {
    attempts.set(0);
    FlinkProgram program =
        FlinkProgram.of(
                env -> {
                  env.fromSequence(1, 1)
                      .filter(
                          number -> {
                            attempts.incrementAndGet();
                            throw new SuppressRestartsException(
                                new ArithmeticException("for good"));
                          })
                      .sinkTo(new DiscardingSink<>());
                  env.execute();
                })
            .with("execution.checkpointing.interval", "1 s");
    Exception thrown = assertThrows(JobExecutionException.class, program::runOnCairn);
    assertEquals(
        "for good",
        ExceptionUtils.findThrowable(thrown, ArithmeticException.class).orElseThrow().getMessage());
    assertEquals(1, attempts.get());
  }
}
