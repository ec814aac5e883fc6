package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareTap;
import io.cairn.flink.adapter.inspect.SqlRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.streaming.api.graph.NonChainedOutput;
import org.apache.flink.streaming.api.graph.StreamConfig;
import org.apache.flink.util.OutputTag;
import org.jspecify.annotations.Nullable;

/**
 * Shows a tap the records that leave a subtask on one edge. The task's thread only copies their
 * bytes. The tap's thread deserializes the few that it samples, with a serializer of its own.
 */
final class OutputTap implements BareTap {
  // The first byte of an element, as Flink's StreamElementSerializer writes it. Other values mark
  // watermarks and the like.
  private static final byte RECORD_WITH_TIMESTAMP = 0;
  private static final byte RECORD_WITHOUT_TIMESTAMP = 1;

  /** Larger records are not copied. The limit is the same as for the records of other jobs. */
  private static final int MAX_BYTES = 256 << 10;

  private final PartitionWriter writer;
  private final String sideOutput;
  private final Supplier<TypeSerializer<?>> serializers;
  private long timestampMillis = Long.MIN_VALUE;

  /** Creates a tap. {@code serializers} is called only when a record is shown. */
  OutputTap(PartitionWriter writer, String sideOutput, Supplier<TypeSerializer<?>> serializers) {
    this.writer = writer;
    this.sideOutput = sideOutput;
    this.serializers = serializers;
  }

  /**
   * Returns the taps of a subtask. A stream that goes to several operators is tapped only once.
   *
   * @param task the serialized operators
   * @param writers the subtask's outputs, in Flink's order
   */
  static List<BareTap> of(Configuration task, List<PartitionWriter> writers, ClassLoader loader) {
    List<NonChainedOutput> outputs = new StreamConfig(task).getVertexNonChainedOutputs(loader);
    Set<String> streams = new HashSet<>();
    List<BareTap> taps = new ArrayList<>();
    for (int i = 0; i < outputs.size(); i++) {
      NonChainedOutput output = outputs.get(i);
      String side = output.getOutputTag() == null ? "" : output.getOutputTag().getId();
      if (streams.add(output.getSourceNodeId() + " " + side)) {
        taps.add(new OutputTap(writers.get(i), side, () -> serializer(task, output, loader)));
      }
    }
    return List.copyOf(taps);
  }

  private static TypeSerializer<?> serializer(
      Configuration task, NonChainedOutput output, ClassLoader loader) {
    StreamConfig operator =
        Objects.requireNonNull(
            new StreamConfig(task)
                .getTransitiveChainedTaskConfigsWithSelf(loader)
                .get(output.getSourceNodeId()));
    OutputTag<?> side = output.getOutputTag();
    return side == null
        ? operator.getTypeSerializerOut(loader)
        : operator.getTypeSerializerSideOut(side, loader);
  }

  @Override
  public String sideOutput() {
    return sideOutput;
  }

  @Override
  public long timestampMillis() {
    return timestampMillis;
  }

  @Override
  public void watch(@Nullable Consumer<Object> watcher) {
    writer.watch(watcher == null ? null : element -> show(element, watcher));
  }

  private void show(ByteBuffer element, Consumer<Object> watcher) {
    byte kind = element.get();
    if (kind != RECORD_WITH_TIMESTAMP && kind != RECORD_WITHOUT_TIMESTAMP) {
      return;
    }
    timestampMillis = kind == RECORD_WITH_TIMESTAMP ? element.getLong() : Long.MIN_VALUE;
    if (element.remaining() > MAX_BYTES) {
      watcher.accept("(a record of more than " + (MAX_BYTES >> 10) + " KiB)");
      return;
    }
    byte[] bytes = new byte[element.remaining()];
    element.get(bytes);
    watcher.accept(new Serialized(bytes));
  }

  /** A record that is deserialized when its text is asked for. */
  private final class Serialized {
    private final byte[] bytes;

    Serialized(byte[] bytes) {
      this.bytes = bytes;
    }

    @Override
    public String toString() {
      TypeSerializer<?> serializer = serializers.get();
      try {
        Object record = serializer.deserialize(new DataInputDeserializer(bytes));

        return serializer.getClass().getName().equals(SqlRows.SERIALIZER)
            ? new SqlRows(serializer).text(record)
            : String.valueOf(record);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
