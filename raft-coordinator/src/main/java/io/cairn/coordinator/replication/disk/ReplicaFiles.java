package io.cairn.coordinator.replication.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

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
    if (!Files.exists(vote())) {
      if (Files.exists(log()) || Files.exists(watermark()) || Files.exists(snapshots())) {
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
    if (!Files.exists(watermark())) {
      if (hasVoted || Files.exists(log()) || Files.exists(snapshots())) {
        throw new DamageException("the file " + watermark() + " (end of the log) is missing");
      }
      LogWatermark.create(watermark());
    }
    if (hasVoted && !Files.isDirectory(log())) {
      throw new DamageException("the Raft log " + log() + " is missing");
    }
  }
}
