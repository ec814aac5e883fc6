package io.cairn.flink.adapter.task;

import io.cairn.flink.adapter.plan.Fields;
import java.io.DataInput;
import java.io.IOException;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.runtime.jobgraph.OperatorID;

/**
 * The first message of a stored batch of in-flight records. It says what gives those records their
 * meaning, so that another parallelism or another version of the job can take them over or refuse.
 *
 * @param operator the operator that was to receive the records
 * @param input the index of that operator's input
 * @param routing the simple name of the edge's partitioner
 * @param serializer the snapshot of the records' serializer, which is empty if it offers none
 * @param watermarkMillis the input's watermark after all in-flight records
 */
@SuppressWarnings("ArrayRecordComponent") // headers are never compared
record InFlightHeader(
    int subtask,
    int parallelism,
    OperatorID operator,
    int input,
    int gate,
    String routing,
    byte[] serializer,
    long watermarkMillis) {
  private static final int VERSION = 1;

  byte[] encode() throws IOException {
    DataOutputSerializer out = new DataOutputSerializer(128);
    out.writeInt(VERSION);
    out.writeInt(subtask);
    out.writeInt(parallelism);
    Fields.writeOperatorId(out, operator);
    out.writeInt(input);
    out.writeInt(gate);
    Fields.writeText(out, routing);
    Fields.writeBytes(out, serializer);
    out.writeLong(watermarkMillis);
    return out.getCopyOfBuffer();
  }

  static InFlightHeader decode(byte[] bytes) throws IOException {
    DataInput in = new DataInputDeserializer(bytes);
    int version = in.readInt();
    if (version != VERSION) {
      throw new IOException(
          ("in-flight records have format %d, but this release reads only format %d;"
                  + " use the release that has written them")
              .formatted(version, VERSION));
    }
    return new InFlightHeader(
        in.readInt(),
        in.readInt(),
        Fields.readOperatorId(in),
        in.readInt(),
        in.readInt(),
        Fields.readText(in),
        Fields.readBytes(in),
        in.readLong());
  }
}
