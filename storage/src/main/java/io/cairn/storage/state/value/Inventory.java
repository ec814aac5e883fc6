package io.cairn.storage.state.value;

import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.SealedBytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a task had at a barrier, as the task itself knows it. Checksums prove only that a snapshot's
 * files are the ones that were taken. {@link io.cairn.storage.state.CompletenessCheck} holds these
 * files against the inventory, and so finds out whether the right ones were taken.
 *
 * <p>The inventory is a file of its own in each snapshot that has RocksDB's files. A release that
 * does not know the file ignores it, and cannot pass an outdated one on to later snapshots.
 *
 * @param states the name of each column family. An open state of blocks also has its series.
 */
public record Inventory(SortedMap<String, SortedMap<String, Blocks>> states) {
  /** The name of the file in a snapshot. */
  public static final String FILE = "inventory";

  private static final String MAGIC = "CRNINVT1";

  /** A state or a series takes at least the length of its name and one count. */
  private static final int MINIMUM_BYTES = Short.BYTES + Integer.BYTES;

  /** The blocks of one series: the lowest and the highest number, and how many blocks there are. */
  public record Blocks(long first, long last, int count) {}

  /** Returns the content of the file. */
  public byte[] seal() {
    return SealedBytes.seal(MAGIC, this::write);
  }

  private void write(DataOutputStream out) throws IOException {
    out.writeInt(states.size());
    for (Map.Entry<String, SortedMap<String, Blocks>> state : states.entrySet()) {
      out.writeUTF(state.getKey());
      out.writeInt(state.getValue().size());
      for (Map.Entry<String, Blocks> series : state.getValue().entrySet()) {
        out.writeUTF(series.getKey());
        out.writeLong(series.getValue().first());
        out.writeLong(series.getValue().last());
        out.writeInt(series.getValue().count());
      }
    }
  }

  /** Parses and verifies the file of the given task. */
  public static Inventory parse(byte[] content, String task) throws CorruptSnapshotException {
    return SealedBytes.unseal(
        MAGIC, content, new SealedBytes.Origin(FILE, 0, task), Inventory::read);
  }

  private static Inventory read(DataInputStream in) throws IOException {
    SortedMap<String, SortedMap<String, Blocks>> states = new TreeMap<>();
    for (int left = SealedBytes.readCount(in, MINIMUM_BYTES); left > 0; left--) {
      SortedMap<String, Blocks> series = new TreeMap<>();
      states.put(in.readUTF(), series);
      for (int count = SealedBytes.readCount(in, MINIMUM_BYTES); count > 0; count--) {
        series.put(in.readUTF(), new Blocks(in.readLong(), in.readLong(), in.readInt()));
      }
    }
    return new Inventory(states);
  }
}
