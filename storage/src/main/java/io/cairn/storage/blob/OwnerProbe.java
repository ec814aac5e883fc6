package io.cairn.storage.blob;

import java.io.IOException;

/**
 * Tests a blob store by reading the file that names its {@linkplain StoreOwner owner}. Every
 * process makes the same test each time, so that the results of the processes can be compared. Only
 * one thread may call {@link #ask}.
 */
public final class OwnerProbe {
  private final BlobStore store;
  private boolean wasThere;
  private volatile String owner = "";

  public OwnerProbe(BlobStore store) {
    this.store = store;
  }

  /** Returns the owner that the last test has read, or an empty string if it has read none. */
  public String owner() {
    return owner;
  }

  /** Returns what is wrong although the store has answered, or an empty string if nothing is. */
  public String ask() throws IOException {
    // If a different disk is mounted at the store's path, no call fails, but all files are gone.
    String found = "";
    try {
      found = StoreOwner.read(store);
    } finally {
      owner = found;
    }
    boolean there = !found.isEmpty();
    wasThere |= there;
    return !there && wasThere
        ? "its file " + StoreOwner.PATH + " is gone"
        : BlobStores.loginTrouble();
  }
}
