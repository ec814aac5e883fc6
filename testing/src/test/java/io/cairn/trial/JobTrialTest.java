package io.cairn.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Keys;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.Source;
import io.cairn.api.TaskContext;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.formats.Parquet;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An honest job passes, and each usual mistake is found and named. */
@Tag("slow")
class JobTrialTest {
  private static final int RECORDS = 300;

  private static Source<Long> numbers() {
    return new GeneratorSource<Long>(number -> number, RECORDS, 0);
  }

  /** Returns a job that passes numbers through an operator, counts them, and writes them. */
  private static Job job(
      Supplier<Source<Long>> source,
      Supplier<Operator<Long, String>> middle,
      Supplier<Sink<String>> sink) {
    return (job, arguments) ->
        job.source("numbers", 1, source, Serializers.longs())
            .process("middle", 2, middle, Serializers.string())
            .keyBy(text -> text.length(), Serializers.integers())
            .process("counts", 2, Counts::new, Serializers.string())
            .sink(
                "lines",
                1,
                () ->
                    sink == null
                        ? new TransactionalFileSink<>(arguments.location("output"), line -> line)
                        : sink.get());
  }

  private static final class Counts implements KeyedOperator<Integer, String, String> {
    private ValueState<Long> count;

    @Override
    public void open(KeyedContext context) {
      count = context.value("count", Serializers.longs());
    }

    @Override
    public void process(Integer key, String record, Output<String> out) throws Exception {
      count.put(count.getOr(0L) + 1);
      out.emit(record);
    }

    @Override
    public void endOfInput(Keys<Integer> keys, Output<String> out) throws Exception {
      keys.forEach("count", key -> out.emit(key + ": " + count.getOr(0L)));
    }
  }

  private static Operator<Long, String> honest() {
    return (number, out) -> out.emit("number " + number);
  }

  private static void assertFound(Job job, String reason) {
    AssertionError found = assertThrows(AssertionError.class, () -> JobTrial.of(job).check());
    assertTrue(found.getMessage().contains(reason), found.getMessage());
  }

  @Test
  void anHonestJobPasses() throws Exception {
    JobTrial.of(job(JobTrialTest::numbers, JobTrialTest::honest, null)).runs(3).check();
  }

  @Test
  void anOperatorThatReadsTheClockIsNamed() {
    assertFound(
        job(
            JobTrialTest::numbers,
            () -> (number, out) -> out.emit(number + " at " + Instant.now().getEpochSecond()),
            null),
        "likely reason: operator 'middle' gives different results for the same records");
  }

  /** Shared by the whole process, and stored in no checkpoint. */
  private static final AtomicLong SEEN = new AtomicLong();

  @Test
  void stateInAStaticFieldIsNamed() {
    assertFound(
        job(
            JobTrialTest::numbers,
            () -> (number, out) -> out.emit(number + " is number " + SEEN.incrementAndGet()),
            null),
        "likely reason: operator 'middle' keeps state in the static field JobTrialTest.SEEN");
  }

  @Test
  void stateInAFieldIsNamed() {
    assertFound(
        job(
            JobTrialTest::numbers,
            () ->
                new Operator<>() {
                  private long sum;

                  @Override
                  public void process(Long number, Output<String> out) throws Exception {
                    sum += number;
                    if (number == RECORDS - 1) {
                      out.emit("the last");
                    }
                    if (number % 100 < 2) {
                      out.emit("sum " + sum);
                    }
                  }
                },
            null),
        "likely reason: operator 'middle' gives different results after a restart");
  }

  /** Starts from the beginning after each failure. */
  private static final class Forgetful implements Source<Long> {
    private long next;

    @Override
    public void open(TaskContext context) {}

    @Override
    public Poll poll(Output<Long> out) throws Exception {
      out.emit(next);
      next++;
      return next < RECORDS ? Poll.more() : Poll.end();
    }

    @Override
    public byte[] snapshot() {
      return new byte[] {1};
    }
  }

  @Test
  void aSourceThatForgetsItsPositionIsNamed() {
    assertFound(
        job(Forgetful::new, JobTrialTest::honest, null),
        "likely reason: source 'numbers' does not resume at the position in the checkpoint");
  }

  /** Writes at once. */
  record Hasty(Path file) implements Sink<String> {
    @Override
    public void open(TaskContext context) throws Exception {
      Files.createDirectories(file.getParent());
    }

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(String record) throws Exception {
      Files.writeString(
          file,
          record + "\n",
          StandardCharsets.UTF_8,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void commit(byte[] transaction) {}
  }

  @Test
  void aSinkThatWritesAtOnceIsNamed() {
    Job job =
        (builder, arguments) -> {
          URI output = arguments.location("output");
          builder
              .source("numbers", 1, JobTrialTest::numbers, Serializers.longs())
              .process("middle", 1, JobTrialTest::honest, Serializers.string())
              .sink("lines", 1, () -> new Hasty(Path.of(output).resolve("lines")));
        };
    assertFound(job, "likely reason: sink 'lines' shows records before their checkpoint");
  }

  record Numbered(long number) {}

  @Test
  void rowsOfParquetAreReadBack() throws Exception {
    Job job =
        (define, arguments) ->
            define
                .source(
                    "numbers",
                    1,
                    () -> new GeneratorSource<>(Numbered::new, 20, 0),
                    Serializers.records(Numbered.class))
                .sink(
                    "rows",
                    1,
                    () ->
                        new TransactionalFileSink<>(
                            arguments.location("output"), Parquet.of(Numbered.class)));

    assertEquals(20, JobTrial.of(job).runs(1).check().records());
  }
}
