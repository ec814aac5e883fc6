package io.cairn.cli.offline;

import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Waits until a checkpoint or savepoint can be read. The cluster reports it as COMPLETED first, and
 * then the leader publishes it, by giving its metadata file the final name. On an object store that
 * takes several requests, and a change of leader may come in between.
 *
 * @param patience the longest wait. A cluster that has stopped never publishes the file
 * @param notes receives one line for the user if a wait lasts more than a few seconds
 */
public record Publication(Duration patience, Consumer<String> notes) {
  private static final long POLL_MILLIS = 100;
  private static final long NOTE_NANOS = TimeUnit.SECONDS.toNanos(3);

  /**
   * Returns whether the directory has published metadata. It waits only while the directory has
   * pending metadata instead.
   */
  public boolean await(StoreReader reader, String directory)
      throws IOException, InterruptedException {
    String metadata = StorePaths.metadata(directory);
    long begun = System.nanoTime();
    boolean noted = false;
    while (true) {
      StoreReader.Status status = reader.status(directory);
      long waited = System.nanoTime() - begun;
      if (status != StoreReader.Status.PENDING || waited >= patience.toNanos()) {
        return status == StoreReader.Status.COMPLETED;
      }
      if (!noted && waited >= NOTE_NANOS) {
        noted = true;
        notes.accept("waiting up to %d s for %s".formatted(patience.toSeconds(), metadata));
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }
}
