package io.cairn.cli.offline;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The arguments that {@code checkpoint inspect} and {@code checkpoint verify} share. They select a
 * checkpoint and say how to reach its blob store.
 */
final class OfflineOptions {
  @Parameters(
      paramLabel = "CHECKPOINT",
      description = {
        "Its directory (hdfs://HOST:PORT/ROOT/jobs/JOB/checkpoints/ID, or a",
        "local path), or that of a savepoint; with --root also JOB/ID by numbers,",
        "or JOB/NAME of a savepoint."
      })
  private String checkpoint = "";

  @Option(
      names = "--root",
      paramLabel = "URI",
      defaultValue = "${env:CAIRN_BLOB_STORE}",
      description = "Root of the blob store, for JOB/ID (or set CAIRN_BLOB_STORE).")
  private @Nullable String root;

  @Option(
      names = "--hadoop",
      paramLabel = "KEY=VALUE",
      description = "A Hadoop property; may be repeated.")
  private Map<String, String> hadoop = new LinkedHashMap<>();

  /** The work that a command does on a checkpoint while the blob store is open. */
  @FunctionalInterface
  interface Work {
    int with(BlobStore store, StoredCheckpoint checkpoint) throws IOException;
  }

  /**
   * Opens the blob store, finds the checkpoint, reads its metadata and runs the work.
   *
   * @throws CliException if a file is damaged or cannot be read
   */
  int run(Work work) {
    CheckpointPlace typed = CheckpointPlace.parse(checkpoint, root);
    try (BlobStore store = BlobStores.open(typed.root(), hadoop)) {
      CheckpointPlace place = StoredPlaces.find(store, typed);
      try {
        return work.with(store, StoredCheckpoint.read(store, place.jobRoot(), place.directory()));
      } catch (IOException e) {
        // A running cluster has deleted the checkpoint in the meantime.
        if (!store.exists(place.directory())) {
          throw StoredPlaces.gone(store, place);
        }
        throw e;
      }
    } catch (IOException e) {
      String line = e.getMessage() == null ? e.toString() : e.getMessage();
      throw new CliException(
          ExitCode.FAILED,
          line.lines().findFirst().orElse(e.toString()) + ", in " + typed.root(),
          e);
    }
  }
}
