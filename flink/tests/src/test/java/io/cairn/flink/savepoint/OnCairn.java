package io.cairn.flink.savepoint;

import io.cairn.agent.Directories;
import io.cairn.agent.runtime.OfflineJob;
import io.cairn.api.GraphDescription;
import io.cairn.flink.FlinkJob;
import io.cairn.flink.adapter.export.SavepointExport;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.PlanFile;
import io.cairn.flink.adapter.plan.ProgramRunner;
import io.cairn.local.LocalSavepoint;
import io.cairn.local.RestartingJob;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * Runs one leg of a {@link Trip} on Cairn in this process. As in a cluster, the job is planned only
 * once, and each attempt reads that plan.
 */
final class OnCairn implements Closeable {
  private final Trip trip;
  private final RestartingJob job;
  private int parallelism;

  private OnCairn(Trip.Leg leg, RestartingJob job) {
    this.trip = leg.trip();
    this.job = job;
    this.parallelism = leg.parallelism();
  }

  static Plan plan(Trip.Leg leg) {
    return ProgramRunner.plan(
        () -> {
          StreamExecutionEnvironment flink = StreamExecutionEnvironment.getExecutionEnvironment();
          leg.define(flink);
          flink.execute();
        },
        leg.configuration(),
        OnCairn.class.getClassLoader());
  }

  /** Starts a leg. It reads nothing until the test lets it. */
  static OnCairn start(Trip.Leg leg) throws IOException {
    return new OnCairn(leg, prepare(leg).start());
  }

  /** Starts a leg from a savepoint of Cairn. */
  static OnCairn start(Trip.Leg leg, LocalSavepoint savepoint) throws IOException {
    return new OnCairn(leg, prepare(leg).from(savepoint).start());
  }

  private static RestartingJob.Builder prepare(Trip.Leg leg) throws IOException {
    leg.trip().gate().forgetReaders();
    Path file = newPath(leg.trip(), "plan");
    Files.createDirectories(file.getParent());
    Files.write(file, PlanFile.write(plan(leg)));
    return RestartingJob.of(new FlinkJob(), Map.of(PlanFile.ARGUMENT, file.toString()))
        .timeLimit(Gate.TIME_LIMIT);
  }

  private static Path newPath(Trip trip, String kind) {
    return trip.path(kind + "-" + UUID.randomUUID());
  }

  RestartingJob job() {
    return job;
  }

  /** Returns when the source has emitted all numbers below a limit. */
  void readTo(long limit) throws Exception {
    trip.gate().allow(limit);
    Gate.await(
        "Cairn has read to " + limit,
        () -> {
          if (job.hasEnded()) {
            job.awaitEnd();
            throw new AssertionError("the job has ended too early");
          }
          return trip.gate().isReached(limit, parallelism);
        });
  }

  /** Kills all tasks, which must have read as far as they may. */
  void kill() throws Exception {
    trip.gate().forgetReaders();
    job.kill();
  }

  /** Rescales the job, which must have read as far as it may. */
  void rescale(int tasks) throws Exception {
    trip.gate().forgetReaders();
    job.rescale(tasks);
    parallelism = tasks;
  }

  /** Runs the job to its end, and returns the output of all legs. */
  List<String> finish() throws Exception {
    trip.gate().allow(trip.end());
    job.awaitEnd();
    return trip.output();
  }

  /** Takes a savepoint, for which nothing is committed. */
  LocalSavepoint savepoint() throws Exception {
    return job.savepoint(newPath(trip, "cairn"));
  }

  /** Stops the job with a savepoint. */
  LocalSavepoint stop() throws Exception {
    return job.stopWithSavepoint(newPath(trip, "cairn"));
  }

  /** Writes a savepoint of Cairn for Flink, and returns the new directory. */
  Path export(LocalSavepoint saved) throws IOException {
    return export(saved, newPath(trip, "exported"));
  }

  static Path export(LocalSavepoint saved, Path target) throws IOException {
    GraphDescription graph = saved.graph();
    Map<String, Integer> parallelisms = new HashMap<>();
    graph.operators().forEach(operator -> parallelisms.put(operator.id(), operator.parallelism()));
    OfflineJob.Snapshots snapshots =
        (operator, instance, copy) ->
            Directories.copy(
                saved.snapshot(graph.firstTask(graph.indexOf(operator)) + instance), copy);
    try (OfflineJob stored = new OfflineJob(graph.keyGroups(), parallelisms, snapshots)) {
      return OnFlink.pathOf(SavepointExport.write(stored, target.toString()));
    }
  }

  @Override
  public void close() throws IOException {
    job.close();
  }
}
