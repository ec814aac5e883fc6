package io.cairn.cli.offline;

import io.cairn.cli.CliException;
import io.cairn.cli.output.OutputOptions;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The arguments of a command whose only operand is a checkpoint in a blob store. */
public final class OfflineOptions {
  @Mixin private CheckpointAddress address = new CheckpointAddress();

  @Parameters(
      index = "0",
      paramLabel = "JOB",
      description =
          "The job's name or id. JOB/ID may be given as one word. The path or URI of a"
              + " checkpoint's or savepoint's directory needs no cluster.")
  private String jobOrDirectory = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "ID",
      description = "The checkpoint's id, or a savepoint's name (default: the newest).")
  private @Nullable String id;

  /** The work that a command does on a checkpoint while the blob store is open. */
  @FunctionalInterface
  public interface Work {
    int with(BlobStore store, StoredCheckpoint checkpoint) throws IOException;
  }

  /**
   * Opens the blob store, finds the checkpoint, reads its metadata and runs the work.
   *
   * @throws CliException if a file is damaged or cannot be read
   */
  public int run(Work work) throws InterruptedException {
    return address.open(jobOrDirectory, id, found -> work.with(found.store(), found.checkpoint()));
  }

  /** Returns the option that selects the output format. */
  public OutputOptions output() {
    return address.output();
  }
}
