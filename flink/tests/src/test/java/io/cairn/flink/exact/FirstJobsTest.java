package io.cairn.flink.exact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.api.JobArguments;
import io.cairn.flink.FlinkProgram;
import io.cairn.trial.JobTrial;
import io.cairn.trial.Proof;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.reader.TextLineInputFormat;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the jobs with which a user begins: a word count from files to files, and a statement. */
final class FirstJobsTest {

  @TempDir Path directory;

  @Test
  @Tag("slow")
  void keyedSumsAreExactThroughAllFaults() throws Exception {
    SameAsFlink.of(
            directory,
            (env, arguments) -> {
              var sums = Numbers.read(env, arguments).keyBy(n -> n % 18).reduce(Long::sum);
              Lines.write(sums, arguments);
              env.execute();
            })
        .check(Fault.ALL);
  }

  @Test
  void wordCountPassesJobTrialWithFlinksOutput() throws Exception {
    Path input = Files.createDirectory(directory.resolve("input"));
    for (int file = 0; file < 5; file++) {
      int first = file * 200;
      Files.write(
          input.resolve("words-" + file),
          IntStream.range(first, first + 200).mapToObj(n -> n + " word" + n * n % 23).toList());
    }
    FlinkProgram program =
        FlinkProgram.of(FirstJobsTest::countWords)
            .with("parallelism.default", "2")
            .with("execution.checkpointing.interval", "300 ms");
    Path onFlink = directory.resolve("flink");
    program.runOnFlink(
        Map.of("input", input.toUri().toString(), Lines.OUTPUT, onFlink.toUri().toString()));

    Proof proof = JobTrial.of(program.job()).set("input", input).runs(3).check();

    assertFalse(proof.toString().contains("with 0 failures"), proof.toString());
    assertEquals(Optional.empty(), proof.differs(Map.of(Lines.OUTPUT, onFlink.toUri().toString())));
  }

  private static void countWords(StreamExecutionEnvironment env, JobArguments arguments)
      throws Exception {
    var files =
        FileSource.forRecordStreamFormat(
            new TextLineInputFormat(), new org.apache.flink.core.fs.Path(arguments.text("input")));
    // The files are read in any order, so the watermark must allow for the whole input.
    var time =
        WatermarkStrategy.<String>forBoundedOutOfOrderness(Duration.ofSeconds(1))
            .withTimestampAssigner((line, unused) -> Long.parseLong(line.split(" ", 2)[0]));
    Lines.write(
        env.fromSource(files.build(), time, "words")
            .map(
                line -> Tuple2.of(line.split(" ", 2)[1], 1L), Types.TUPLE(Types.STRING, Types.LONG))
            .keyBy(count -> count.f0)
            .window(TumblingEventTimeWindows.of(Duration.ofMillis(150)))
            .sum(1),
        arguments);
    env.execute();
  }
}
