package io.cairn.flink.adapter.version;

import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.common.JobID;
import org.apache.flink.client.deployment.ClusterDescriptor;
import org.apache.flink.client.program.ClusterClient;
import org.apache.flink.events.EventBuilder;
import org.apache.flink.runtime.event.WatermarkEvent;
import org.apache.flink.runtime.metrics.MetricRegistry;
import org.apache.flink.runtime.metrics.groups.AbstractMetricGroup;
import org.apache.flink.runtime.operators.coordination.CoordinationRequest;
import org.apache.flink.runtime.operators.coordination.CoordinationRequestGateway;
import org.apache.flink.runtime.operators.coordination.CoordinationResponse;
import org.apache.flink.streaming.api.graph.ExecutionPlan;
import org.apache.flink.streaming.api.operators.Output;
import org.apache.flink.streaming.runtime.io.PushingAsyncDataInput;
import org.apache.flink.traces.SpanBuilder;

/** Flink's interfaces, with those of their methods implemented that depend on its version. */
public final class FlinkInterfaces {
  private FlinkInterfaces() {}

  /** The output of a source. */
  public interface SourceOutput<T> extends Output<T> {
    @Override
    default void emitWatermark(WatermarkEvent watermark) {
      throw new UnsupportedOperationException(
          "an operator has used a watermark of the DataStream V2 API,"
              + " which Cairn does not have; run this job on Flink");
    }
  }

  /** The input of an operator. */
  public interface OperatorInput<T> extends PushingAsyncDataInput.DataOutput<T> {
    @Override
    default void emitWatermark(WatermarkEvent watermark) {
      throw new UnsupportedOperationException(
          "an operator has used a watermark of the DataStream V2 API,"
              + " which Cairn does not have; run this job on Flink");
    }
  }

  /** A registry that drops traces and events. */
  public interface Metrics extends MetricRegistry {
    @Override
    default void addSpan(SpanBuilder span, AbstractMetricGroup<?> group) {}

    @Override
    default void addEvent(EventBuilder event, AbstractMetricGroup<?> group) {}
  }

  /** A client that can ask the coordinator of an operator. */
  public interface Coordination extends CoordinationRequestGateway {
    /** Asks the coordinator of the operator that has this uid, or this id in hexadecimal digits. */
    CompletableFuture<CoordinationResponse> askCoordinator(
        String operator, CoordinationRequest request);

    @Override
    default CompletableFuture<CoordinationResponse> sendCoordinationRequest(
        String operator, CoordinationRequest request) {
      return askCoordinator(operator, request);
    }
  }

  /** A client of a cluster that takes its jobs only through an executor. */
  public interface Client extends ClusterClient<String> {
    /** Does the same as {@link Coordination#askCoordinator} for one job of the cluster. */
    CompletableFuture<CoordinationResponse> askCoordinator(
        JobID job, String operator, CoordinationRequest request);

    @Override
    default CompletableFuture<CoordinationResponse> sendCoordinationRequest(
        JobID job, String operator, CoordinationRequest request) {
      return askCoordinator(job, operator, request);
    }

    @Override
    default CompletableFuture<JobID> submitJob(ExecutionPlan job) {
      return CompletableFuture.failedFuture(
          new UnsupportedOperationException(
              "Cairn plans a job itself; execute the program with the target cairn"));
    }
  }

  /** The descriptor of a cluster that Flink cannot deploy. */
  public interface Descriptor extends ClusterDescriptor<String> {}
}
