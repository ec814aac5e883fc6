package io.cairn.flink.adapter.client;

import io.cairn.flink.adapter.plan.FlinkIds;
import io.cairn.flink.adapter.version.FlinkInterfaces;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.execution.CheckpointType;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.client.JobStatusMessage;
import org.apache.flink.runtime.jobmaster.JobResult;
import org.apache.flink.runtime.messages.Acknowledge;
import org.apache.flink.runtime.messages.FlinkJobNotFoundException;
import org.apache.flink.runtime.operators.coordination.CoordinationRequest;
import org.apache.flink.runtime.operators.coordination.CoordinationResponse;
import org.apache.flink.util.function.FunctionWithException;
import org.jspecify.annotations.Nullable;

/**
 * Manages the Flink jobs of a cluster by the ids that their operators see. Any thread may use an
 * instance.
 */
final class CairnClusterClient implements FlinkInterfaces.Client {
  static final String NO_SHUTDOWN = "Flink cannot stop a cluster of Cairn; cancel its jobs instead";

  private final ManagedCluster cluster;
  private final Configuration settings;
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  CairnClusterClient(ManagedCluster cluster, Configuration settings) {
    this.cluster = cluster;
    this.settings = settings;
  }

  @Override
  public CompletableFuture<Collection<JobStatusMessage>> listJobs() {
    return CairnJobClient.inBackground(
        () -> {
          List<JobStatusMessage> all = new ArrayList<>();
          for (Map.Entry<Long, Properties> job : cluster.flinkJobs().entrySet()) {
            Properties facts = job.getValue();
            all.add(
                new JobStatusMessage(
                    FlinkIds.jobId(facts.getProperty("identity")),
                    facts.getProperty("name"),
                    CairnJobClient.statusOf(facts.getProperty("state")),
                    Long.parseLong(facts.getProperty("since"))));
          }
          return all;
        });
  }

  private <T> CompletableFuture<T> withJob(
      JobID id, FunctionWithException<Long, T, Exception> call) {
    return CairnJobClient.inBackground(
        () -> {
          for (Map.Entry<Long, Properties> job : cluster.flinkJobs().entrySet()) {
            if (FlinkIds.jobId(job.getValue().getProperty("identity")).equals(id)) {
              return call.apply(job.getKey());
            }
          }
          throw new FlinkJobNotFoundException(id);
        });
  }

  private CompletableFuture<CairnJobClient> clientOf(JobID id, ClassLoader classes) {
    return withJob(id, job -> new CairnJobClient(cluster, job, classes));
  }

  @Override
  public CompletableFuture<JobStatus> getJobStatus(JobID id) {
    return clientOf(id, loader).thenCompose(CairnJobClient::getJobStatus);
  }

  @Override
  public CompletableFuture<Map<String, Object>> getAccumulators(JobID id, ClassLoader classes) {
    return clientOf(id, classes).thenCompose(CairnJobClient::getAccumulators);
  }

  @Override
  public CompletableFuture<CoordinationResponse> askCoordinator(
      JobID id, String operator, CoordinationRequest request) {
    return clientOf(id, loader).thenCompose(job -> job.askCoordinator(operator, request));
  }

  @Override
  public CompletableFuture<JobResult> requestJobResult(JobID id) {
    return CairnJobClient.unsupported(
        "on Cairn, a job's result comes from the JobClient of its submission; ask that one, or poll"
            + " the job's status");
  }

  @Override
  public CompletableFuture<Acknowledge> cancel(JobID id) {
    return clientOf(id, loader)
        .thenCompose(CairnJobClient::cancel)
        .thenApply(done -> Acknowledge.get());
  }

  @Override
  public CompletableFuture<String> cancelWithSavepoint(
      JobID id, @Nullable String directory, SavepointFormatType format) {
    return stopWithSavepoint(id, false, directory, format);
  }

  @Override
  public CompletableFuture<String> stopWithSavepoint(
      JobID id, boolean drain, @Nullable String directory, SavepointFormatType format) {
    warnOf(directory);
    return withJob(id, job -> drain ? drain(job, true) : cluster.savepoint(job, true));
  }

  @Override
  public CompletableFuture<String> stopWithDetachedSavepoint(
      JobID id, boolean drain, @Nullable String directory, SavepointFormatType format) {
    warnOf(directory);
    return withJob(id, job -> drain ? drain(job, false) : cluster.beginSavepoint(job, true));
  }

  @Override
  public CompletableFuture<String> triggerSavepoint(
      JobID id, @Nullable String directory, SavepointFormatType format) {
    warnOf(directory);
    return withJob(id, job -> cluster.savepoint(job, false));
  }

  @Override
  public CompletableFuture<String> triggerDetachedSavepoint(
      JobID id, @Nullable String directory, SavepointFormatType format) {
    warnOf(directory);
    return withJob(id, job -> cluster.beginSavepoint(job, false));
  }

  /** Returns what Flink's tools print in place of a savepoint's path. */
  private String drain(long job, boolean waits) throws InterruptedException {
    cluster.drain(job);
    if (waits) {
      cluster.awaitFinished(job);
    }
    return "none (a drained job keeps its last checkpoint instead)";
  }

  /** A directory is no error, because Flink's tools take it from their configuration. */
  private void warnOf(@Nullable String directory) {
    if (directory != null) {
      cluster.warn(
          "Cairn keeps savepoints in its blob store, not in "
              + directory
              + "; 'cairn flink export' writes one for Flink");
    }
  }

  @Override
  public CompletableFuture<Acknowledge> disposeSavepoint(String path) {
    return CairnJobClient.inBackground(
        () -> {
          cluster.deleteSavepoint(path);
          return Acknowledge.get();
        });
  }

  @Override
  public CompletableFuture<Long> triggerCheckpoint(JobID id, CheckpointType type) {
    return withJob(id, job -> cluster.checkpoint(job, type == CheckpointType.FULL));
  }

  @Override
  public String getClusterId() {
    return CairnExecutorFactory.NAME;
  }

  @Override
  public Configuration getFlinkConfiguration() {
    return new Configuration(settings);
  }

  /** Returns no address, because callers would expect Flink's REST API there. */
  @Override
  public String getWebInterfaceURL() {
    return "";
  }

  @Override
  public void shutDownCluster() {
    throw new UnsupportedOperationException(NO_SHUTDOWN);
  }

  /** Does nothing, because the connection lives as long as the process. */
  @Override
  public void close() {}
}
