package io.cairn.agent.task.exchange;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.api.Serializer;
import io.cairn.encoding.format.NewerFormat;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A batch of in-flight records: records that were queued before the barrier of an unaligned
 * checkpoint and had not been processed yet. They are stored in the snapshot of the receiving task.
 * After a restore, that task processes them before any other input.
 *
 * <p>In version 1, the serialized form is the version (1 byte), the {@link Origin}, and then the
 * records in the format of {@link Elements}. Version 2 inserts {@link Origin#input} (1 byte) after
 * the version byte. Version 2 is written only if that value is not 0.
 */
public record InFlightRecords(Origin origin, ChannelBuffer records) {
  private static final byte VERSION = 1;
  private static final byte VERSION_WITH_INPUT = 2;

  /**
   * The maximum size of one task's in-flight records, in bytes. The limit exists because the task's
   * thread copies them. If more input is queued, the snapshot waits until some is processed.
   */
  public static final int MAX_BYTES = 8 << 20;

  /** The maximum size of a batch in bytes, unless a single record is larger. */
  private static final int BATCH_BYTES = 256 << 10;

  /**
   * Identifies the channel in which the records were queued. The serialized form is the instance (4
   * bytes), the operator and the schema. Each string is encoded as its length (2 bytes), followed
   * by its text in modified UTF-8.
   *
   * @param instance the instance of the receiving operator
   * @param operator the id of the sending operator
   * @param schema the schema of the records' serializer
   * @param input 1 for the second input of an operator with two inputs, and 0 otherwise. The
   *     sender's id does not tell the two inputs apart, because both inputs may be the same stream.
   */
  public record Origin(int instance, String operator, String schema, int input) {
    /** Creates the origin for records that arrived on an operator's first or only input. */
    public Origin(int instance, String operator, String schema) {
      this(instance, operator, schema, 0);
    }
  }

  /**
   * Returns the batches in a task's operator state, in the order in which they must be processed.
   */
  public static List<InFlightRecords> of(OperatorStateStore state) throws IOException {
    List<InFlightRecords> all = new ArrayList<>();
    List<byte[]> kept = state.getList(OperatorStateNames.IN_FLIGHT);
    for (byte[] bytes : kept == null ? List.<byte[]>of() : kept) {
      all.add(decode(bytes));
    }
    return all;
  }

  /** Deserializes all in-flight records in a task's operator state, for inspecting a snapshot. */
  public static <T> List<T> records(OperatorStateStore state, Serializer<T> serializer)
      throws IOException {
    List<T> records = new ArrayList<>();
    for (InFlightRecords each : of(state)) {
      records.addAll(each.read(serializer));
    }
    return records;
  }

  /** Deserializes the records of this batch. */
  public <T> List<T> read(Serializer<T> serializer) throws IOException {
    List<T> all = new ArrayList<>();
    ElementReader reader = new ElementReader();
    reader.start(records);
    while (reader.hasNext()) {
      reader.nextRecord();
      all.add(serializer.read(reader.input()));
      reader.endRecord();
    }
    return all;
  }

  /** Replaces the in-flight records in a task's operator state with the given batches. */
  public static void keep(List<InFlightRecords> all, OperatorStateStore state) throws IOException {
    state.remove(OperatorStateStore.IN_FLIGHT_SHARED);
    if (all.isEmpty()) {
      state.remove(OperatorStateNames.IN_FLIGHT);
      return;
    }
    List<byte[]> encoded = new ArrayList<>();
    for (InFlightRecords each : all) {
      encoded.add(each.encode());
    }
    state.putList(OperatorStateNames.IN_FLIGHT, OperatorStateStore.Redistribution.UNION, encoded);
  }

  /** Reads one element of the stored list. */
  public static InFlightRecords decode(byte[] bytes) throws IOException {
    ByteArrayInputStream all = new ByteArrayInputStream(bytes);
    DataInputStream in = new DataInputStream(all);
    byte version = in.readByte();
    NewerFormat.refuse("a batch of in-flight records", VERSION_WITH_INPUT, version);
    if (version != VERSION && version != VERSION_WITH_INPUT) {
      throw new IOException("a batch of in-flight records has the unknown version " + version);
    }
    int input = version == VERSION_WITH_INPUT ? in.readByte() : 0;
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
      out.writeByte(VERSION_WITH_INPUT);
      out.writeByte(origin.input());
    }
    out.writeInt(origin.instance());
    out.writeUTF(origin.operator());
    out.writeUTF(origin.schema());
    out.write(records.bytes(), 0, records.length());
    return bytes.toByteArray();
  }

  /** Groups the serialized records of one origin into batches. */
  public static final class Collector {
    private final Origin origin;
    private final List<InFlightRecords> all;
    private final ByteArrayOutputStream chunk = new ByteArrayOutputStream();

    /** Creates a collector that appends each finished batch to {@code all}. */
    public Collector(Origin origin, List<InFlightRecords> all) {
      this.origin = origin;
      this.all = all;
    }

    public void add(byte[] bytes, int from, int length) {
      if (chunk.size() > 0 && chunk.size() + length > BATCH_BYTES) {
        end();
      }
      chunk.write(bytes, from, length);
    }

    public void end() {
      if (chunk.size() > 0) {
        byte[] records = chunk.toByteArray();
        all.add(new InFlightRecords(origin, new ChannelBuffer(records, records.length)));
        chunk.reset();
      }
    }
  }
}
