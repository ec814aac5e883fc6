package io.cairn.trial;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.KeyedStream;
import io.cairn.api.Output;
import io.cairn.api.Stream;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Parts from which the tests of this package build small jobs. */
final class TrialJobs {
  static final int RECORDS = 240;
  static final int KEYS = 8;

  private TrialJobs() {}

  /** Keyed code that returns one line for each number. */
  interface Lines {
    String of(long key, long number) throws Exception;
  }

  /** Returns the numbers from 0 on. Each number is its own time in milliseconds. */
  static Stream<Long> numbers(JobBuilder job, String id, int tasks) {
    return job.source(id, tasks, () -> new GeneratorSource<Long>(n -> n, RECORDS, 0), Long.class)
        .withWatermarksMillis(number -> number, Duration.ZERO);
  }

  static KeyedStream<Long, Long> byKey(Stream<Long> numbers) {
    return numbers.keyBy(number -> number % KEYS, Long.class);
  }

  /** Returns a job that writes the lines of a stream. */
  static Job writing(Function<JobBuilder, Stream<String>> lines) {
    return (job, arguments) ->
        lines
            .apply(job)
            .sink(
                "lines",
                1,
                () -> new TransactionalFileSink<>(arguments.location("output"), line -> line));
  }

  /** Returns a job in which the operator {@code suspect} stands between two correct operators. */
  static Job around(Supplier<KeyedOperator<Long, Long, String>> suspect) {
    return writing(
        job -> {
          job.keepParallelism("numbers");
          Stream<Long> passed =
              numbers(job, "numbers", 1)
                  .<Long>process("before", 1, () -> (number, out) -> out.emit(number), Long.class);
          return byKey(passed)
              .process("suspect", 2, suspect, String.class)
              .<String>process("after", 1, () -> (line, out) -> out.emit(line), String.class);
        });
  }

  /** Returns a keyed operator whose {@code open} method is the given function. */
  static Supplier<KeyedOperator<Long, Long, String>> keyed(Function<KeyedContext, Lines> open) {
    return () ->
        new KeyedOperator<>() {
          private Lines lines = (key, number) -> "";

          @Override
          public void open(KeyedContext context) {
            lines = open.apply(context);
          }

          @Override
          public void process(Long key, Long number, Output<String> out) throws Exception {
            out.emit(lines.of(key, number));
          }
        };
  }

  /** Returns a correct operator that emits the running sum of each key. */
  static Supplier<KeyedOperator<Long, Long, String>> runningSums() {
    return keyed(
        context -> {
          ValueState<Long> sum = context.value("sum", Long.class);
          return (key, number) -> {
            sum.put(sum.getOr(0L) + number);
            return number + ": " + sum.get();
          };
        });
  }

  /**
   * Asserts that the trial fails, and that its reason begins with one text and holds some others.
   */
  static void assertBlames(JobTrial trial, String reason, String... more) {
    String message = String.valueOf(assertThrows(AssertionError.class, trial::check).getMessage());
    assertTrue(message.contains("\n  likely reason: " + reason), message);
    for (String part : more) {
      assertTrue(message.contains(part), message);
    }
    assertFalse(message.contains("comparing("), message);
  }

  /** Returns a trial without kills. It is quick, and shows that no kill is needed for a finding. */
  static JobTrial withoutKills(Job job) {
    return JobTrial.of(job).runs(0);
  }

  /** Asserts that a job passes, and that one of the notes holds a text. */
  static void assertPassesWithNote(Job job, String note) throws Exception {
    List<String> notes = withoutKills(job).check().notes();
    assertTrue(notes.stream().anyMatch(one -> one.contains(note)), notes::toString);
  }
}
