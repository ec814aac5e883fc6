package io.cairn.localcluster;

import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Checks that an existing blob store, which the user has named, is writable. The check runs before
 * the cluster starts. Without it, the cluster would keep waiting for the store, and the user would
 * get no error.
 */
final class StoreCheck {
  private static final int SECONDS = 60;

  private StoreCheck() {}

  /**
   * Creates an empty file in the store, and deletes it.
   *
   * @throws IOException if that fails, or takes longer than a minute
   */
  static void run(String root, Map<String, String> settings)
      throws IOException, InterruptedException {
    CompletableFuture<Void> trial = CompletableFuture.runAsync(() -> write(root, settings));
    try {
      trial.get(SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new IOException(root + " has not accepted a file within " + SECONDS + " s", e);
    } catch (ExecutionException e) {
      Throwable why = e;
      for (Throwable next = e.getCause(); next != null; ) {
        why = next;
        next = next instanceof UncheckedIOException ? next.getCause() : null;
      }
      throw new IOException(root + " cannot be written: " + why.getMessage(), why);
    }
  }

  private static void write(String root, Map<String, String> settings) {
    String file = "trial-" + UUID.randomUUID();
    try (BlobStore store = BlobStores.openPrivate(URI.create(root), settings)) {
      store.create(file).close();
      store.delete(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
