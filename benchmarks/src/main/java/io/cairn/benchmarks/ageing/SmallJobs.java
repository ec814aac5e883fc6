package io.cairn.benchmarks.ageing;

import io.cairn.admin.JobCode;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.agent.Directories;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Submits each {@link NumbersJob} of a run. Only one thread at a time may use an instance. */
final class SmallJobs {
  private static final int NUMBERS = 10;

  /** So many jobs run at once, because a job spends most of its short life waiting. */
  private static final int AT_ONCE = 16;

  private final AgeingCluster cluster;
  private final Path outputs;
  private final String jar;
  private final GraphInfo graph;
  private long finished;

  SmallJobs(AgeingCluster cluster) throws IOException, InterruptedException {
    this.cluster = cluster;
    this.outputs = cluster.directory("numbers");
    this.jar = cluster.admin().uploadJar(JobJars.pack(NumbersJob.class, 0, outputs)).sha256();
    this.graph = Objects.requireNonNull(cluster.admin().plan(code("plan", NUMBERS)).graph());
  }

  private JobCode code(String name, int count) {
    Map<String, String> arguments =
        Map.of(
            "count", Integer.toString(count), "output", outputs.resolve(name).toUri().toString());
    return new JobCode(jar, NumbersJob.class.getName(), arguments, List.of());
  }

  /** Submits a job that never ends, and takes checkpoints at this interval. */
  JobHandle submitEndless(String name, long intervalMillis) {
    return submit(name, 0, intervalMillis);
  }

  private JobHandle submit(String name, int count, long intervalMillis) {
    Map<String, Long> settings = Map.of("intervalMillis", intervalMillis);
    JobRequest request = new JobRequest(name, code(name, count), graph, settings, Restore.FRESH);
    return JobHandle.submit(cluster::admin, request).within(AgeingCluster.BOUND);
  }

  long finished() {
    return finished;
  }

  /** Runs jobs with new names until this many have finished in all, and checks their output. */
  void runUntil(long total) throws IOException {
    List<String> expected = IntStream.range(0, NUMBERS).mapToObj(Integer::toString).toList();
    Deque<JobHandle> running = new ArrayDeque<>();
    while (finished < total) {
      while (running.size() < AT_ONCE && finished + running.size() < total) {
        running.add(submit("numbers-" + (finished + running.size() + 1), NUMBERS, 0));
      }
      JobHandle job = running.remove();
      job.awaitFinished();
      Path output = outputs.resolve(job.name());
      ExactOutput.requireLines(
          job.name(), expected, ExactOutput.lines(output.resolve(TransactionalFileSink.COMMITTED)));
      Directories.delete(output);
      finished++;
    }
  }
}
