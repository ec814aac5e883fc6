package io.cairn.api.files;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The clock of a file source, and the executor on which it lists directories. Tests replace both.
 *
 * @param nanos a clock like {@link System#nanoTime}
 */
record ListingEnvironment(LongSupplier nanos, Executor executor) {

  /**
   * Uses the system's clock, and starts a new thread for each listing. That is cheap enough at one
   * listing a second.
   */
  static final ListingEnvironment BACKGROUND =
      new ListingEnvironment(
          System::nanoTime,
          listing -> {
            Thread thread = new Thread(listing, "list-directory");
            thread.setDaemon(true);
            thread.start();
          });

  long now() {
    return nanos.getAsLong();
  }
}
