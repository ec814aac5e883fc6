package io.cairn.trial;

import io.cairn.api.JobPlan;
import io.cairn.api.Partitioning;
import io.cairn.api.Serializer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Notices code that changes a record although the job has called {@code recordsNeverChange()}. Each
 * emitted record is compared with its earlier bytes when {@code emit} returns, and again when the
 * task emits its next record.
 */
final class ChangedRecords implements Probe {
  private static final String CURE =
      ", although the job calls recordsNeverChange(); make a new object for each record, or remove"
          + " that call";

  private final JobPlan plan;
  private final Map<Port, Serializer<?>> serializers;
  private final Map<Sender, Sent> last = new ConcurrentHashMap<>();
  private final NavigableMap<Integer, String> senders = new ConcurrentSkipListMap<>();
  private final NavigableMap<Integer, String> readers = new ConcurrentSkipListMap<>();

  private record Sender(Task task, Port port) {}

  private record Sent(Object record, Sample bytes) {}

  ChangedRecords(JobPlan plan) {
    this.plan = plan;
    this.serializers = plan.recordsNeverChange() ? Port.serializers(plan) : Map.of();
  }

  /** A probe that lets the runtime copy the records, as if the job had not made its promise. */
  static final class Copying implements Probe {
    @Override
    public JobPlan plan(JobPlan plan) {
      return new JobPlan(plan.nodes(), plan.edges(), plan.keyGroups(), false);
    }
  }

  @Override
  public void emitting(Task task, Port port, Object record) {
    Sent before = remember(task, port, record);
    if (before != null && hasChanged(port, before)) {
      senders.putIfAbsent(
          plan.indexOf(port.operator()),
          "operator '%s' changes a record after emitting it".formatted(port.operator()));
    }
  }

  @Override
  public void emitted(Task task, Port port, Object record) {
    Sent before = remember(task, port, record);
    if (before != null && hasChanged(port, before)) {
      // The readers in the operator chain have run during emit.
      for (JobPlan.Edge<?> edge : plan.edges()) {
        if (Port.of(plan, edge).equals(port) && edge.partitioning() == Partitioning.FORWARD) {
          String reader = plan.nodes().get(edge.to()).id();
          readers.putIfAbsent(
              edge.to(),
              "operator '%s'%s changes a record that it has read"
                  .formatted(reader, edge.step().isPresent() ? " or a step before it" : ""));
        }
      }
    }
  }

  private @Nullable Sent remember(Task task, Port port, Object record) {
    Serializer<?> serializer = serializers.get(port);
    return serializer == null || port.isOfDeadLetters()
        ? null
        : last.put(new Sender(task, port), new Sent(record, Sample.of(record, serializer)));
  }

  private boolean hasChanged(Port port, Sent sent) {
    return !sent.bytes().equals(Sample.of(sent.record(), serializers.get(port)));
  }

  /**
   * Names the operator that has changed a record, and the cure. If the record was passed on, each
   * operator on its way sees the change. The culprit is then the first sender or the last reader.
   */
  Optional<String> mistake() {
    return Optional.ofNullable(senders.isEmpty() ? readers.lastEntry() : senders.firstEntry())
        .map(found -> found.getValue() + CURE);
  }
}
