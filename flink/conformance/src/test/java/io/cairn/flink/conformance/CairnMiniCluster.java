package io.cairn.flink.conformance;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.cairn.api.JobDefinitionException;
import io.cairn.api.PlainPasswords;
import io.cairn.flink.InProcessCluster;
import io.cairn.flink.adapter.client.CairnExecutor;
import io.cairn.flink.adapter.control.Outcome;
import io.cairn.flink.adapter.plan.FlinkIds;
import io.cairn.local.RestartingJob;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.api.common.JobSubmissionResult;
import org.apache.flink.client.program.rest.RestClusterClient;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.JobException;
import org.apache.flink.runtime.client.JobCancellationException;
import org.apache.flink.runtime.client.JobExecutionException;
import org.apache.flink.runtime.client.JobStatusMessage;
import org.apache.flink.runtime.jobgraph.SavepointRestoreSettings;
import org.apache.flink.runtime.jobmaster.JobResult;
import org.apache.flink.runtime.messages.Acknowledge;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.operators.coordination.CoordinationRequest;
import org.apache.flink.runtime.operators.coordination.CoordinationRequestGateway;
import org.apache.flink.runtime.resourcemanager.ResourceOverview;
import org.apache.flink.streaming.api.graph.ExecutionPlan;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.util.InstantiationUtil;
import org.apache.flink.util.OptionalFailure;
import org.apache.flink.util.SerializedThrowable;
import org.apache.flink.util.SerializedValue;
import org.apache.flink.util.function.FunctionUtils;
import org.jspecify.annotations.Nullable;

/**
 * Does on Cairn what a test asks of Flink's MiniCluster, which is never started. A job goes through
 * the executor and the client that users get, and runs on Cairn's test kit. Any thread may call it.
 */
public final class CairnMiniCluster {
  private static final ClassLoader LOADER = CairnMiniCluster.class.getClassLoader();

  private static final ExecutorService WAITS = Executors.newCachedThreadPool();
  private static final Map<Object, Object> STREAM_GRAPHS =
      Collections.synchronizedMap(new WeakHashMap<>());
  private static final Map<JobID, Job> JOBS = new ConcurrentHashMap<>();

  private static @Nullable InProcessCluster cluster;
  private static volatile String obstacle = "";

  private record Job(JobID id, JobClient client, InProcessCluster on, long number) {
    RestartingJob running() {
      return on.jobs().get((int) number - 1);
    }
  }

  /**
   * What a test has done.
   *
   * @param obstacle what the test has asked for that Cairn lacks, or an empty string
   */
  record Use(int jobs, String obstacle) {}

  private CairnMiniCluster() {}

  /** Ends the jobs of a test. */
  static Use reset() throws IOException {
    InProcessCluster used;
    synchronized (CairnMiniCluster.class) {
      used = cluster;
      cluster = null;
    }
    Use use = new Use(JOBS.size(), obstacle);
    obstacle = "";
    JOBS.clear();
    STREAM_GRAPHS.clear();
    if (used != null) {
      used.close();
    }
    return use;
  }

  private static synchronized InProcessCluster cluster() throws IOException {
    if (cluster == null) {
      cluster = new InProcessCluster();
    }
    return cluster;
  }

  /** Notes the origin of a job graph. */
  public static void translated(Object streamGraph, Object jobGraph) {
    STREAM_GRAPHS.put(jobGraph, streamGraph);
  }

  /** Answers a call. The answer to a method without a result is ignored. */
  public static Object call(String method, @Nullable Object self, Object[] arguments)
      throws Exception {
    if (self instanceof RestClusterClient) {
      return lacking("Flink's REST API");
    }
    return switch (method) {
      case "start" -> true;
      case "getRestAddress" -> completedFuture(URI.create("http://localhost:1"));
      case "getResourceOverview" -> completedFuture(ResourceOverview.empty());
      case "listJobs" -> later(CairnMiniCluster::list);
      case "submitJob" -> submit((MiniCluster) self, (ExecutionPlan) arguments[0]);
      default -> {
        Optional<Job> job =
            Arrays.stream(arguments)
                .filter(JobID.class::isInstance)
                .map(JOBS::get)
                .filter(Objects::nonNull)
                .findFirst();
        yield job.isPresent() ? control(method, job.get(), arguments) : lacking(method);
      }
    };
  }

  private static Object control(String method, Job job, Object[] arguments) throws Exception {
    JobClient client = job.client();
    return switch (method) {
      case "getJobStatus" -> client.getJobStatus();
      case "requestJobResult" -> later(() -> result(job));
      case "getAccumulators" -> client.getAccumulators();
      case "reportHeartbeat" -> completedFuture(null);
      case "cancelJob" -> client.cancel().thenApply(done -> Acknowledge.get());
      case "triggerSavepoint" -> client.triggerSavepoint(null, SavepointFormatType.DEFAULT);
      case "stopWithSavepoint" ->
          (Boolean) arguments[2]
              ? later(() -> drain(job))
              : client.stopWithSavepoint(false, null, SavepointFormatType.DEFAULT);
      case "triggerCheckpoint" ->
          arguments.length == 2 ? later(job.running()::checkpoint) : lacking("a checkpoint's path");
      case "deliverCoordinationRequestToCoordinator" ->
          ((CoordinationRequestGateway) client)
              .sendCoordinationRequest(
                  (String) arguments[1],
                  (CoordinationRequest)
                      ((SerializedValue<?>) arguments[2]).deserializeValue(LOADER));
      case "waitForAllTaskRunning", "waitUntilAllTasksAreRunning" -> {
        job.running().awaitRunning();
        yield true;
      }
      case "waitForCheckpoint", "waitForNewCheckpoint" -> {
        for (int left = arguments.length > 2 ? (Integer) arguments[2] : 1; left > 0; left--) {
          job.running().checkpoint();
        }
        yield true;
      }
      default -> lacking(method);
    };
  }

  private static Object submit(@Nullable MiniCluster self, ExecutionPlan given) throws Exception {
    Object origin = given instanceof StreamGraph ? given : STREAM_GRAPHS.get(given);
    if (!(origin instanceof StreamGraph graph)) {
      return lacking("a job graph that is built by hand");
    }
    JobID id = given.getJobID();
    Configuration settings = new Configuration(Objects.requireNonNull(self).getConfiguration());
    settings.addAll(graph.getJobConfiguration());
    if (given.getSavepointRestoreSettings().restoreSavepoint()) {
      SavepointRestoreSettings.toConfiguration(given.getSavepointRestoreSettings(), settings);
    }
    settings.setString(PlainPasswords.ALLOW, "true");
    InProcessCluster on = cluster();
    try {
      ClassLoader loader = Thread.currentThread().getContextClassLoader();
      JobClient client = new CairnExecutor(on).execute(graph, settings, loader).get();
      long number = on.jobs().size();
      while (!FlinkIds.jobId(on.identity(number)).equals(client.getJobID())) {
        number--;
      }
      JOBS.put(id, new Job(id, client, on, number));
      return completedFuture(new JobSubmissionResult(id));
    } catch (JobDefinitionException refused) {
      obstacle = "refused: " + refused.getMessage();
      return failedFuture(refused);
    }
  }

  /** Cairn's counterpart of a stop with a drain takes no savepoint. */
  private static String drain(Job job) throws Exception {
    job.running().drain();
    job.running().awaitEnd();
    return "a drained job has no savepoint";
  }

  private static List<JobStatusMessage> list() throws Exception {
    List<JobStatusMessage> all = new ArrayList<>();
    for (Job job : JOBS.values()) {
      all.add(new JobStatusMessage(job.id(), "job", job.client().getJobStatus().get(), 0));
    }
    return all;
  }

  private static JobResult result(Job job) throws Exception {
    JobResult.Builder result = new JobResult.Builder().jobId(job.id()).netRuntime(0);
    try {
      job.client().getJobExecutionResult().get();
      Map<String, SerializedValue<OptionalFailure<Object>>> accumulators = new HashMap<>();
      Object values = Outcome.read(job.on().result(job.number()).orElseThrow(), LOADER);
      for (Map.Entry<?, ?> value : ((Map<?, ?>) values).entrySet()) {
        accumulators.put(
            (String) value.getKey(),
            SerializedValue.fromBytes(InstantiationUtil.serializeObject(value.getValue())));
      }
      return result.jobStatus(JobStatus.FINISHED).accumulatorResults(accumulators).build();
    } catch (ExecutionException e) {
      Throwable thrown = Objects.requireNonNull(e.getCause());
      if (thrown instanceof JobCancellationException) {
        return result.jobStatus(JobStatus.CANCELED).build();
      }
      // Flink's scheduler puts one exception of its own around the cause, which some tests skip.
      Throwable cause = thrown instanceof JobExecutionException ? thrown.getCause() : thrown;
      result.serializedThrowable(new SerializedThrowable(new JobException("no restart", cause)));
      return result.jobStatus(JobStatus.FAILED).build();
    }
  }

  private static Object lacking(String what) {
    obstacle = "lacks: " + what;
    return failedFuture(new UnsupportedOperationException("Cairn lacks " + what));
  }

  private static <T> CompletableFuture<T> later(Callable<T> work) {
    return CompletableFuture.supplyAsync(FunctionUtils.uncheckedSupplier(work::call), WAITS);
  }
}
