package io.cairn.flink;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.flink.api.common.TaskInfo;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.typeinfo.Types;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills agents and subtasks of a job whose subtasks exchange no records. */
@Tag("slow")
final class RegionsIT {
  private static final int PARALLELISM = 3;
  private static final long NUMBERS = 3_000_000;

  @TempDir Path directory;

  @Test
  void onlyTheRegionOfALostSubtaskRestartsUnlessTheControlTaskIsLost() throws Exception {
    Path output = directory.resolve("output");
    String flags = directory.toString();
    FlinkProgram program =
        FlinkProgram.of(
            flink -> {
              flink.setParallelism(PARALLELISM).enableCheckpointing(300);
              Tally.numbers(flink, NUMBERS)
                  .map(new Tally.Noting<>(), Types.LONG)
                  .map(new Marking(flags), Types.STRING)
                  .startNewChain()
                  .sinkTo(Tally.sink(output.toUri().toString()));
              flink.execute();
            });
    try (FlinkCluster cluster =
        FlinkCluster.named("flink-regions").agents(PARALLELISM, 1).start()) {
      JobHandle job = cluster.submit("regions", program);
      assertThat(job.awaitRunning().slots()).isEqualTo(PARALLELISM);
      awaitAttempts(output, 0, 0, 0);

      Files.createFile(directory.resolve("fail-0")); // This subtask shares the control task's slot.
      awaitAttempts(output, 1, 0, 0);
      cluster.killAgent(job, agentOf(job, "/2"));
      awaitAttempts(output, 1, 0, 2);
      cluster.killAgent(job, agentOf(job, "/2"));
      awaitAttempts(output, 1, 0, 3);
      cluster.killAgent(job, agentOf(job, "flink-control/0"));
      awaitAttempts(output, 4, 4, 4);
      Files.createFile(directory.resolve("fail-1"));
      awaitAttempts(output, 4, 5, 4);
      cluster.cairn("job", "stop", "regions", "--savepoint", "end", "--yes");
      FlinkCluster.await(() -> "the job has ended", () -> job.info().hasEnded());
      assertThat(job.info().state()).isEqualTo("FINISHED");
    }

    Map<Long, List<Long>> splits =
        Tally.committed(output).stream()
            .map(line -> Long.parseLong(line.get(0)))
            .sorted()
            .collect(Collectors.groupingBy(number -> number / (NUMBERS / PARALLELISM)));
    assertThat(splits).hasSize(PARALLELISM);
    splits.forEach(
        (split, numbers) -> {
          long first = split * (NUMBERS / PARALLELISM);
          assertThat(numbers)
              .isEqualTo(LongStream.range(first, first + numbers.size()).boxed().toList());
        });
  }

  private static String agentOf(JobHandle job, String task) throws Exception {
    return job.info().placement().stream()
        .filter(one -> one.name().endsWith(task))
        .findFirst()
        .orElseThrow()
        .agent();
  }

  /** Waits until the subtasks have all committed more lines, and checks in which attempts. */
  private static void awaitAttempts(Path output, int... expected) throws Exception {
    for (int subtask = 0; subtask < expected.length; subtask++) {
      String index = Integer.toString(subtask);
      int attempt = expected[subtask];
      Callable<List<Integer>> attempts =
          () ->
              Tally.committed(output).stream()
                  .filter(line -> line.get(1).equals(index))
                  .map(line -> Integer.valueOf(line.get(2)))
                  .filter(each -> each >= attempt)
                  .toList();
      int before = attempts.call().size();
      FlinkCluster.await(
          () -> "subtask " + index + " commits in attempt " + attempt,
          () -> attempts.call().size() > before + 30);
      assertThat(attempts.call()).as("attempts of subtask " + index).containsOnly(attempt);
    }
  }

  /** Adds the subtask and its attempt to each number, and fails once if a file says so. */
  private static final class Marking extends RichMapFunction<Long, String> {
    private static final long serialVersionUID = 1;
    private final String flags;

    Marking(String flags) {
      this.flags = flags;
    }

    @Override
    public String map(Long number) throws IOException {
      TaskInfo task = getRuntimeContext().getTaskInfo();
      if (Files.deleteIfExists(Path.of(flags, "fail-" + task.getIndexOfThisSubtask()))) {
        throw new IOException("the test has asked for this failure");
      }
      return number + "," + task.getIndexOfThisSubtask() + "," + task.getAttemptNumber();
    }
  }
}
