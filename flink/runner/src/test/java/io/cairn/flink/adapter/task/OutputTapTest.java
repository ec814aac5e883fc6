package io.cairn.flink.adapter.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.bare.BareOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.streaming.api.watermark.Watermark;
import org.apache.flink.streaming.runtime.streamrecord.StreamElement;
import org.apache.flink.streaming.runtime.streamrecord.StreamElementSerializer;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.runtime.typeutils.RowDataSerializer;
import org.apache.flink.types.RowKind;
import org.junit.jupiter.api.Test;

/** The elements are written by Flink's own serializers, so that a change of their format shows. */
class OutputTapTest {
  private final List<Integer> sentLengths = new ArrayList<>();
  private final List<String> seen = new ArrayList<>();
  private final PartitionWriter writer =
      new PartitionWriter(new TwoReceivers(), Peers.receiversOf(0, 1, 2, false), 8);

  private final class TwoReceivers implements BareOutput {
    @Override
    public int receivers() {
      return 2;
    }

    @Override
    public void sendTo(int receiver, byte[] bytes, int offset, int length) {
      sentLengths.add(length);
    }

    @Override
    public void sendToKeyGroup(int keyGroup, byte[] bytes, int offset, int length) {}

    @Override
    public void sendToAll(byte[] bytes, int offset, int length) {}

    @Override
    public void reply(int receiver, byte[] message) {}

    @Override
    public void flush() {}
  }

  private OutputTap tap(TypeSerializer<?> serializer) {
    OutputTap tap = new OutputTap(writer, "", () -> serializer);
    tap.watch(record -> seen.add(record + " at " + tap.timestampMillis()));
    return tap;
  }

  private static ByteBuffer bytes(TypeSerializer<?> serializer, StreamElement element)
      throws IOException {
    DataOutputSerializer out = new DataOutputSerializer(64);
    out.writeInt(0); // The place of the length.
    new StreamElementSerializer<>(serializer).serialize(element, out);
    return out.wrapAsByteBuffer();
  }

  @Test
  void eachRecordIsShownOnceAndStillSentWhole() throws IOException {
    StringSerializer texts = StringSerializer.INSTANCE;
    OutputTap tap = tap(texts);
    writer.emitRecord(bytes(texts, new StreamRecord<>("a", 7)), 1);
    writer.emitRecord(bytes(texts, new Watermark(8)), 0);
    writer.broadcastRecord(bytes(texts, new StreamRecord<>("b")));
    tap.watch(null);
    writer.emitRecord(bytes(texts, new StreamRecord<>("c")), 0);
    assertEquals(List.of("a at 7", "b at " + Long.MIN_VALUE), seen);
    assertEquals(List.of(11, 9, 3, 3, 3), sentLengths);
  }

  @Test
  void aRowOfSqlIsShownByItsFields() throws IOException {
    RowDataSerializer rows =
        new RowDataSerializer(
            DataTypes.STRING().getLogicalType(),
            DataTypes.INT().getLogicalType(),
            DataTypes.DATE().getLogicalType(),
            DataTypes.ARRAY(DataTypes.ROW(DataTypes.BIGINT())).getLogicalType(),
            DataTypes.MAP(DataTypes.INT(), DataTypes.BYTES()).getLogicalType());
    RowData row =
        GenericRowData.ofKind(
            RowKind.UPDATE_AFTER,
            StringData.fromString("bonn"),
            null,
            1,
            new GenericArrayData(new Object[] {GenericRowData.of(5L)}),
            new GenericMapData(Map.of(2, new byte[] {10})));
    var unused = tap(rows);
    writer.emitRecord(bytes(rows, new StreamRecord<>(row, 3)), 0);
    assertEquals(List.of("+U[bonn, null, 1970-01-02, [[5]], {2=0x0a}] at 3"), seen);
  }
}
