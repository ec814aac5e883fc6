package io.cairn.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Job;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.Stream;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.examples.wordcount.WordCount;
import io.cairn.formats.Csv;
import io.cairn.local.LocalJob;
import io.cairn.local.LocalJobException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs that run in the process of a test, as they would in an editor. */
class LocalJobTest {
  @TempDir Path directory;

  private List<String> committed() throws IOException {
    List<String> lines = new ArrayList<>();
    Path committed = directory.resolve("output/committed");
    if (Files.isDirectory(committed)) {
      try (var files = Files.list(committed)) {
        for (Path file : files.toList()) {
          lines.addAll(Files.readAllLines(file));
        }
      }
    }
    return lines.stream().sorted().toList();
  }

  private Job numbers(long count, long perSecond, long broken) {
    return (job, arguments) ->
        job.source(
                "numbers",
                2,
                () -> new GeneratorSource<Long>(n -> n, count, perSecond),
                Serializers.longs())
            .process(
                "shown",
                2,
                () ->
                    (number, out) -> {
                      if (number == broken) {
                        throw new IllegalStateException("no " + number);
                      }
                      out.emit("%07d".formatted(number));
                    },
                Serializers.string())
            .sink(
                "lines",
                1,
                () ->
                    new TransactionalFileSink<>(directory.resolve("output").toUri(), line -> line));
  }

  @Test
  void aJobRunsToTheEndOfItsInput() throws Exception {
    Path input = Files.writeString(directory.resolve("input.txt"), "To be, or not\nto be\n");
    LocalJob.run(
        new WordCount(),
        Map.of(
            "input", input.toUri().toString(),
            "output", directory.resolve("output").toUri().toString()));
    assertEquals(List.of("be 2", "not 1", "or 1", "to 2"), committed());
  }

  record Row(int number) {}

  @Test
  void aBadRecordIsSkippedAndASideOutputGoesItsOwnWay() throws Exception {
    Path input = Files.writeString(directory.resolve("input.txt"), "1\ntwo\n3\n\n4\n");
    SideOutput<String> even = new SideOutput<>("even", Serializers.string());
    Job job =
        (builder, arguments) -> {
          Stream<Integer> numbers =
              builder.source(
                  "numbers",
                  2,
                  () ->
                      FileSource.records(
                              input.toUri(), Csv.of(Row.class).withoutHeader().as(Row::number))
                          .onBadRecord(BadRecordPolicy.skip())
                          .build(),
                  Serializers.integers());
          Stream<String> odd =
              numbers.process(
                  "odd",
                  1,
                  () ->
                      (number, out) -> {
                        if (number % 2 == 0) {
                          out.emit(even, "even " + number);
                        } else {
                          out.emit("odd " + number);
                        }
                      },
                  Serializers.string());
          odd.sink(
              "lines",
              1,
              () -> new TransactionalFileSink<>(directory.resolve("output").toUri(), line -> line));
          odd.side(even)
              .sink(
                  "even",
                  1,
                  () ->
                      new TransactionalFileSink<>(
                          directory.resolve("output").toUri(), line -> line));
        };
    LocalJob.run(job, Map.of());
    assertEquals(List.of("even 4", "odd 1", "odd 3"), committed());
  }

  @Test
  void theExceptionOfAnOperatorEndsTheRunWithItsStack() {
    LocalJobException e =
        assertThrows(LocalJobException.class, () -> LocalJob.run(numbers(1_000, 0, 500), Map.of()));
    assertTrue(e.getMessage().startsWith("shown/"), e.getMessage());
    assertTrue(e.getMessage().endsWith("IllegalStateException: no 500"), e.getMessage());
    assertNotNull(e.getCause());
    assertTrue(
        Arrays.stream(e.getCause().getStackTrace())
            .anyMatch(frame -> frame.getClassName().startsWith(LocalJobTest.class.getName())));
  }

  @Test
  @Tag("slow")
  void outputOfAnEndlessJobComesWithCheckpointsAndAllOfItWhenItIsDrained() throws Exception {
    try (LocalJob running = LocalJob.start(numbers(0, 2_000, -1), Map.of())) {
      while (committed().isEmpty()) {
        Thread.onSpinWait();
      }
      running.drain();
      running.awaitEnd();
    }
    List<String> lines = committed();
    assertEquals(
        LongStream.range(0, lines.size()).boxed().toList().size(),
        lines.stream().distinct().count());
    assertTrue(lines.contains("0000000") && lines.size() > 1_000, lines.size() + " lines");
  }
}
