package io.cairn.api.files;

import io.cairn.storage.blob.ForeignFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists a directory once a second, for a source that looks for new or growing files. Only the
 * task's thread may use this class.
 *
 * <p>Only the first listing blocks the task. Later listings run in the background, because a remote
 * store takes seconds to list thousands of files, which would delay checkpoint barriers.
 *
 * <p>If the directory is missing, no listing is returned at all. An empty listing would make its
 * files seem deleted.
 */
final class DirectoryLister {
  private static final Logger log = LoggerFactory.getLogger(DirectoryLister.class);
  private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A listing that is older than this does not prove that there is nothing to read. */
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final String displayName;
  private final ListFunction listFunction;
  private final ListingEnvironment environment;
  private final Outage outage;
  private @Nullable CompletableFuture<Listing> request;
  private long requestedNanos;

  /** When the last listing was completed. The next field holds when that listing was requested. */
  private long listedNanos;

  private long provedNanos;

  /** Lists the directory. */
  interface ListFunction {
    List<ForeignFile> now() throws IOException;
  }

  /**
   * The result of listing the directory once.
   *
   * @param nanos when the listing was completed. If the task was blocked, that may be long before
   *     the task gets the listing.
   */
  record Listing(List<ForeignFile> files, long nanos) {}

  DirectoryLister(String displayName, ListFunction listFunction, ListingEnvironment environment) {
    this.environment = environment;
    this.displayName = displayName;
    this.listFunction = listFunction;
    this.outage = new Outage(displayName);
  }

  /** Lists the directory when the source opens. Returns nothing if the directory is missing. */
  Optional<Listing> first(long now) throws IOException {
    requestedNanos = now;
    listedNanos = now;
    provedNanos = now;
    try {
      List<ForeignFile> there = listFunction.now();
      if (there.isEmpty()) {
        log.warn("{} has no files yet; waiting for the first", displayName);
      }
      return Optional.of(new Listing(there, now));
    } catch (NoSuchFileException e) {
      outage.failed(e, now);
      return Optional.empty();
    }
  }

  /**
   * Returns the next listing if one has arrived, and requests another when it is due.
   *
   * @throws IOException if the store has been failing for ten minutes
   */
  Optional<Listing> next(long now) throws IOException {
    CompletableFuture<Listing> asked = request;
    if (asked == null) {
      if (now - requestedNanos >= EVERY_NANOS) {
        requestedNanos = now;
        request = ask();
      }
      return Optional.empty();
    }
    if (!asked.isDone()) {
      return Optional.empty();
    }
    request = null;
    Throwable why = asked.handle((there, thrown) -> thrown).getNow(null);
    if (why == null) {
      Listing listing = asked.join();
      listedNanos = listing.nanos();
      provedNanos = requestedNanos;
      outage.end();
      return Optional.of(listing);
    }
    if (!(why instanceof IOException)) {
      throw new IOException(displayName + " cannot be read: " + why.getMessage(), why);
    }
    outage.failed(why, now);
    return Optional.empty();
  }

  /**
   * Returns how long ago the last successful listing was requested. The result is negative if
   * listings are failing or the last one is too old. The source then cannot be sure that it knows
   * all files.
   */
  long proofAgeNanos(long now) {
    return outage.lasts() || now - listedNanos >= FRESH_NANOS ? -1 : now - provedNanos;
  }

  /**
   * Describes the problem if listings are failing or hanging. A network file system may hang for a
   * long time without an error.
   */
  Optional<String> trouble(long now) {
    CompletableFuture<Listing> asked = request;
    if (!outage.lasts()
        && asked != null
        && !asked.isDone()
        && now - requestedNanos >= FRESH_NANOS) {
      long seconds = TimeUnit.NANOSECONDS.toSeconds(now - requestedNanos);
      return Optional.of(displayName + " has not answered a listing for " + seconds + " s");
    }
    return outage.trouble(now);
  }

  private CompletableFuture<Listing> ask() {
    CompletableFuture<Listing> answer = new CompletableFuture<>();
    environment
        .executor()
        .execute(
            () -> {
              try {
                answer.complete(new Listing(listFunction.now(), environment.now()));
              } catch (Throwable e) { // Every failure must reach the task's thread.
                answer.completeExceptionally(e);
              }
            });
    return answer;
  }
}
