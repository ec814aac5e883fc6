package io.cairn.agent.task;

import io.cairn.agent.task.exchange.EdgeWriter;
import io.cairn.agent.task.exchange.OutputPort;
import io.cairn.agent.task.exchange.RecordEncoder;
import io.cairn.api.BadRecordException;
import io.cairn.api.Serializer;
import io.cairn.api.SideOutput;
import io.cairn.encoding.typed.NullElementException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An output of an operator or of a stateless step, such as a map or a filter. It passes each record
 * to all of its consumers. Stateless steps and operators of the same chain are called directly.
 * Other operators receive the record through channels.
 */
public final class TaskOutput<T> extends OperatorOutput<T> implements TapPoint.Watched<T> {
  private final Optional<RecordEncoder<T>> encoder;
  private final List<EdgeWriter<T>> edges;
  private final List<NeighbourEdge<T>> neighbours;
  private final List<StepEdge<T, ?>> steps;
  private final SideOutputs sides;
  private long emitted;
  private boolean ofSource;
  private @Nullable SourceTime<T> time;
  private @Nullable Consumer<T> watcher;

  /** The timestamp of the source's record that the watcher is looking at. */
  private long watchedTimestamp = Long.MIN_VALUE;

  /** Creates an output without stateless steps, for tests that have only one thread. */
  public TaskOutput(
      Optional<Serializer<T>> serializer,
      List<EdgeWriter<T>> edges,
      List<NeighbourEdge<T>> neighbours,
      Map<String, TaskOutput<?>> sides) {
    this(serializer, edges, neighbours, List.of(), new SideOutputs(), Caller.ONLY);
    sides.forEach(this.sides::add);
  }

  /**
   * Creates an output. If all three lists of consumers are empty, the output drops its records.
   *
   * @param serializer the serializer of the records, or empty if no edge begins here
   * @param sides the side outputs of the task
   * @param caller tells whether the operator emits from the chain's thread
   */
  public TaskOutput(
      Optional<Serializer<T>> serializer,
      List<EdgeWriter<T>> edges,
      List<NeighbourEdge<T>> neighbours,
      List<StepEdge<T, ?>> steps,
      SideOutputs sides,
      Caller caller) {
    super(caller);
    this.encoder = serializer.map(RecordEncoder::new);
    this.edges = List.copyOf(edges);
    this.neighbours = List.copyOf(neighbours);
    this.steps = List.copyOf(steps);
    this.sides = sides;
  }

  /**
   * Makes this output report its records' timestamps to the source's watermark generator. This must
   * happen before the first record is emitted.
   */
  void useWatermarks(SourceTime<T> sourceTime) {
    time = sourceTime;
    ofSource = true;
  }

  @Override
  void checksRecords() {
    ofSource = true;
  }

  @Override
  public void watch(@Nullable Consumer<T> next) {
    watcher = next;
  }

  /**
   * Returns the timestamp that a source has assigned to the record at which the watcher is looking,
   * or {@link Long#MIN_VALUE} if there is none.
   */
  public long watchedTimestamp() {
    return watchedTimestamp;
  }

  @Override
  protected void pass(T record) throws Exception {
    if (ofSource) {
      enter(record);
      return;
    }
    emitted++;
    Consumer<T> watching = watcher;
    if (watching != null) {
      watching.accept(record);
    }
    for (int i = 0; i < neighbours.size(); i++) {
      neighbours.get(i).accept(record);
    }
    if (!edges.isEmpty()) {
      encoder.orElseThrow().encode(record);
      write(record);
    }
    passToSteps(record);
  }

  /** Returns the step that reads this output, if nothing else does; otherwise null. */
  @Nullable StepEdge<T, ?> onlyStep() {
    return steps.size() == 1 && edges.isEmpty() && neighbours.isEmpty() ? steps.get(0) : null;
  }

  private void passToSteps(T record) throws TaskException {
    for (int i = 0; i < steps.size(); i++) {
      steps.get(i).accept(record);
    }
  }

  /**
   * Passes on a record that a source has emitted. All checks that can reject the record run first,
   * so that a rejected record has no effect, not even on the watermark.
   */
  private void enter(T record) throws Exception {
    if (record == null) {
      throw new BadRecordException("the record is null");
    }
    long timestamp = time == null ? 0 : time.timestampOf(record);
    T forFirstNeighbour = serialize(record);
    try {
      Optional<SideOutput<T>> instead = time == null ? Optional.empty() : time.record(timestamp);
      if (instead.isPresent()) {
        pass(instead.get(), record);
        return;
      }
      emitted++;
      Consumer<T> watching = watcher;
      if (watching != null) {
        watchedTimestamp = time == null ? Long.MIN_VALUE : timestamp;
        watching.accept(record);
      }
      for (int i = 0; i < neighbours.size(); i++) {
        NeighbourEdge<T> neighbour = neighbours.get(i);
        neighbour.deliver(i == 0 ? forFirstNeighbour : neighbour.copy(record));
      }
      write(record);
      passToSteps(record);
      // A key selector may throw this exception. It is too late to reject the record, because other
      // consumers may already have received it.
    } catch (BadRecordException e) {
      throw new IllegalStateException("a record cannot be sent downstream: " + e.getMessage(), e);
    }
  }

  /**
   * Serializes a record for the channels, and returns a copy of the record for the first chained
   * operator.
   */
  private T serialize(T record) {
    try {
      if (!edges.isEmpty()) {
        encoder.orElseThrow().encode(record);
      }
      return neighbours.isEmpty() ? record : neighbours.get(0).copy(record);
    } catch (NullElementException e) {
      throw new BadRecordException("the record cannot be serialized: " + e.getMessage());
    } catch (IOException | RuntimeException e) {
      throw new BadRecordException(
          "the record cannot be serialized: the source's serializer threw "
              + e.getClass().getSimpleName(),
          e);
    }
  }

  /**
   * Sends the record over each edge. The encoder must already hold the record's serialized form.
   */
  private void write(T record) throws Exception {
    for (int i = 0; i < edges.size(); i++) {
      RecordEncoder<T> encoded = encoder.orElseThrow();
      edges.get(i).write(record, encoded.bytes(), encoded.length());
    }
  }

  @Override
  protected <S> void pass(SideOutput<S> side, S record) throws Exception {
    sides.emit(side, record);
  }

  /**
   * Returns the number of emitted records, including those of side outputs that have a consumer.
   * Any thread may call this method, and the result may be slightly stale.
   */
  public long emitted() {
    long all = emitted;
    for (TaskOutput<?> side : sides.all()) {
      all += side.emitted;
    }
    return all;
  }

  /**
   * Returns the ports of all output channels, including the channels that are fed by stateless
   * steps or by side outputs.
   */
  List<OutputPort> ports() {
    List<OutputPort> ports = new ArrayList<>();
    addPorts(ports);
    sides.all().forEach(side -> side.addPorts(ports));
    return List.copyOf(ports);
  }

  private void addPorts(List<OutputPort> ports) {
    edges.forEach(edge -> ports.addAll(edge.ports()));
    steps.forEach(step -> step.results().addPorts(ports));
  }
}
