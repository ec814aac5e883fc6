package io.cairn.coordinator.replication.disk;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessMode;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Names the files in a replica's directory, and creates them for a new replica. They are created in
 * a fixed order:
 *
 * <ol>
 *   <li>the {@linkplain RebuildMark rebuild marker}, if the replica must not vote yet;
 *   <li>the {@linkplain VoteFile vote file};
 *   <li>the {@linkplain LogWatermark file that records the end of the log};
 *   <li>the log itself.
 * </ol>
 *
 * <p>So if the second or third file is missing although a later one exists, the missing file must
 * have been deleted.
 *
 * @param directory the directory, which belongs to this replica alone
 */
public record ReplicaFiles(Path directory) {
  /** Returns the directory of the RocksDB database that holds the Raft log. */
  public Path log() {
    return directory.resolve("log");
  }

  /** Returns the file that records the end of the log. */
  public Path watermark() {
    return directory.resolve("log-watermark");
  }

  /** Returns the file with the term and the vote. */
  public Path vote() {
    return directory.resolve("vote");
  }

  /** Returns the marker file that exists while the replica must not vote. */
  public Path rebuildMark() {
    return directory.resolve("rebuilding");
  }

  /** Returns the directory of the snapshots. */
  public Path snapshots() {
    return directory.resolve("snapshot");
  }

  /**
   * Creates the first files of a new replica, or checks that an existing replica still has all its
   * files. The holder of the directory's lock must call this method before opening anything else.
   *
   * @param founds whether the replica bootstraps a new cluster. If not, a new replica may be
   *     replacing one that lost its disk, so it gets the marker that forbids voting.
   * @throws DamageException if a required file is missing or the vote is corrupt
   * @throws IOException if the disk cannot be read or written
   */
  public void prepare(boolean founds) throws DamageException, IOException {
    if (!exists(vote())) {
      if (exists(log()) || exists(watermark()) || exists(snapshots())) {
        throw new DamageException(
            "the file " + vote() + " (term and vote) is missing, but there is a log");
      }
      Files.createDirectories(directory);
      if (!founds) {
        AtomicFiles.replace(rebuildMark(), new byte[0]);
      }
      VoteFile.write(vote(), VoteFile.NONE);
    }
    boolean hasVoted = VoteFile.read(vote()).term() > 0;
    if (!exists(watermark())) {
      if (hasVoted || exists(log()) || exists(snapshots())) {
        throw new DamageException("the file " + watermark() + " (end of the log) is missing");
      }
      LogWatermark.create(watermark());
    }
    if (hasVoted && !exists(log())) {
      throw new DamageException("the Raft log " + log() + " is missing");
    }
    // The replica would open without these rights, and then halt as if its disk had failed.
    for (Path written : List.of(directory, snapshots())) {
      if (exists(written)) {
        written.getFileSystem().provider().checkAccess(written, AccessMode.READ, AccessMode.WRITE);
      }
    }
  }

  /** Reads all files of the replica to their ends, and throws if that fails for one of them. */
  public void requireReadable() throws IOException {
    for (Path path : List.of(vote(), watermark(), log(), snapshots())) {
      read(path);
    }
  }

  private static void read(Path path) throws IOException {
    if (!exists(path)) {
      return;
    }
    if (Files.isDirectory(path)) {
      try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
        for (Path child : children) {
          read(child);
        }
      } catch (DirectoryIteratorException e) {
        throw new IOException(path + " cannot be listed: " + e.getCause(), e);
      }
    } else if (Files.isRegularFile(path)) {
      try (InputStream in = Files.newInputStream(path)) {
        in.transferTo(OutputStream.nullOutputStream());
      }
    }
  }

  /**
   * Returns whether a file exists. Unlike {@link Files#exists}, it does not take a file that cannot
   * be looked at for a missing one.
   *
   * @throws IOException if the answer is unknown, as for a link to a disk that is not mounted
   */
  static boolean exists(Path path) throws IOException {
    try {
      path.getFileSystem().provider().checkAccess(path);
      return true;
    } catch (NoSuchFileException e) {
      if (Files.isSymbolicLink(path)) {
        throw new IOException(path + " is a link whose target is not there", e);
      }
      return false;
    }
  }
}
