package io.cairn.flink.savepoint;

import static org.apache.flink.core.execution.SavepointFormatType.CANONICAL;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.flink.api.common.JobID;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.MemorySize;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.configuration.TaskManagerOptions;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.execution.ExecutionState;
import org.apache.flink.runtime.executiongraph.AccessExecutionJobVertex;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobmaster.JobResult;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Runs legs of a {@link Trip} on Flink's own cluster in this process. */
final class OnFlink {
  private static final String LOOPBACK = "localhost";
  private static final int SLOTS = 8;
  private static final int FINAL_CHECKPOINT_SECONDS = 30;

  private final MiniCluster cluster;

  OnFlink() throws Exception {
    Configuration settings = new Configuration();
    settings.set(RestOptions.BIND_ADDRESS, LOOPBACK).set(RestOptions.BIND_PORT, "0");
    // Only RocksDB takes this memory. With the default, it would flush all the time.
    settings.set(TaskManagerOptions.MANAGED_MEMORY_SIZE, MemorySize.ofMebiBytes(SLOTS * 256L));
    // A test may then start from a checkpoint that is not the last one.
    settings.setString("execution.checkpointing.num-retained", "2");
    cluster =
        new MiniCluster(
            new MiniClusterConfiguration.Builder()
                .setConfiguration(settings)
                .setCommonBindAddress(LOOPBACK)
                .setNumSlotsPerTaskManager(SLOTS)
                .build());
    cluster.start();
  }

  /** Starts a leg. It reads nothing until the test lets it. */
  Job start(Trip.Leg leg) throws Exception {
    leg.trip().gate().forgetReaders();
    StreamExecutionEnvironment flink = new StreamExecutionEnvironment(leg.configuration());
    leg.define(flink);
    JobGraph graph = flink.getStreamGraph().getJobGraph();
    cluster.submitJob(graph).get();
    return new Job(leg, graph.getJobID());
  }

  /** Runs the last leg of a trip, and returns the output of all legs. */
  List<String> finish(Trip.Leg leg) throws Exception {
    leg.trip().gate().allow(leg.trip().end());
    start(leg).awaitFinalCheckpoint().awaitEnd();
    return leg.trip().output();
  }

  void close() throws Exception {
    cluster.close();
  }

  /** A running job. */
  final class Job {
    private final Trip.Leg leg;
    private final JobID id;
    private final CompletableFuture<JobResult> result;

    private Job(Trip.Leg leg, JobID id) {
      this.leg = leg;
      this.id = id;
      this.result = cluster.requestJobResult(id);
    }

    /** Returns when the source has emitted all numbers below a limit. */
    Job readTo(long limit) throws Exception {
      Gate gate = leg.trip().gate();
      gate.allow(limit);
      Gate.await(
          "Flink has read to " + limit,
          () -> {
            checkRunning();
            return gate.isReached(limit, leg.parallelism()) && subtasks("").allMatch(Job::isOpen);
          });
      return this;
    }

    private static boolean isOpen(ExecutionState subtask) {
      return subtask == ExecutionState.RUNNING || subtask == ExecutionState.FINISHED;
    }

    private void checkRunning() throws Exception {
      if (result.isDone()) {
        awaitEnd();
        throw new AssertionError("the job has ended too early");
      }
    }

    private Stream<ExecutionState> subtasks(String namePart) throws Exception {
      return cluster.getExecutionGraph(id).get().getAllVertices().values().stream()
          .filter(vertex -> vertex.getName().contains(namePart))
          .map(AccessExecutionJobVertex::getTaskVertices)
          .flatMap(Stream::of)
          .map(subtask -> subtask.getExecutionState());
    }

    /** Takes checkpoints until a subtask of a vertex has ended, which it does only after one. */
    Job awaitEndedSubtask(String namePart) throws Exception {
      Gate.await(
          "a subtask of " + namePart + " has ended",
          () -> {
            checkRunning();
            try {
              checkpoint();
            } catch (ExecutionException e) {
              return false; // A subtask that is just ending declines the checkpoint.
            }
            return subtasks(namePart).anyMatch(ExecutionState.FINISHED::equals);
          });
      return this;
    }

    /** Takes a checkpoint, and returns its location. */
    String checkpoint() throws Exception {
      return cluster.triggerCheckpoint(id).get();
    }

    /** Takes a savepoint, for which nothing is committed, and returns its directory. */
    Path savepoint(SavepointFormatType format) throws Exception {
      return pathOf(cluster.triggerSavepoint(id, target(), false, format).get());
    }

    /** Takes a canonical savepoint, and cancels the job. */
    Path savepointAndCancel() throws Exception {
      Path savepoint = savepoint(CANONICAL);
      cancel();
      return savepoint;
    }

    /** Stops the job with a canonical savepoint, as {@code flink stop} does. */
    Path stop() throws Exception {
      Path savepoint = pathOf(cluster.stopWithSavepoint(id, target(), false, CANONICAL).get());
      awaitEnd();
      return savepoint;
    }

    void cancel() throws Exception {
      cluster.cancelJob(id).get();
      result.get();
    }

    /**
     * Waits until the job has ended after its final checkpoint. Flink requests that checkpoint only
     * once, and a job has been seen to wait for it in vain. The periodic checkpoint that would help
     * is 1,000 days away in these tests, so this method takes its place.
     */
    private Job awaitFinalCheckpoint() throws Exception {
      Gate.await(
          "the job has ended",
          () -> {
            try {
              return result.get(FINAL_CHECKPOINT_SECONDS, TimeUnit.SECONDS) != null;
            } catch (TimeoutException e) {
              var unused = cluster.triggerCheckpoint(id);
              return false;
            }
          });
      return this;
    }

    private void awaitEnd() throws Exception {
      var unused =
          result
              .get(Gate.TIME_LIMIT.toSeconds(), TimeUnit.SECONDS)
              .toJobExecutionResult(getClass().getClassLoader());
    }

    private String target() {
      return leg.trip().path("savepoints").toUri().toString();
    }
  }

  static Path pathOf(String location) {
    return Path.of(new org.apache.flink.core.fs.Path(location).getPath());
  }
}
