package io.cairn.agent.task;

import io.cairn.encoding.format.NewerFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The transactions that a sink has prepared and that are not yet known to be committed, oldest
 * first. The sink's snapshot stores them, so that they can be committed after a restore. Only the
 * task's thread may use this class.
 *
 * <p>The serialized form begins with the version (1 byte, value 1) and the number of transactions
 * (4 bytes). Each transaction consists of its checkpoint id (8 bytes), a length (4 bytes), and the
 * bytes that the sink returned. All numbers are big-endian.
 */
public final class PreparedTransactions {
  private static final byte VERSION = 1;

  private final Queue<Entry> entries = new ArrayDeque<>();

  @SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
  private record Entry(long checkpointId, byte[] transaction) {}

  /** Parses the result of {@link #encode()}. */
  static PreparedTransactions decode(byte[] bytes) throws IOException {
    PreparedTransactions prepared = new PreparedTransactions();
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    byte version = in.readByte();
    NewerFormat.refuse("the list of a sink's transactions", VERSION, version);
    if (version != VERSION) {
      throw new IOException(
          "the list of a sink's transactions has version " + version + ", not " + VERSION);
    }
    int count = in.readInt();
    for (int i = 0; i < count; i++) {
      long checkpointId = in.readLong();
      int length = in.readInt();
      if (length < 0 || length > in.available()) {
        throw new IOException(
            "a transaction of " + length + " bytes does not fit into the rest of its list");
      }
      prepared.add(checkpointId, in.readNBytes(length));
    }
    if (count < 0 || in.available() > 0) {
      throw new IOException(
          "a list of "
              + count
              + " transactions is malformed: "
              + in.available()
              + " bytes are left over");
    }
    return prepared;
  }

  /**
   * Returns the restored transactions that this instance of the sink must commit. Each sink
   * instance in the restored checkpoint has exactly one successor among the current instances. That
   * successor takes over its transactions.
   *
   * @param lists the lists of all instances in the checkpoint, as {@link #encode(int)} wrote them
   * @param isSuccessorOf takes the number of an instance in the checkpoint, and tests whether this
   *     instance is its successor
   */
  static PreparedTransactions decode(List<byte[]> lists, IntPredicate isSuccessorOf)
      throws IOException {
    List<Entry> all = new ArrayList<>();
    for (byte[] bytes : lists) {
      ByteBuffer in = ByteBuffer.wrap(bytes);
      if (bytes.length < Integer.BYTES) {
        throw new IOException("a list of transactions of " + bytes.length + " bytes is too short");
      }
      if (isSuccessorOf.test(in.getInt())) {
        byte[] list = new byte[in.remaining()];
        in.get(list);
        all.addAll(decode(list).entries);
      }
    }
    all.sort(Comparator.comparingLong(Entry::checkpointId));
    PreparedTransactions prepared = new PreparedTransactions();
    prepared.entries.addAll(all);
    return prepared;
  }

  /** Returns the number of transactions in the stored lists. */
  public static int count(List<byte[]> lists) throws IOException {
    return decode(lists, instance -> true).entries.size();
  }

  /** Serializes the list, preceded by the number of the instance that owns it (4 bytes). */
  byte[] encode(int instance) throws IOException {
    byte[] list = encode();
    return ByteBuffer.allocate(Integer.BYTES + list.length).putInt(instance).put(list).array();
  }

  byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeByte(VERSION);
    out.writeInt(entries.size());
    for (Entry entry : entries) {
      out.writeLong(entry.checkpointId());
      out.writeInt(entry.transaction().length);
      out.write(entry.transaction());
    }
    return bytes.toByteArray();
  }

  void add(long checkpointId, byte[] transaction) {
    entries.add(new Entry(checkpointId, transaction));
  }

  /** Returns all transactions, oldest first. */
  List<byte[]> all() {
    List<byte[]> all = new ArrayList<>();
    entries.forEach(entry -> all.add(entry.transaction()));
    return all;
  }

  /**
   * Returns the oldest transaction if it was prepared for this checkpoint or an earlier one, and
   * null otherwise.
   */
  byte @Nullable [] oldestUpTo(long checkpointId) {
    Entry oldest = entries.peek();
    return oldest == null || oldest.checkpointId() > checkpointId ? null : oldest.transaction();
  }

  /** Removes the oldest transaction, once its commit has been done or scheduled. */
  void removeOldest() {
    entries.remove();
  }
}
