package io.cairn.storage.snapshot;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The acks that a group of snapshots stores at its end in a segment. The records of all tasks
 * together replace the metadata file of a frequent checkpoint.
 *
 * <p>A record is sealed with the magic {@code CRNACKS1}. Its length, the segment's path and the
 * magic follow, so a reader finds it by searching backwards from the end of a segment, even after a
 * torn write. No state can imitate that ending by chance, because the path is unique.
 *
 * @param snapshots the snapshots, by the number of their task
 */
public record AckRecord(
    long checkpointId, Head head, SortedMap<Integer, StoredSnapshot> snapshots) {
  /** The name of each segment that may have such records contains this. */
  public static final String MARK = ".acks";

  static final String MAGIC = "CRNACKS1";

  /**
   * What the coordinator has given the agent to store with the acks.
   *
   * @param retained the ids of the job's completed checkpoints; all other lower ids have ended
   * @param template the checkpoint's metadata without handles; only one agent gets any bytes
   */
  public record Head(List<Long> retained, Bytes template) {
    /** Copies the list. */
    public Head {
      retained = List.copyOf(retained);
    }
  }

  /** Returns the bytes that end each record in this segment, whose path is relative to the job. */
  static byte[] ending(String segment) {
    return (segment + MAGIC).getBytes(StandardCharsets.US_ASCII);
  }

  /** Returns the record as it is stored in this segment. */
  public byte[] encode(String segment) {
    byte[] sealed = SealedBytes.seal(MAGIC, this::write);
    byte[] ending = ending(segment);
    return ByteBuffer.allocate(sealed.length + Integer.BYTES + ending.length)
        .put(sealed)
        .putInt(sealed.length)
        .put(ending)
        .array();
  }

  /** The snapshots of an agent name nearly the same segments, so each path is written once. */
  private void write(DataOutputStream out) throws IOException {
    out.writeLong(checkpointId);
    out.writeInt(head.retained().size());
    for (long id : head.retained()) {
      out.writeLong(id);
    }
    write(out, head.template());
    Map<String, Integer> paths = new LinkedHashMap<>();
    snapshots
        .values()
        .forEach(one -> one.segments().forEach(path -> paths.putIfAbsent(path, paths.size())));
    out.writeInt(paths.size());
    for (String path : paths.keySet()) {
      out.writeUTF(path);
    }
    out.writeInt(snapshots.size());
    for (Map.Entry<Integer, StoredSnapshot> task : snapshots.entrySet()) {
      StoredSnapshot one = task.getValue();
      out.writeInt(task.getKey());
      out.writeInt(one.segments().size());
      for (String path : one.segments()) {
        out.writeInt(paths.getOrDefault(path, -1));
      }
      out.writeInt(paths.getOrDefault(one.segment(), -1));
      out.writeLong(one.indexOffset());
      out.writeInt(one.indexLength());
      out.writeInt(one.indexCrc32c());
      out.writeLong(one.stateBytes());
      write(out, one.inline());
    }
  }

  private static void write(DataOutputStream out, Bytes bytes) throws IOException {
    out.writeInt(bytes.length());
    out.write(bytes.toByteArray());
  }

  static AckRecord decode(byte[] sealed, SealedBytes.Origin origin)
      throws CorruptSnapshotException {
    return SealedBytes.unseal(MAGIC, sealed, origin, AckRecord::read);
  }

  private static AckRecord read(DataInputStream in) throws IOException {
    long checkpointId = in.readLong();
    List<Long> retained = new ArrayList<>();
    for (int left = SealedBytes.readCount(in, Long.BYTES); left > 0; left--) {
      retained.add(in.readLong());
    }
    Head head = new Head(retained, readBytes(in));
    List<String> paths = new ArrayList<>();
    for (int left = SealedBytes.readCount(in, Short.BYTES); left > 0; left--) {
      paths.add(in.readUTF());
    }
    SortedMap<Integer, StoredSnapshot> snapshots = new TreeMap<>();
    for (int left = SealedBytes.readCount(in, Integer.BYTES); left > 0; left--) {
      snapshots.put(in.readInt(), readSnapshot(in, paths));
    }
    return new AckRecord(checkpointId, head, snapshots);
  }

  private static StoredSnapshot readSnapshot(DataInputStream in, List<String> paths)
      throws IOException {
    List<String> segments = new ArrayList<>();
    for (int left = SealedBytes.readCount(in, Integer.BYTES); left > 0; left--) {
      segments.add(paths.get(in.readInt()));
    }
    int own = in.readInt();
    return new StoredSnapshot(
        own < 0 ? "" : paths.get(own),
        in.readLong(),
        in.readInt(),
        in.readInt(),
        segments,
        in.readLong(),
        0,
        readBytes(in));
  }

  private static Bytes readBytes(DataInputStream in) throws IOException {
    return Bytes.copyOf(in.readNBytes(SealedBytes.readCount(in, 1)));
  }
}
