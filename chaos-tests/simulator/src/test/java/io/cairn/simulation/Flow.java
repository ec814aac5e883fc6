package io.cairn.simulation;

import io.cairn.agent.task.SimulatedTime;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a task has emitted and read. After a restore it must neither miss nor repeat a record,
 * including the in-flight records.
 *
 * @param emitted records, of the job's life at this parallelism
 * @param seen the number of the last record of each sender
 * @param inFlight the list of in-flight records in the operator state
 * @param splitWatermarks the list of a source's watermarks in the operator state
 * @param time the task's input watermark
 */
record Flow(
    long emitted,
    Map<Integer, Long> seen,
    List<byte[]> inFlight,
    List<byte[]> splitWatermarks,
    long time) {
  static final Flow BEGIN = new Flow(0, Map.of(), List.of(), List.of(), SimulatedTime.UNKNOWN);

  byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeLong(emitted);
      out.writeInt(seen.size());
      for (Map.Entry<Integer, Long> last : new TreeMap<>(seen).entrySet()) {
        out.writeInt(last.getKey());
        out.writeLong(last.getValue());
      }
      write(inFlight, out);
      write(splitWatermarks, out);
      out.writeLong(time);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static Flow decode(byte[] bytes) {
    if (bytes.length == 0) {
      return BEGIN;
    }
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      long emitted = in.readLong();
      Map<Integer, Long> seen = new TreeMap<>();
      for (int i = in.readInt(); i > 0; i--) {
        seen.put(in.readInt(), in.readLong());
      }
      return new Flow(emitted, seen, read(in), read(in), in.readLong());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void write(List<byte[]> list, DataOutputStream out) throws IOException {
    out.writeInt(list.size());
    for (byte[] each : list) {
      out.writeInt(each.length);
      out.write(each);
    }
  }

  private static List<byte[]> read(DataInputStream in) throws IOException {
    List<byte[]> list = new ArrayList<>();
    for (int i = in.readInt(); i > 0; i--) {
      list.add(in.readNBytes(in.readInt()));
    }
    return list;
  }
}
