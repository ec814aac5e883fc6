package io.cairn.cli.state;

import io.cairn.agent.Directories;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.storage.snapshot.BlockCopies;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The temporary directory and the progress bar of one command. The directory holds the users' data,
 * so only the owner can read it, and it is deleted even if the user interrupts the command.
 */
final class Workspace implements AutoCloseable {
  private final Path directory;
  private final BlockCopies copies;
  private final PrintWriter err;
  private final Progress progress;
  private final List<Path> unfinished = new CopyOnWriteArrayList<>();
  private final Thread cleaner = new Thread(this::deleteFiles, "state-cleaner");
  private int names;

  Workspace(CommandSpec spec) {
    err = spec.commandLine().getErr();
    progress = new Progress(err);
    try {
      directory = Files.createTempDirectory("cairn-state-");
      // The other half of the space is left for sorting, and for the files that are written.
      copies = new BlockCopies(directory, Files.getFileStore(directory).getUsableSpace() / 2);
    } catch (IOException e) {
      throw new CliException(
          ExitCode.FAILED, "cannot make a temporary directory; set TMPDIR to another place: " + e);
    }
    unfinished.add(directory);
    Runtime.getRuntime().addShutdownHook(cleaner);
  }

  Path directory() {
    return directory;
  }

  /** Returns a path in the directory that has not been used yet. */
  Path newPath() {
    return directory.resolve("work-" + ++names);
  }

  /** Makes sure that no file is left at this path when the command ends. */
  void deleteAtEnd(Path file) {
    unfinished.add(file);
  }

  BlockCopies copies() {
    return copies;
  }

  Progress progress() {
    return progress;
  }

  /** Tells the user something beside the command's result. */
  void warn(String line) {
    progress.clear();
    err.println("cairn: " + line);
  }

  @Override
  public void close() {
    progress.clear();
    try {
      copies.close();
      deleteFiles();
      Runtime.getRuntime().removeShutdownHook(cleaner);
    } catch (IOException | IllegalStateException e) {
      // The hook is still registered, or is running already.
    }
  }

  private void deleteFiles() {
    for (Path path : unfinished) {
      try {
        Directories.delete(path);
      } catch (IOException e) {
        err.println("cairn: " + path + " could not be deleted, and may hold the job's data");
      }
    }
  }
}
