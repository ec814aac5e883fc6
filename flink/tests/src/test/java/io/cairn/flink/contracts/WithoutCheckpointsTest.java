package io.cairn.flink.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.flink.FlinkProgram;
import io.cairn.flink.exact.Lines;
import io.cairn.local.RestartingJob;
import io.cairn.localcluster.Await;
import io.cairn.trial.JobTrial;
import io.cairn.trial.Proof;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the jobs that have not enabled checkpoints. */
@SuppressWarnings("serial")
@Tag("slow")
final class WithoutCheckpointsTest {
  private static final long RECORDS = 1_000;

  private static final AtomicLong seen = new AtomicLong();
  private static final AtomicLong newestCount = new AtomicLong();
  private static volatile boolean slow;

  private static Long observe(Long number) throws InterruptedException {
    seen.incrementAndGet();
    Thread.sleep(slow ? 50 : 0);
    return 1L;
  }

  /** Holds a field, which Cairn cannot tell from one with data. */
  private static final class WithField implements MapFunction<Long, Long> {
    private long last;

    @Override
    public Long map(Long number) throws InterruptedException {
      last = Math.max(last, number);
      return observe(last);
    }
  }

  private static FlinkProgram counting(MapFunction<Long, Long> first) {
    return FlinkProgram.of(
            env -> {
              env.fromSequence(1, RECORDS)
                  .map(first, Types.LONG)
                  .keyBy(one -> 0, Types.INT)
                  .reduce(Long::sum)
                  .map(count -> newestCount.getAndSet(count))
                  .sinkTo(new DiscardingSink<>());
              env.execute();
            })
        .with("parallelism.default", "1");
  }

  /** Interrupts a job after some records, and returns how many records it has read again. */
  private static long repeatedBy(FlinkProgram program, boolean rescales) throws Exception {
    seen.set(0);
    slow = true;
    try (RestartingJob job = RestartingJob.of(program.job(), Map.of()).start()) {
      Await.until(Duration.ofMinutes(1), () -> seen.get() >= 10, () -> "the job reads nothing");
      if (rescales) {
        job.rescale(2);
      } else {
        job.killBeforeCommit();
      }
      slow = false;
      job.awaitEnd();
    }
    assertEquals(RECORDS, newestCount.get(), "the count in keyed state");
    return seen.get() - RECORDS;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJobThatMayKeepDataOutsideOfStateBeginsAgain(boolean rescales) throws Exception {
    assertTrue(repeatedBy(counting(new WithField()), rescales) >= 10);
  }

  @Test
  void anyOtherJobContinuesEvenIfItAsksForFlinksDefaults() throws Exception {
    FlinkProgram program = counting(WithoutCheckpointsTest::observe);
    assertEquals(0, repeatedBy(program, true));
    assertEquals(0, repeatedBy(program.with("cairn.flink-defaults", "true"), true));
  }

  /** The short input has ended when the checkpoints are taken, so its sink waits to commit. */
  @Test
  void aLoadIntoFilesCommitsOnlyWithItsLastCheckpoint(@TempDir Path output) throws Exception {
    FlinkProgram program =
        FlinkProgram.of(
                (env, arguments) -> {
                  var sink = Lines.<Long>sink(arguments).build();
                  env.fromSequence(-2, -1).sinkTo(sink);
                  env.fromSequence(1, RECORDS).filter(n -> observe(n) > 0).sinkTo(sink);
                  env.execute();
                })
            .with("parallelism.default", "1");
    Map<String, String> arguments = Map.of(Lines.OUTPUT, output.toUri().toString());
    slow = true;
    try (RestartingJob job = RestartingJob.of(program.job(), arguments).start()) {
      checkpointAfterSomeRecords(job);
      job.rescale(2);
      checkpointAfterSomeRecords(job);
      assertEquals(List.of(), Lines.committed(output));
      slow = false;
      job.awaitEnd();
    }
    List<String> lines = Lines.committed(output);
    assertEquals(RECORDS + 2, lines.size());
    assertEquals(RECORDS + 2, Set.copyOf(lines).size());
  }

  private static void checkpointAfterSomeRecords(RestartingJob job) throws Exception {
    job.awaitRunning();
    seen.set(0);
    Await.until(Duration.ofMinutes(1), () -> seen.get() >= 5, () -> "the job reads nothing");
    job.checkpoint();
    job.checkpoint();
  }

  @Test
  void aLoadIntoFilesIsExactUnderFailures() throws Exception {
    FlinkProgram program =
        FlinkProgram.of(
            (env, arguments) -> {
              Lines.write(env.setParallelism(2).fromSequence(1, RECORDS), arguments);
              env.execute();
            });
    Proof proof = JobTrial.of(program.job()).runs(3).check();
    assertFalse(proof.toString().contains("with 0 failures"), proof.toString());
  }
}
