package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.KeyedContext;
import io.cairn.api.OperatorKind;
import io.cairn.api.Serializer;
import io.cairn.api.TaskContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps sample records from one run of a job, so that {@link Suspects} can replay them. For each
 * operator, it keeps the first records that the operator has read. If stateless steps such as
 * {@code map} follow the operator, it also keeps the first records that the operator has emitted to
 * them. This class is thread-safe.
 */
final class Samples implements Probe {
  /**
   * The maximum number of records kept for each input and output. This many records reveal most
   * mistakes, and fit into any heap.
   */
  private static final int MOST = 2_000;

  private static final long UNKNOWN = Long.MIN_VALUE;

  private final Map<String, Buffer> inputs = new HashMap<>();
  private final Map<Port, Buffer> outputs = new HashMap<>();

  /** The contexts of the tasks that have timers in event time. */
  private final Map<Task, KeyedContext> timed = new ConcurrentHashMap<>();

  /**
   * A sampled record together with its times.
   *
   * @param timestampMillis is meaningful only if the operator uses timestamps
   * @param watermark the operator's watermark before the record; it is known only if the operator
   *     has timers in event time
   */
  record Timed(Sample sample, long timestampMillis, long watermark) {}

  private static final class Buffer {
    private final @Nullable Serializer<?> serializer;
    private final List<Timed> records = new ArrayList<>();

    Buffer(@Nullable Serializer<?> serializer) {
      this.serializer = serializer;
    }

    synchronized void add(Object record, long timestampMillis, long watermark) {
      if (records.size() < MOST) {
        records.add(new Timed(Sample.of(record, serializer), timestampMillis, watermark));
      }
    }

    synchronized List<Timed> records() {
      return List.copyOf(records);
    }
  }

  /** Prepares to keep the records of all operators of a job. */
  Samples(JobPlan plan) {
    for (JobPlan.Edge<?> edge : plan.edges()) {
      EdgeSteps steps = EdgeSteps.of(edge);
      JobPlan.Node receiver = plan.nodes().get(edge.to());
      if (receiver.kind() != OperatorKind.SINK) {
        // An operator with two inputs gets its records in a wrapper that has no serializer.
        boolean twoInputs =
            plan.edges().stream().anyMatch(any -> any.to() == edge.to() && any.entry().input() > 0);
        inputs.put(receiver.id(), new Buffer(twoInputs ? null : steps.received()));
      }
      if (!steps.steps().isEmpty()) {
        outputs.put(Port.of(plan, edge), new Buffer(steps.emitted()));
      }
    }
  }

  @Override
  public void declaring(Task task, TaskContext context, String method, Object[] arguments) {
    if (method.startsWith("eventTimer") && context instanceof KeyedContext keyed) {
      timed.put(task, keyed);
    }
  }

  @Override
  public void reading(Task task, Object record, long timestampMillis) {
    Buffer buffer = inputs.get(task.operator());
    if (buffer != null) {
      KeyedContext context = timed.get(task);
      long watermark = context == null ? UNKNOWN : context.eventTimers().nowMillis();
      buffer.add(record, timestampMillis, watermark);
    }
  }

  @Override
  public void emitting(Task task, Port port, Object record) {
    Buffer buffer = outputs.get(port);
    if (buffer != null) {
      buffer.add(record, UNKNOWN, UNKNOWN);
    }
  }

  /**
   * Returns the records that an operator has read, in their order. The watermarks of its tasks may
   * have differed. Each record therefore gets the lowest watermark from itself on, which makes no
   * record late that was punctual.
   */
  List<Timed> inputOf(String operator) {
    List<Timed> records = new ArrayList<>(recordsIn(inputs.get(operator)));
    long lowest = Long.MAX_VALUE;
    for (int i = records.size() - 1; i >= 0; i--) {
      Timed record = records.get(i);
      lowest = Math.min(lowest, record.watermark());
      records.set(i, new Timed(record.sample(), record.timestampMillis(), lowest));
    }
    return records;
  }

  /**
   * Returns the sampled records of one output of an operator. Records are sampled only if stateless
   * steps follow that output.
   */
  List<Sample> outputOf(Port port) {
    return recordsIn(outputs.get(port)).stream().map(Timed::sample).toList();
  }

  private static List<Timed> recordsIn(@Nullable Buffer buffer) {
    return buffer == null ? List.of() : buffer.records();
  }
}
