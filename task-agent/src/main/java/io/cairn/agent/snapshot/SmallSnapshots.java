package io.cairn.agent.snapshot;

import io.cairn.agent.OneLine;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.storage.snapshot.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the small snapshots on this agent's disk. All snapshots of one checkpoint and one attempt
 * (a run of the job between restarts) are appended to the same file, so that one sync makes many of
 * them durable. For checkpoint 31 and attempt 2, the file is:
 *
 * <pre>
 * snapshots/job-7/c31-a2.0.journal
 * </pre>
 *
 * <p>The last number in the name is a sequence number. It is needed because a new file is started
 * after a failed write. A file is deleted when none of its snapshots is needed any more. This class
 * is thread-safe.
 */
final class SmallSnapshots {

  private static final Logger log = LoggerFactory.getLogger(SmallSnapshots.class);
  private static final Pattern NAME =
      Pattern.compile(".*/job-(\\d+)/c(\\d+)-a(\\d+)\\.(\\d+)\\.journal");

  private final Path root;

  // This field is guarded by this object's lock.
  private final Map<Group, File> newest = new HashMap<>();

  private record Group(long jobId, long attempt, long checkpointId) {
    static Group of(SnapshotId id) {
      return new Group(id.jobId(), id.attempt(), id.checkpointId());
    }
  }

  /**
   * A file with its reference count. Each snapshot in the file holds one reference, and so does
   * each thread that is writing to it.
   */
  private static final class File {
    private final Group group;
    private final int number;
    private final GroupReceipts receipt;
    private int users;

    File(Group group, int number, GroupReceipts receipt) {
      this.group = group;
      this.number = number;
      this.receipt = receipt;
    }
  }

  /** The location of a snapshot in a file. */
  static final class Place {
    private final File file;
    private final long begin;
    private final int length;

    private Place(File file, long begin, int length) {
      this.file = file;
      this.begin = begin;
      this.length = length;
    }

    Path path() {
      return file.receipt.path();
    }

    /** Reads the snapshot. A small snapshot consists only of its file {@code task-state}. */
    Bytes read() throws IOException {
      byte[] bytes = file.receipt.read(begin, length);
      return SmallRecord.read(bytes, file.receipt.path(), begin).content();
    }
  }

  SmallSnapshots(Path root) {
    this.root = root;
  }

  /** Appends a snapshot. */
  Place add(SnapshotId id, Bytes operatorState) throws IOException {
    byte[] bytes = new SmallRecord(SmallRecord.Kind.SNAPSHOT, id, operatorState).encode();
    File file = acquire(id);
    try {
      return new Place(file, file.receipt.append(bytes), bytes.length);
    } catch (IOException | RuntimeException e) {
      release(file);
      throw e;
    }
  }

  /** Appends the handle of an uploaded snapshot, which is its location in the blob store. */
  void addHandle(SnapshotId id, Place place, SnapshotHandle handle) throws IOException {
    Bytes bytes = Bytes.copyOf(handle.toByteArray());
    var unused =
        place.file.receipt.append(new SmallRecord(SmallRecord.Kind.HANDLE, id, bytes).encode());
  }

  /** Releases a snapshot that is no longer needed. */
  void drop(Place place) {
    release(place.file);
  }

  private synchronized File acquire(SnapshotId id) throws IOException {
    Group group = Group.of(id);
    File file = newest.get(group);
    if (file == null || file.receipt.hasFailed()) {
      Path job = root.resolve("job-" + id.jobId());
      Files.createDirectories(job);
      int number = file == null ? 0 : file.number + 1;
      String name = "c" + id.checkpointId() + "-a" + id.attempt() + "." + number + ".journal";
      file = new File(group, number, new GroupReceipts(job.resolve(name), 0));
      newest.put(group, file);
    }
    file.users++;
    return file;
  }

  private synchronized void release(File file) {
    if (--file.users > 0) {
      return;
    }
    newest.remove(file.group, file);
    try {
      file.receipt.delete();
    } catch (IOException e) {
      log.warn("cannot delete {}: {}", file.receipt.path(), OneLine.of(e));
    }
  }

  /** Returns whether a path in a job's directory is a file of small snapshots. */
  static boolean isOne(Path path) {
    return NAME.matcher(path.toAbsolutePath().toString()).matches();
  }

  /** Reads a file that an earlier process has left. Damaged snapshots are skipped. */
  void read(Path path, Consumer<Found> entries) throws IOException {
    byte[] bytes = Files.readAllBytes(path);
    ByteBuffer left = ByteBuffer.wrap(bytes);
    Map<SnapshotId, SnapshotHandle> handles = new HashMap<>();
    Map<SnapshotId, int[]> places = new HashMap<>();
    int end = 0;
    while (left.remaining() >= Integer.BYTES) {
      int length = left.getInt();
      if (length < 0 || length > left.remaining()) {
        break; // the write was torn, or the length is damaged
      }
      byte[] sealed = new byte[Integer.BYTES + length];
      System.arraycopy(bytes, end, sealed, 0, sealed.length);
      try {
        SmallRecord one = SmallRecord.read(sealed, path, end);
        if (one.kind() == SmallRecord.Kind.SNAPSHOT) {
          places.put(one.id(), new int[] {end, sealed.length});
        } else {
          handles.put(one.id(), SnapshotHandle.parseFrom(one.content().toByteArray()));
        }
      } catch (IOException e) {
        log.warn(
            "a local snapshot is dropped; a restore will use the blob store instead: {}",
            e.getMessage());
      }
      end += sealed.length;
      left.position(end);
    }
    if (end < bytes.length) {
      log.warn("a local snapshot is dropped: {} is cut off or damaged at byte {}", path, end);
    }
    File file = fileOf(path, end);
    places.keySet().removeIf(id -> file == null || !Group.of(id).equals(file.group));
    if (file == null || places.isEmpty()) {
      Files.deleteIfExists(path);
      return;
    }
    take(file, places.size());
    places.forEach(
        (id, at) ->
            entries.accept(
                new Found(
                    id, new Place(file, at[0], at[1]), Optional.ofNullable(handles.get(id)))));
  }

  /** A snapshot that an earlier process has left. */
  record Found(SnapshotId id, Place place, Optional<SnapshotHandle> handle) {}

  private synchronized void take(File file, int users) {
    file.users = users;
    newest.merge(file.group, file, (a, b) -> a.number > b.number ? a : b);
  }

  private static @Nullable File fileOf(Path path, long end) {
    Matcher name = NAME.matcher(path.toAbsolutePath().toString());
    try {
      return name.matches()
          ? new File(
              new Group(
                  Long.parseLong(name.group(1)),
                  Long.parseLong(name.group(3)),
                  Long.parseLong(name.group(2))),
              Integer.parseInt(name.group(4)),
              new GroupReceipts(path, end))
          : null;
    } catch (NumberFormatException e) {
      return null; // this class never gives a file such a name
    }
  }
}
