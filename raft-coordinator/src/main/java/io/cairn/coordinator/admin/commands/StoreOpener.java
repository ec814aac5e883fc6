package io.cairn.coordinator.admin.commands;

import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.net.URI;

/**
 * Opens the blob stores of other clusters, with the same client settings as this cluster's store.
 * Any thread may call it.
 */
@FunctionalInterface
public interface StoreOpener {
  /**
   * Opens a store, which the caller must close.
   *
   * @throws IOException if it cannot be opened
   * @throws IllegalArgumentException if the URI is not valid
   */
  BlobStore open(URI root) throws IOException;
}
