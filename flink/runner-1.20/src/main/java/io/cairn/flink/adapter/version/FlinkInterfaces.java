package io.cairn.flink.adapter.version;

import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.common.JobID;
import org.apache.flink.client.deployment.ClusterDeploymentException;
import org.apache.flink.client.deployment.ClusterDescriptor;
import org.apache.flink.client.deployment.ClusterSpecification;
import org.apache.flink.client.program.ClusterClient;
import org.apache.flink.client.program.ClusterClientProvider;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.metrics.MetricRegistry;
import org.apache.flink.runtime.operators.coordination.CoordinationRequest;
import org.apache.flink.runtime.operators.coordination.CoordinationRequestGateway;
import org.apache.flink.runtime.operators.coordination.CoordinationResponse;
import org.apache.flink.streaming.api.operators.Output;
import org.apache.flink.streaming.runtime.io.PushingAsyncDataInput;
import org.apache.flink.traces.SpanBuilder;

/** Flink's interfaces, with those of their methods implemented that depend on its version. */
public final class FlinkInterfaces {
  private FlinkInterfaces() {}

  /** The output of a source. */
  public interface SourceOutput<T> extends Output<T> {}

  /** The input of an operator. */
  public interface OperatorInput<T> extends PushingAsyncDataInput.DataOutput<T> {}

  /** A registry that drops traces and events. */
  public interface Metrics extends MetricRegistry {
    @Override
    default void addSpan(SpanBuilder span) {}
  }

  /** A client that can ask the coordinator of an operator. */
  public interface Coordination extends CoordinationRequestGateway {
    /** Asks the coordinator of the operator that has this uid, or this id in hexadecimal digits. */
    CompletableFuture<CoordinationResponse> askCoordinator(
        String operator, CoordinationRequest request);

    @Override
    default CompletableFuture<CoordinationResponse> sendCoordinationRequest(
        OperatorID operator, CoordinationRequest request) {
      return askCoordinator(operator.toHexString(), request);
    }
  }

  /** A client of a cluster that takes its jobs only through an executor. */
  public interface Client extends ClusterClient<String> {
    /** Does the same as {@link Coordination#askCoordinator} for one job of the cluster. */
    CompletableFuture<CoordinationResponse> askCoordinator(
        JobID job, String operator, CoordinationRequest request);

    @Override
    default CompletableFuture<CoordinationResponse> sendCoordinationRequest(
        JobID job, OperatorID operator, CoordinationRequest request) {
      return askCoordinator(job, operator.toHexString(), request);
    }

    @Override
    default CompletableFuture<JobID> submitJob(JobGraph job) {
      return CompletableFuture.failedFuture(
          new UnsupportedOperationException(
              "Cairn plans a job itself; execute the program with the target cairn"));
    }
  }

  /** The descriptor of a cluster that Flink cannot deploy. */
  public interface Descriptor extends ClusterDescriptor<String> {
    @Override
    default ClusterClientProvider<String> deployJobCluster(
        ClusterSpecification size, JobGraph job, boolean detached)
        throws ClusterDeploymentException {
      return deploySessionCluster(size);
    }
  }
}
