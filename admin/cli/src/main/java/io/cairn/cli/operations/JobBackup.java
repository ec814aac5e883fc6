package io.cairn.cli.operations;

import io.cairn.cli.offline.Publication;
import io.cairn.cli.offline.StoredCheckpoint;
import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.SnapshotVerifier;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Copies savepoints and checkpoints, and the jars and libraries of their jobs, to a backup store.
 * Each file has the same path in the backup store as in the cluster's store. Therefore {@code cairn
 * job restore} can read the backup just as it reads the store of a lost cluster. Only one thread
 * may use an instance.
 */
final class JobBackup {
  /**
   * The names of backup savepoints begin with this prefix. This class never deletes a savepoint
   * whose name lacks the prefix.
   */
  static final String PREFIX = "backup-";

  private static final int PIECE = 1 << 20;
  private static final String METADATA = "_metadata";

  private final BlobStore from;
  private final BlobStore to;
  private final int keep;
  private final Publication publication;

  JobBackup(BlobStore from, BlobStore to, int keep, Publication publication) {
    this.publication = publication;
    this.from = from;
    this.to = to;
    this.keep = keep;
  }

  /**
   * Copies a savepoint, verifies the copy, and deletes the oldest backups of the job.
   *
   * @param directory the savepoint's directory, such as {@code jobs/7/savepoints/NAME-ID}
   * @throws IOException if the copy is incomplete or damaged; the older backups are then kept
   */
  void copy(String directory) throws IOException, InterruptedException {
    copy(directory, directory);
    prune(directory.substring(0, directory.lastIndexOf('/')));
  }

  /**
   * Copies the last checkpoint or savepoint of a job that has ended, and verifies the copy. A copy
   * from an earlier run is kept if it is still whole.
   *
   * @param jobRoot the directory to which the paths of the segments are relative
   */
  void copyLast(String jobRoot, String directory) throws IOException, InterruptedException {
    try {
      verify(StoredCheckpoint.read(to, jobRoot, directory));
    } catch (CorruptSnapshotException | NoSuchFileException missingOrDamaged) {
      to.deleteTree(directory);
      copy(jobRoot, directory);
    }
  }

  private void copy(String jobRoot, String directory) throws IOException, InterruptedException {
    boolean unused =
        publication.await(new StoreReader(from), directory); // The next line says what is missing.
    StoredCheckpoint savepoint = StoredCheckpoint.read(from, jobRoot, directory);
    String jar = "jars/" + savepoint.metadata().spec().jarSha256() + ".jar";
    if (from.exists(jar)) {
      copyOnce(jar);
    }
    for (Library library : savepoint.metadata().spec().libraries()) {
      copyOnce(library.path());
    }
    try {
      if (jobRoot.equals(directory)) {
        copyTree(directory);
      } else {
        copySegments(savepoint);
      }
      copyFile(directory + "/" + METADATA, directory + "/" + METADATA);
      verify(StoredCheckpoint.read(to, jobRoot, directory));
    } catch (IOException e) {
      to.deleteTree(directory); // A restore would otherwise pick this broken copy.
      throw e;
    }
  }

  /** Unlike a savepoint, a checkpoint has its segments outside its directory. */
  private void copySegments(StoredCheckpoint checkpoint) throws IOException {
    Set<String> segments = new TreeSet<>();
    checkpoint.tasks().forEach(task -> segments.addAll(task.snapshot().segments()));
    for (String segment : segments) {
      String path = checkpoint.jobRoot() + "/" + segment;
      to.delete(path);
      copyFile(path, path);
    }
  }

  /** Copies a jar, unless an earlier backup has copied it. */
  private void copyOnce(String jar) throws IOException {
    if (!to.exists(jar)) {
      String half = jar + ".half";
      to.delete(half);
      copyFile(jar, half);
      to.publish(half, jar);
    }
  }

  /**
   * Copies a directory except for its metadata file. The caller copies that file last, so that only
   * a complete copy has metadata. The pending metadata is left out too. An object store renames it
   * by copying and deleting, so it may still be listed.
   */
  private void copyTree(String directory) throws IOException {
    for (BlobInfo info : from.list(directory)) {
      if (info.directory()) {
        copyTree(info.path());
      } else if (!info.name().startsWith(METADATA)) {
        copyFile(info.path(), info.path());
      }
    }
  }

  private void copyFile(String source, String copy) throws IOException {
    byte[] piece = new byte[PIECE];
    try (BlobInput in = from.open(source);
        BlobOutput out = to.create(copy)) {
      for (long at = 0; at < in.length(); at += PIECE) {
        int length = (int) Math.min(PIECE, in.length() - at);
        in.readFully(at, piece, 0, length);
        out.write(piece, 0, length);
      }
    }
  }

  private void verify(StoredCheckpoint copy) throws IOException {
    SnapshotVerifier verifier = new SnapshotVerifier(to, SnapshotVerifier.Depth.BLOCKS);
    for (StoredCheckpoint.Task task : copy.tasks()) {
      verifier.verify(copy.jobRoot(), task.name(), task.snapshot());
      copy.checkComplete(to, task);
    }
    for (IOException damage : verifier.verifyRest()) {
      throw damage;
    }
  }

  private void prune(String savepoints) throws IOException {
    List<BlobInfo> backups = new ArrayList<>(to.list(savepoints));
    backups.removeIf(each -> !each.name().startsWith(PREFIX));
    for (BlobInfo old : backups.subList(0, Math.max(0, backups.size() - keep))) {
      to.deleteTree(old.path());
    }
  }
}
