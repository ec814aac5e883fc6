package io.cairn.flink.adapter.plan;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.TaskContext;
import java.util.UUID;
import org.apache.flink.api.common.JobID;
import org.apache.flink.runtime.executiongraph.ExecutionAttemptID;
import org.apache.flink.runtime.executiongraph.ExecutionGraphID;
import org.apache.flink.runtime.scheduler.strategy.ExecutionVertexID;
import org.apache.flink.shaded.netty4.io.netty.buffer.Unpooled;

/** Derives Flink's ids from Cairn's, so that all tasks of a job agree on them without asking. */
public final class FlinkIds {
  private FlinkIds() {}

  /** Returns Flink's id of the job. It stays the same over restarts and rescales. */
  public static JobID jobId(TaskContext task) {
    return jobId(task.clusterId() + "/" + task.jobId());
  }

  /**
   * Returns Flink's id of the job with the identity {@code CLUSTER/JOB}. Sinks store this id, so
   * the calculation must never change.
   */
  public static JobID jobId(String identity) {
    UUID hash = UUID.nameUUIDFromBytes(identity.getBytes(UTF_8));
    return new JobID(hash.getLeastSignificantBits(), hash.getMostSignificantBits());
  }

  /** Returns Flink's attempt number. Flink counts from 0, and Cairn from 1. */
  public static int attemptNumber(TaskContext task) {
    return attemptNumber(task.attempt());
  }

  private static int attemptNumber(long cairnAttempt) {
    return Math.toIntExact(Math.max(0, cairnAttempt - 1));
  }

  /**
   * Returns Flink's id of the current attempt of a subtask.
   *
   * @param task any task of the same attempt of the job
   */
  public static ExecutionAttemptID attemptId(TaskContext task, Vertex vertex, int subtask) {
    return attemptId(task, vertex, subtask, task.attempt());
  }

  /** Returns Flink's id of a subtask that starts in the given attempt of its job. */
  public static ExecutionAttemptID attemptId(
      TaskContext task, Vertex vertex, int subtask, long attempt) {
    return new ExecutionAttemptID(
        ExecutionGraphID.fromByteBuf(Unpooled.wrappedBuffer(jobId(task).getBytes())),
        new ExecutionVertexID(vertex.flinkId(), subtask),
        attemptNumber(attempt));
  }
}
