package io.cairn.coordinator.store;

import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the <i>journals</i> of a job. A leader of 0.7.0 appended the metadata of frequent
 * checkpoints to such an open file. A later journal begins with the sum of the earlier ones. The
 * methods block on the store.
 */
final class Journals {
  /**
   * A leader replaces its journal at most every few seconds, so a second listing nearly always
   * succeeds.
   */
  private static final int MAX_LISTINGS = 8;

  private Journals() {}

  /**
   * Returns the sum of the journals in a job's directory.
   *
   * @throws IOException if one cannot be read, unless a later one has replaced it
   */
  static JournalRecord read(BlobStore store, String job) throws IOException {
    for (int listings = 0; listings < MAX_LISTINGS; listings++) {
      JournalRecord sum = readListed(store, job);
      if (sum != null) {
        return sum;
      }
    }
    throw new IOException("the journals of " + job + " are replaced faster than they are read");
  }

  /** Returns null if a journal has been deleted since the listing. */
  private static @Nullable JournalRecord readListed(BlobStore store, String job)
      throws IOException {
    JournalRecord sum = JournalRecord.EMPTY;
    IOException unreadable = null;
    boolean followed = false;
    for (BlobInfo file : store.list(StorePaths.journals(job))) {
      try {
        JournalRecord one = readOne(store, file.path());
        if (one == null) {
          return null;
        }
        sum = sum.plus(one);
        followed |= one.last() > 0;
      } catch (IOException e) {
        followed = false;
        unreadable =
            new IOException(
                ("%s cannot be read: %s; if it is lost for good, delete it, and output may be"
                        + " repeated")
                    .formatted(file.path(), e.getMessage()),
                e);
      }
    }
    if (unreadable != null && !(followed && hasNewestMetadata(store, job, sum))) {
      throw unreadable;
    }
    return sum;
  }

  /** A later journal knows all ids of an earlier one, but may rely on it for their metadata. */
  private static boolean hasNewestMetadata(BlobStore store, String job, JournalRecord sum)
      throws IOException {
    long newest = 0;
    for (Map.Entry<Long, JournalRecord.Entry> one : sum.alive().entrySet()) {
      newest = one.getValue().completed() ? one.getKey() : newest;
    }
    JournalRecord.Entry entry = sum.alive().get(newest);
    return entry == null || entry.hasMetadata() || store.exists(job + "/checkpoints/" + newest);
  }

  /** Returns the sum of one journal, or null if it has been deleted. */
  private static @Nullable JournalRecord readOne(BlobStore store, String path) throws IOException {
    try {
      byte[] file = WholeFiles.read(store, path);
      return file == null ? null : JournalRecord.decode(file);
    } catch (IOException e) {
      if (store.exists(path)) {
        throw e;
      }
      return null;
    }
  }
}
