package io.cairn.chaos.gray;

import io.cairn.chaos.cluster.ChaosCluster;
import io.cairn.chaos.faults.Shell;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.localcluster.Await;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one member would not share with others on a real machine: its disk, the reader of its log,
 * and an identity in the network. That identity is a group id. This class is not thread-safe.
 */
final class Machine implements AutoCloseable {
  /** The image is sparse, and so large that the disk never counts as nearly full. */
  private static final int DISK_MEGABYTES = 4_096;

  /**
   * Freezes a file system until the standard input ends. So it thaws even if the harness is killed.
   * That matters because a process that waits for a frozen file system cannot be killed.
   */
  private static final String FREEZE =
      "cd \"$0\" && mountpoint -q . && fsfreeze -f ."
          + " && { trap '' PIPE; echo ready; cat; fsfreeze -u .; }";

  private final Path directory;
  private final int group;
  private final SmallDisk disk;
  private final Path pipe;
  private final Path slowSyncs;
  private Optional<ChildProcess> logReader = Optional.empty();

  Machine(Path directory, int group) throws IOException, InterruptedException {
    this.directory = directory;
    this.group = group;
    disk = SmallDisk.create(directory, DISK_MEGABYTES);
    pipe = directory.resolve("log-pipe");
    slowSyncs = directory.resolve("slow-syncs");
    Shell.run("mkfifo", pipe.toString());
  }

  SmallDisk disk() {
    return disk;
  }

  int group() {
    return group;
  }

  /** Returns a command that runs the given one on this machine, with the library for slow syncs. */
  List<String> wrap(List<String> command, Path library, Path log) throws IOException {
    if (logReader.isEmpty()) {
      // The reader leaves out the empty lines with which blockLog fills the pipe.
      logReader =
          Optional.of(
              Launch.of("sh", "-c", "exec grep -a --line-buffered . <>\"$0\"", pipe.toString())
                  .endingWithParent(Signal.KILL)
                  .inOwnSession()
                  .startUnread("log-reader", log));
    }
    List<String> all =
        new ArrayList<>(List.of("sh", "-c", "exec \"$@\" 2>\"$0\"", pipe.toString()));
    all.addAll(List.of("setpriv", "--regid", Integer.toString(group), "--clear-groups", "env"));
    all.addAll(
        List.of("LD_PRELOAD=" + library, "SLOW_DISK=" + disk.path(), "SLOW_SYNCS=" + slowSyncs));
    all.addAll(command);
    return all;
  }

  Injection hangDisk() throws IOException {
    ChildProcess freezer =
        Launch.of("sh", "-c", FREEZE, disk.path().toString())
            .inOwnSession()
            .start("fsfreeze", directory.resolve("fsfreeze.log"));
    freezer.awaitReady(ChaosCluster.BOUND);
    return new Injection(
        freezer::alive,
        () -> {
          freezer.closeInput();
          freezer.awaitSuccess(ChaosCluster.BOUND);
        });
  }

  Injection slowDisk() throws IOException {
    Files.createFile(slowSyncs);
    return new Injection(() -> Files.size(slowSyncs) > 0, () -> Files.delete(slowSyncs));
  }

  /** Stops the reader of the standard error, and fills the pipe as the member would in time. */
  Injection blockLog() throws IOException, InterruptedException {
    ChildProcess reader = logReader.orElseThrow();
    reader.signal(Signal.STOP);
    Await.until(ChaosCluster.BOUND, this::fillPipe, () -> pipe + " is full");
    return new Injection(this::fillPipe, () -> reader.signal(Signal.CONT));
  }

  /** Writes to the pipe until it would block, and returns whether it was already full. */
  private boolean fillPipe() throws IOException, InterruptedException {
    String fill = "yes '' | LC_ALL=C dd of=\"$0\" bs=1 count=1M oflag=nonblock || true";
    return Shell.run("sh", "-c", fill, pipe.toString()).contains("\n0+0 records out");
  }

  @Override
  public void close() throws IOException {
    logReader.ifPresent(ChildProcess::kill);
    disk.close();
  }
}
