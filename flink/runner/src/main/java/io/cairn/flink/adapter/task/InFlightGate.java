package io.cairn.flink.adapter.task;

import io.cairn.api.TaskContext;
import io.cairn.flink.adapter.plan.ChainedOperator;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshot;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.runtime.plugable.SerializationDelegate;
import org.apache.flink.runtime.state.KeyGroupRangeAssignment;
import org.apache.flink.streaming.api.graph.StreamConfig;
import org.apache.flink.streaming.api.graph.StreamEdge;
import org.apache.flink.streaming.runtime.partitioner.GlobalPartitioner;
import org.apache.flink.streaming.runtime.partitioner.KeyGroupStreamPartitioner;
import org.apache.flink.streaming.runtime.partitioner.RebalancePartitioner;
import org.apache.flink.streaming.runtime.partitioner.ShufflePartitioner;
import org.apache.flink.streaming.runtime.streamrecord.StreamElementSerializer;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;

/** Describes the in-flight records of one input edge, and takes restored ones over. */
final class InFlightGate {
  /**
   * The partitioners whose records can be divided anew at another parallelism. A job's own
   * partitioner may choose differently each time, so its edge stays aligned.
   */
  private static final Set<Class<?>> DIVISIBLE =
      Set.of(
          KeyGroupStreamPartitioner.class,
          RebalancePartitioner.class,
          ShufflePartitioner.class,
          GlobalPartitioner.class);

  /** The restored records that this subtask has yet to process. */
  final Deque<byte[]> backlog = new ArrayDeque<>();

  /** The restored watermark that follows those records, or the minimum if there is none. */
  long watermarkMillis = Long.MIN_VALUE;

  private final int gate;
  private final StreamEdge edge;
  private final Wiring wiring;
  private final ClassLoader loader;
  private final boolean feedsKeyedOperator;
  private final TypeSerializer<Object> serializer;
  private final byte[] serializerSnapshot;

  InFlightGate(int gate, StreamEdge edge, StreamConfig config, Wiring wiring, ClassLoader loader) {
    this.gate = gate;
    this.edge = edge;
    this.wiring = wiring;
    this.loader = loader;
    feedsKeyedOperator = config.getStateKeySerializer(loader) != null;
    serializer = config.getTypeSerializerIn(NetworkInputs.inputOf(edge), loader);
    serializerSnapshot = snapshotOf(serializer);
  }

  private static byte[] snapshotOf(TypeSerializer<Object> serializer) {
    try {
      DataOutputSerializer out = new DataOutputSerializer(256);
      TypeSerializerSnapshot.writeVersionedSnapshot(out, serializer.snapshotConfiguration());
      return out.getCopyOfBuffer();
    } catch (IOException | RuntimeException e) {
      return new byte[0]; // Flink asks only the serializers of state for a snapshot.
    }
  }

  /** Flink excludes the edges that promise an order, broadcasts, and the edges inside of a sink. */
  boolean mayBeUnaligned() {
    return edge.supportsUnalignedCheckpoints()
        && DIVISIBLE.contains(edge.getPartitioner().getClass());
  }

  private String routing() {
    return edge.getPartitioner().getClass().getSimpleName();
  }

  InFlightHeader header(long finalWatermarkMillis) {
    TaskContext task = wiring.context().task();
    return new InFlightHeader(
        task.instance(),
        task.parallelism(),
        wiring.vertex().operators().get(0).id(),
        NetworkInputs.inputOf(edge),
        gate,
        routing(),
        serializerSnapshot,
        finalWatermarkMillis);
  }

  /** Returns whether this edge leads to the input for which a batch was meant, in the same way. */
  boolean fits(InFlightHeader stored) {
    ChainedOperator head = wiring.vertex().operators().get(0);
    return (head.id().equals(stored.operator())
            || head.uidHash().equals(Optional.of(stored.operator())))
        && stored.input() == NetworkInputs.inputOf(edge)
        && stored.routing().equals(routing());
  }

  /**
   * Adds those records of a batch to the backlog that belong to this subtask now.
   *
   * @return why some records cannot be taken over, if that is so
   */
  Optional<String> adopt(InFlightHeader stored, List<byte[]> records) throws IOException {
    Optional<List<byte[]>> converted = convert(stored.serializer(), records);
    if (converted.isEmpty()) {
      return Optional.of("their type has changed");
    }
    TaskContext task = wiring.context().task();
    if (edge.getPartitioner() instanceof KeyGroupStreamPartitioner
        && (feedsKeyedOperator || stored.parallelism() != task.parallelism())) {
      return adoptByKey(stored, converted.get());
    }
    if (stored.subtask() % task.parallelism() == task.instance()) {
      backlog.addAll(converted.get());
    }
    return Optional.empty();
  }

  @SuppressWarnings("unchecked") // the partitioner has the type of the edge's records
  private Optional<String> adoptByKey(InFlightHeader stored, List<byte[]> records)
      throws IOException {
    TaskContext task = wiring.context().task();
    int keyGroups = wiring.vertex().maxParallelism();
    var partitioner = (KeyGroupStreamPartitioner<Object, ?>) edge.getPartitioner();
    partitioner.configure(keyGroups);
    partitioner.setup(keyGroups); // With a channel for each key group, it returns the key group.
    var elements = new StreamElementSerializer<>(serializer);
    var holder = new SerializationDelegate<StreamRecord<Object>>(null);
    boolean rekeyed = false;
    for (byte[] record : records) {
      holder.setInstance(elements.deserialize(new DataInputDeserializer(record)).asRecord());
      int keyGroup = partitioner.selectChannel(holder);
      if (ownerOf(keyGroup, stored.parallelism()) != stored.subtask()) {
        rekeyed = true;
      } else if (ownerOf(keyGroup, task.parallelism()) == task.instance()) {
        backlog.add(record);
      }
    }
    return rekeyed ? Optional.of("their keys have changed") : Optional.empty();
  }

  private int ownerOf(int keyGroup, int parallelism) {
    return KeyGroupRangeAssignment.computeOperatorIndexForKeyGroup(
        wiring.vertex().maxParallelism(), parallelism, keyGroup);
  }

  /**
   * Returns the records as the edge serializes them now, by Flink's rules for the types of state.
   */
  private Optional<List<byte[]>> convert(byte[] snapshot, List<byte[]> records) throws IOException {
    if (Arrays.equals(snapshot, serializerSnapshot)) {
      return Optional.of(records);
    }
    StreamElementSerializer<Object> reader;
    try {
      TypeSerializerSnapshot<Object> old =
          TypeSerializerSnapshot.readVersionedSnapshot(new DataInputDeserializer(snapshot), loader);
      var fit = serializer.snapshotConfiguration().resolveSchemaCompatibility(old);
      if (fit.isCompatibleAsIs() || fit.isIncompatible()) {
        return fit.isCompatibleAsIs() ? Optional.of(records) : Optional.empty();
      }
      reader = new StreamElementSerializer<>(old.restoreSerializer());
    } catch (IOException | RuntimeException e) {
      return Optional.empty(); // The job lacks the old class, or one serializer has no snapshot.
    }
    var writer = new StreamElementSerializer<>(serializer);
    List<byte[]> converted = new ArrayList<>();
    for (byte[] record : records) {
      DataOutputSerializer out = new DataOutputSerializer(record.length);
      writer.serialize(reader.deserialize(new DataInputDeserializer(record)), out);
      converted.add(out.getCopyOfBuffer());
    }
    return Optional.of(converted);
  }
}
