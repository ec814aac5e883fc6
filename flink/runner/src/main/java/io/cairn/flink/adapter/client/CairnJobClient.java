package io.cairn.flink.adapter.client;

import io.cairn.flink.adapter.control.ClientRequest;
import io.cairn.flink.adapter.control.Outcome;
import io.cairn.flink.adapter.plan.FlinkIds;
import io.cairn.flink.adapter.version.FlinkInterfaces;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.JobExecutionResult;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.client.JobCancellationException;
import org.apache.flink.runtime.client.JobExecutionException;
import org.apache.flink.runtime.messages.FlinkJobNotFoundException;
import org.apache.flink.runtime.operators.coordination.CoordinationRequest;
import org.apache.flink.runtime.operators.coordination.CoordinationResponse;
import org.apache.flink.util.FlinkRuntimeException;
import org.apache.flink.util.InstantiationUtil;
import org.apache.flink.util.OptionalFailure;
import org.jspecify.annotations.Nullable;

/**
 * Lets a Flink program watch and control its job on Cairn. Each call has a daemon thread of its
 * own, because a call may wait for as long as the job runs. Any thread may use an instance.
 */
final class CairnJobClient implements JobClient, FlinkInterfaces.Coordination {

  private final Cluster cluster;
  private final long job;
  private final JobID id;
  private final ClassLoader loader;
  private final long startNanos = System.nanoTime();

  CairnJobClient(Cluster cluster, long job, ClassLoader loader) throws InterruptedException {
    this.id = FlinkIds.jobId(cluster.identity(job));
    this.loader = loader;
    this.cluster = cluster;
    this.job = job;
  }

  /** Returns the id that the job's operators see. */
  @Override
  public JobID getJobID() {
    return id;
  }

  @Override
  public CompletableFuture<JobStatus> getJobStatus() {
    return inBackground(() -> statusOf(cluster.state(job)));
  }

  static JobStatus statusOf(String state) {
    return switch (state) {
      case "SUBMITTED", "DEPLOYING" -> JobStatus.CREATED;
      case "RUNNING", "STOPPING" -> JobStatus.RUNNING;
      case "FINISHED" -> JobStatus.FINISHED;
      case "FAILED" -> JobStatus.FAILED;
      case "CANCELLED" -> JobStatus.CANCELED;
      default -> JobStatus.RESTARTING;
    };
  }

  @Override
  public CompletableFuture<JobExecutionResult> getJobExecutionResult() {
    return inBackground(this::awaitResult);
  }

  private JobExecutionResult awaitResult() throws InterruptedException, JobExecutionException {
    try {
      cluster.awaitFinished(job);
    } catch (CancellationException e) {
      throw new JobCancellationException(getJobID(), e.getMessage(), null);
    } catch (RuntimeException e) {
      throw failure(e);
    }
    return new Result(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
  }

  /**
   * Returns the exception for a job that has not finished. As on Flink, its cause is the exception
   * that has failed the job. A job that has lost an agent has no such exception.
   */
  JobExecutionException failure(RuntimeException reported) throws InterruptedException {
    Throwable cause = reported;
    try {
      Optional<byte[]> result =
          cluster.state(job).equals("FAILED") ? cluster.result(job) : Optional.empty();
      if (result.isPresent()) {
        var unused = Outcome.read(result.get(), loader);
      }
    } catch (ExecutionException original) {
      cause = Objects.requireNonNull(original.getCause());
    } catch (IOException | ClassNotFoundException | RuntimeException unreadable) {
      reported.addSuppressed(unreadable);
    }
    var failure = new JobExecutionException(getJobID(), reported.getMessage(), cause);
    if (!cause.equals(reported)) {
      failure.addSuppressed(reported); // The command shows this one, which names the job and task.
    }
    return failure;
  }

  @Override
  public CompletableFuture<Void> cancel() {
    return inBackground(
            () -> {
              cluster.cancel(job);
              return job;
            })
        .thenAccept(cancelled -> {});
  }

  @Override
  public CompletableFuture<String> stopWithSavepoint(
      boolean drain, @Nullable String directory, SavepointFormatType format) {
    return drain
        ? unsupported("Cairn takes no savepoint of a drained job; use 'cairn job stop --drain'")
        : savepoint(directory, true);
  }

  @Override
  public CompletableFuture<String> triggerSavepoint(
      @Nullable String directory, SavepointFormatType format) {
    return savepoint(directory, false);
  }

  private CompletableFuture<String> savepoint(@Nullable String directory, boolean stop) {
    return directory == null
        ? inBackground(() -> cluster.savepoint(job, stop))
        : unsupported(
            "Cairn keeps savepoints in its blob store, not in "
                + directory
                + "; pass null as the directory, and see 'cairn flink export'");
  }

  @Override
  public CompletableFuture<Map<String, Object>> getAccumulators() {
    return inBackground(
        () -> {
          Optional<byte[]> running = ask(ClientRequest.ACCUMULATORS);
          if (running.isPresent()) {
            return accumulators(running.get()).getAllAccumulatorResults();
          }
          return cluster.state(job).equals("FINISHED")
              ? finalAccumulators().getAllAccumulatorResults()
              : Map.of();
        });
  }

  @Override
  public CompletableFuture<CoordinationResponse> askCoordinator(
      String uid, CoordinationRequest request) {
    return inBackground(
        () -> {
          // Flink's client knows this exception, and quietly asks again for collected rows.
          byte[] answer =
              ask(new ClientRequest(uid, request))
                  .orElseThrow(() -> new FlinkJobNotFoundException(getJobID()));
          try {
            return (CoordinationResponse) Outcome.read(answer, loader);
          } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception thrown ? thrown : e;
          }
        });
  }

  private Optional<byte[]> ask(ClientRequest request) throws IOException, InterruptedException {
    return cluster.request(job, InstantiationUtil.serializeObject(request));
  }

  private JobExecutionResult finalAccumulators() {
    try {
      return accumulators(
          cluster
              .result(job)
              .orElseThrow(
                  () ->
                      new IOException(
                          "no agent has them; an agent keeps up to 64 MiB for 10 minutes, unless"
                              + " it is restarted")));
    } catch (IOException | ClassNotFoundException | ExecutionException e) {
      throw new FlinkRuntimeException("the job's accumulators cannot be fetched", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FlinkRuntimeException("interrupted while the accumulators were fetched", e);
    }
  }

  @SuppressWarnings("unchecked") // the control task answers with this type
  private JobExecutionResult accumulators(byte[] outcome)
      throws IOException, ClassNotFoundException, ExecutionException {
    return new JobExecutionResult(
        getJobID(), 0, (Map<String, OptionalFailure<Object>>) Outcome.read(outcome, loader));
  }

  static <T> CompletableFuture<T> unsupported(String message) {
    return CompletableFuture.failedFuture(new UnsupportedOperationException(message));
  }

  static <T> CompletableFuture<T> inBackground(Callable<T> call) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable complete =
        () -> {
          try {
            result.complete(call.call());
          } catch (Exception | Error e) {
            result.completeExceptionally(e);
          }
        };
    Thread thread = new Thread(complete, "cairn-client");
    thread.setDaemon(true);
    thread.start();
    return result;
  }

  /** The result of a finished job. It fetches the accumulators only if the program wants them. */
  private final class Result extends JobExecutionResult {
    private @Nullable JobExecutionResult fetched;

    Result(long runtimeMillis) {
      super(CairnJobClient.this.getJobID(), runtimeMillis, Map.of());
    }

    private synchronized JobExecutionResult fetched() {
      if (fetched == null) {
        fetched = finalAccumulators();
      }
      return fetched;
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the signature is Flink's
    public <T> T getAccumulatorResult(String name) {
      return fetched().getAccumulatorResult(name);
    }

    @Override
    public Map<String, Object> getAllAccumulatorResults() {
      return fetched().getAllAccumulatorResults();
    }

    @Override
    public String toString() {
      return "The job %s has finished after %d ms.".formatted(getJobID(), getNetRuntime());
    }
  }
}
