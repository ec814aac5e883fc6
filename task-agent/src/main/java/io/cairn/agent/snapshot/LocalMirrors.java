package io.cairn.agent.snapshot;

import io.cairn.agent.Directories;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.LocalFiles;
import io.cairn.storage.snapshot.SnapshotMirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The copies that this agent keeps of snapshots whose tasks run on other agents. Each copy is a
 * {@link SnapshotMirror} in a directory of its own:
 *
 * <pre>
 * copies/job-7.count.3-of-4/    the files of instance 3 of the operator count, which has 4 tasks
 * </pre>
 *
 * <p>This class is thread-safe.
 */
public final class LocalMirrors implements CopyDisk {
  private static final Pattern DIRECTORY =
      Pattern.compile("job-(\\d{1,18})\\.([a-z0-9][a-z0-9_-]{0,63})\\.(\\d{1,9})-of-(\\d{1,9})");

  private final Path root;
  private final BlobStore store;
  private final LocalSnapshots local;
  private final BooleanSupplier hasRoom;
  private final Map<CopyId, SnapshotMirror> mirrors = new ConcurrentHashMap<>();

  /** The number of restores in progress, by job. */
  private final Map<Long, Integer> restores = new ConcurrentHashMap<>();

  private LocalMirrors(Path root, BlobStore store, LocalSnapshots local, BooleanSupplier hasRoom) {
    this.root = root;
    this.store = store;
    this.local = local;
    this.hasRoom = hasRoom;
  }

  /**
   * Opens the directory, and takes over the copies that an earlier process has left in it.
   *
   * @param local the snapshots of this agent's own tasks, whose files need no download
   * @param hasRoom tells whether the disk can spare space for copies. The running tasks need the
   *     space more urgently
   */
  public static LocalMirrors open(
      Path root, BlobStore store, LocalSnapshots local, BooleanSupplier hasRoom)
      throws IOException {
    LocalMirrors all = new LocalMirrors(root, store, local, hasRoom);
    Files.createDirectories(root);
    try (Stream<Path> children = Files.list(root)) {
      for (Path child : children.toList()) {
        Matcher name = DIRECTORY.matcher(String.valueOf(child.getFileName()));
        if (name.matches()) {
          CopyId copy =
              new CopyId(
                  Long.parseLong(name.group(1)),
                  name.group(2),
                  Integer.parseInt(name.group(3)),
                  Integer.parseInt(name.group(4)));
          all.mirrors.put(copy, new SnapshotMirror(store, child));
        }
      }
    }
    return all;
  }

  @Override
  public Collection<CopyId> copies() {
    return List.copyOf(mirrors.keySet());
  }

  @Override
  public boolean isRestoring(long jobId) {
    return restores.containsKey(jobId);
  }

  void restoreBegins(long jobId) {
    restores.merge(jobId, 1, Integer::sum);
  }

  void restoreEnds(long jobId) {
    restores.computeIfPresent(jobId, (job, count) -> count == 1 ? null : count - 1);
  }

  @Override
  public SnapshotMirror.Progress advance(CopyId copy, String jobRoot, SnapshotHandle handle)
      throws IOException {
    if (!hasRoom.getAsBoolean()) {
      throw new IOException("the disk has too little free space for a copy; enlarge it");
    }
    SnapshotMirror mirror =
        mirrors.computeIfAbsent(copy, id -> new SnapshotMirror(store, directoryOf(id)));
    LocalFiles nearby =
        LocalFiles.firstOf(
            List.of(local.filesOfJob(copy.jobId()), filesOf(copy.jobId(), copy.operator())));
    return mirror.advance(jobRoot, copy.taskName(), SnapshotHandles.fromWire(handle), nearby);
  }

  @Override
  public void delete(CopyId copy) throws IOException {
    mirrors.remove(copy);
    Directories.delete(directoryOf(copy));
  }

  /**
   * Returns the files of all copies of an operator's tasks. After a rescale, a task shares files
   * with the old tasks that it was built from.
   */
  LocalFiles filesOf(long jobId, String operator) {
    List<LocalFiles> found = new ArrayList<>();
    mirrors.forEach(
        (copy, mirror) -> {
          if (copy.jobId() == jobId && copy.operator().equals(operator)) {
            found.add(mirror);
          }
        });
    return LocalFiles.firstOf(found);
  }

  /**
   * Marks the files that a task's restore may have used as unverified, so that their checksums are
   * checked before the next use. These are the files of the task's own copy, and of the operator's
   * copies with another parallelism.
   */
  void distrust(CopyId task) {
    mirrors.forEach(
        (copy, mirror) -> {
          if (copy.jobId() == task.jobId()
              && copy.operator().equals(task.operator())
              && (copy.equals(task) || copy.parallelism() != task.parallelism())) {
            mirror.distrust();
          }
        });
  }

  private Path directoryOf(CopyId copy) {
    String task = copy.operator() + "." + copy.instance() + "-of-" + copy.parallelism();
    return root.resolve("job-" + copy.jobId() + "." + task);
  }
}
