package io.cairn.agent.task;

import io.cairn.api.BadRecordException;
import io.cairn.api.Serializer;
import io.cairn.api.SideOutput;
import io.cairn.encoding.typed.NullComponentException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One output of an operator: each record goes over every edge, to neighbours in the same chain by a
 * call, to the others through channels. The usual one also leads to the side outputs.
 */
public final class TaskOutput<T> extends OperatorOutput<T> {
  private final Optional<RecordEncoder<T>> encoder;
  private final List<EdgeWriter<T>> edges;
  private final List<NeighbourEdge<T>> neighbours;
  private final Map<String, TaskOutput<?>> sides;
  private long emitted;
  private boolean ofSource;
  private @Nullable SourceTime<T> time;

  /** As below, where there is only one thread. */
  public TaskOutput(
      Optional<Serializer<T>> serializer,
      List<EdgeWriter<T>> edges,
      List<NeighbourEdge<T>> neighbours,
      Map<String, TaskOutput<?>> sides) {
    this(serializer, edges, neighbours, sides, Caller.ONLY);
  }

  /**
   * Goes nowhere if both lists are empty.
   *
   * @param serializer of the records; empty if there is no edge at all
   * @param sides those that are read, by id
   * @param caller of the operator's code
   */
  public TaskOutput(
      Optional<Serializer<T>> serializer,
      List<EdgeWriter<T>> edges,
      List<NeighbourEdge<T>> neighbours,
      Map<String, TaskOutput<?>> sides,
      Caller caller) {
    super(caller);
    this.encoder = serializer.map(RecordEncoder::new);
    this.edges = List.copyOf(edges);
    this.neighbours = List.copyOf(neighbours);
    this.sides = Map.copyOf(sides);
  }

  /** What is emitted tells the time. To be said before there is something. */
  void tells(SourceTime<T> sourceTime) {
    time = sourceTime;
  }

  @Override
  void checksRecords() {
    ofSource = true;
  }

  @Override
  protected void pass(T record) throws Exception {
    if (ofSource) {
      enter(record);
      return;
    }
    emitted++;
    for (int i = 0; i < neighbours.size(); i++) {
      neighbours.get(i).accept(record);
    }
    if (!edges.isEmpty()) {
      encoder.orElseThrow().encode(record);
      write(record);
    }
  }

  /**
   * Passes on a record of a source. Everything that can refuse the record comes first, so that a
   * refused record has left no trace, not even in the watermark.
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
      for (int i = 0; i < neighbours.size(); i++) {
        NeighbourEdge<T> neighbour = neighbours.get(i);
        neighbour.deliver(i == 0 ? forFirstNeighbour : neighbour.copy(record));
      }
      write(record);
    } catch (BadRecordException e) { // of a key selector, say: others may have the record by now
      throw new IllegalStateException("a record cannot be sent on: " + e.getMessage(), e);
    }
  }

  /** Serializes a record for the channels, and returns the first neighbour's copy of it. */
  private T serialize(T record) {
    try {
      if (!edges.isEmpty()) {
        encoder.orElseThrow().encode(record);
      }
      return neighbours.isEmpty() ? record : neighbours.get(0).copy(record);
    } catch (NullComponentException e) {
      throw new BadRecordException("the record cannot be serialized: " + e.getMessage());
    } catch (IOException | RuntimeException e) {
      throw new BadRecordException(
          "the record cannot be serialized: the source's serializer threw "
              + e.getClass().getSimpleName(),
          e);
    }
  }

  /** Sends the record that the encoder holds over each edge. */
  private void write(T record) throws Exception {
    for (int i = 0; i < edges.size(); i++) {
      RecordEncoder<T> encoded = encoder.orElseThrow();
      edges.get(i).write(record, encoded.bytes(), encoded.length());
    }
  }

  @Override
  @SuppressWarnings("unchecked") // an edge has the serializer of the side output where it begins
  protected <S> void pass(SideOutput<S> side, S record) throws Exception {
    TaskOutput<S> output = (TaskOutput<S>) sides.get(side.id());
    if (output != null) {
      output.pass(record);
    }
  }

  /** How many records were emitted, by side outputs that are read too. Any thread, a moment old. */
  public long emitted() {
    long all = emitted;
    for (TaskOutput<?> side : sides.values()) {
      all += side.emitted();
    }
    return all;
  }

  /** Those of all channels. */
  List<OutputPort> ports() {
    List<OutputPort> ports = new ArrayList<>();
    edges.forEach(edge -> ports.addAll(edge.ports()));
    sides.values().forEach(side -> ports.addAll(side.ports()));
    return List.copyOf(ports);
  }
}
