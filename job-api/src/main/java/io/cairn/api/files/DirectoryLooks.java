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
 * Lists a directory once a second, and waits for no answer but the first: a store far away takes
 * seconds for thousands of files, and a barrier would wait. A directory that is missing gives no
 * listing at all, so its files are not taken for deleted. Of the task's thread.
 */
final class DirectoryLooks {
  private static final Logger log = LoggerFactory.getLogger(DirectoryLooks.class);
  private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** An older listing does not prove that there is nothing to read. */
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final String called;
  private final Listing listing;
  private final ListingEnvironment environment;
  private final Outage outage;
  private @Nullable CompletableFuture<Look> question;
  private long askedNanos;

  /** When the last listing was made, and when it was asked for. */
  private long listedNanos;

  private long provedNanos;

  /** Lists the directory. */
  interface Listing {
    List<ForeignFile> now() throws IOException;
  }

  /**
   * One listing.
   *
   * @param nanos when it was made, which is long ago if the task was held up since
   */
  record Look(List<ForeignFile> files, long nanos) {}

  DirectoryLooks(String called, Listing listing, ListingEnvironment environment) {
    this.environment = environment;
    this.called = called;
    this.listing = listing;
    this.outage = new Outage(called);
  }

  /** What is there as the source opens; empty if the directory is missing. */
  Optional<Look> first(long now) throws IOException {
    askedNanos = now;
    listedNanos = now;
    provedNanos = now;
    try {
      List<ForeignFile> there = listing.now();
      if (there.isEmpty()) {
        log.warn("{} has no files yet; waiting for the first", called);
      }
      return Optional.of(new Look(there, now));
    } catch (NoSuchFileException e) {
      outage.failed(e, now);
      return Optional.empty();
    }
  }

  /**
   * What is there, if there is a new answer.
   *
   * @throws IOException if the store has failed for ten minutes
   */
  Optional<Look> next(long now) throws IOException {
    CompletableFuture<Look> asked = question;
    if (asked == null) {
      if (now - askedNanos >= EVERY_NANOS) {
        askedNanos = now;
        question = ask();
      }
      return Optional.empty();
    }
    if (!asked.isDone()) {
      return Optional.empty();
    }
    question = null;
    Throwable why = asked.handle((there, thrown) -> thrown).getNow(null);
    if (why == null) {
      Look look = asked.join();
      listedNanos = look.nanos();
      provedNanos = askedNanos;
      outage.end();
      return Optional.of(look);
    }
    if (!(why instanceof IOException)) {
      throw new IOException(called + " cannot be read: " + why.getMessage(), why);
    }
    outage.failed(why, now);
    return Optional.empty();
  }

  /**
   * How long ago the last listing was asked for. It is negative if no listing is recent enough to
   * prove that nothing else is there.
   */
  long proofAgeNanos(long now) {
    return outage.lasts() || now - listedNanos >= FRESH_NANOS ? -1 : now - provedNanos;
  }

  /** Why there is no listing: the store has failed, or hangs as a network file system may. */
  Optional<String> trouble(long now) {
    CompletableFuture<Look> asked = question;
    if (!outage.lasts() && asked != null && !asked.isDone() && now - askedNanos >= FRESH_NANOS) {
      long seconds = TimeUnit.NANOSECONDS.toSeconds(now - askedNanos);
      return Optional.of(called + " has not answered a listing for " + seconds + " s");
    }
    return outage.trouble(now);
  }

  private CompletableFuture<Look> ask() {
    CompletableFuture<Look> answer = new CompletableFuture<>();
    environment
        .executor()
        .execute(
            () -> {
              try {
                answer.complete(new Look(listing.now(), environment.now()));
              } catch (Throwable e) { // whatever it is, the task's thread hears of it
                answer.completeExceptionally(e);
              }
            });
    return answer;
  }
}
