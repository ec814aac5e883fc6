package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.api.Serializer;
import io.cairn.encoding.format.NewerFormat;
import io.cairn.storage.state.OperatorStateStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Records that a barrier has overtaken: part of their reader's snapshot, and read before all others
 * once that is restored. As bytes, version 1: version (1), {@link Origin}, then the records as in
 * {@link Elements}. Version 2 has the number of the input (1) behind its own, where that is not 0.
 */
public record InFlightRecords(Origin origin, ChannelBuffer records) {
  private static final byte VERSION = 1;
  private static final byte OF_INPUT = 2;

  /**
   * The most that a barrier overtakes at one task, in bytes: they are copied on its thread. With
   * more before it, the barrier waits until some are processed.
   */
  public static final int MAX_BYTES = 8 << 20;

  /** Bytes of one element of the list, unless a single record has more. */
  private static final int CHUNK_BYTES = 256 << 10;

  /**
   * Where the records were: the instance that should have read them (4 bytes), then as length (2)
   * and modified UTF-8 the operator that sent them, and what their serializer calls its schema.
   *
   * @param input 1 if they are of the second of two streams, which may be one and the same
   */
  public record Origin(int instance, String operator, String schema, int input) {
    /** Of the only stream, or the first. */
    public Origin(int instance, String operator, String schema) {
      this(instance, operator, schema, 0);
    }
  }

  /** The elements of the list in the task state; the first ones are to be read first. */
  public static List<InFlightRecords> of(OperatorStateStore state) throws IOException {
    List<InFlightRecords> all = new ArrayList<>();
    List<byte[]> kept = state.getList(OperatorStateNames.OVERTAKEN);
    for (byte[] bytes : kept == null ? List.<byte[]>of() : kept) {
      all.add(decode(bytes));
    }
    return all;
  }

  /** All records in the state of a task, in order: for those who look into a snapshot. */
  public static <T> List<T> records(OperatorStateStore state, Serializer<T> serializer)
      throws IOException {
    List<T> records = new ArrayList<>();
    ElementReader reader = new ElementReader();
    for (InFlightRecords each : of(state)) {
      reader.start(each.records());
      while (reader.hasNext()) {
        reader.nextRecord();
        records.add(serializer.read(reader.input()));
        reader.endRecord();
      }
    }
    return records;
  }

  /** Makes these the list in the task state. */
  static void keep(List<InFlightRecords> all, OperatorStateStore state) throws IOException {
    if (all.isEmpty()) {
      state.remove(OperatorStateNames.OVERTAKEN);
      return;
    }
    List<byte[]> encoded = new ArrayList<>();
    for (InFlightRecords each : all) {
      encoded.add(each.encode());
    }
    state.putList(OperatorStateNames.OVERTAKEN, OperatorStateStore.Redistribution.UNION, encoded);
  }

  static InFlightRecords decode(byte[] bytes) throws IOException {
    ByteArrayInputStream all = new ByteArrayInputStream(bytes);
    DataInputStream in = new DataInputStream(all);
    byte version = in.readByte();
    NewerFormat.refuse("the records that a barrier has overtaken", OF_INPUT, version);
    if (version != VERSION && version != OF_INPUT) {
      throw new IOException("overtaken records of version " + version + ", not " + OF_INPUT);
    }
    int input = version == OF_INPUT ? in.readByte() : 0;
    Origin origin = new Origin(in.readInt(), in.readUTF(), in.readUTF(), input);
    byte[] records = all.readAllBytes();
    return new InFlightRecords(origin, new ChannelBuffer(records, records.length));
  }

  byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    if (origin.input() == 0) {
      out.writeByte(VERSION);
    } else {
      out.writeByte(OF_INPUT);
      out.writeByte(origin.input());
    }
    out.writeInt(origin.instance());
    out.writeUTF(origin.operator());
    out.writeUTF(origin.schema());
    out.write(records.bytes(), 0, records.length());
    return bytes.toByteArray();
  }

  /** Puts together what one origin has. */
  static final class Collector {
    private final Origin origin;
    private final List<InFlightRecords> all;
    private final ByteArrayOutputStream chunk = new ByteArrayOutputStream();

    /** Adds to the end of a list. */
    Collector(Origin origin, List<InFlightRecords> all) {
      this.origin = origin;
      this.all = all;
    }

    void add(byte[] bytes, int from, int length) {
      if (chunk.size() > 0 && chunk.size() + length > CHUNK_BYTES) {
        end();
      }
      chunk.write(bytes, from, length);
    }

    void end() {
      if (chunk.size() > 0) {
        byte[] records = chunk.toByteArray();
        all.add(new InFlightRecords(origin, new ChannelBuffer(records, records.length)));
        chunk.reset();
      }
    }
  }
}
