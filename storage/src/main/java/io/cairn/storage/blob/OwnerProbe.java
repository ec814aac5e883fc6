package io.cairn.storage.blob;

import java.io.IOException;

/**
 * Tests a blob store by reading the file that names its {@linkplain StoreOwner owner}. Every
 * process makes the same test each time, so that the results of the processes can be compared. Only
 * one thread may use an instance.
 */
public final class OwnerProbe {
  private final BlobStore store;
  private boolean wasThere;

  public OwnerProbe(BlobStore store) {
    this.store = store;
  }

  /** Returns what is wrong although the store has answered, or an empty string if nothing is. */
  public String ask() throws IOException {
    // If a different disk is mounted at the store's path, no call fails, but all files are gone.
    boolean there = !StoreOwner.read(store).isEmpty();
    wasThere |= there;
    return !there && wasThere
        ? "its file " + StoreOwner.PATH + " is gone"
        : BlobStores.loginTrouble();
  }
}
