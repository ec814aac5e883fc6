package io.cairn.api.files;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * By whose clock a source looks into a directory, and who does it.
 *
 * @param nanos as {@link System#nanoTime}
 */
record ListingEnvironment(LongSupplier nanos, Executor executor) {

  /** Each look has a thread of its own, once a second. */
  static final ListingEnvironment BACKGROUND =
      new ListingEnvironment(
          System::nanoTime,
          look -> {
            Thread thread = new Thread(look, "look-into-directory");
            thread.setDaemon(true);
            thread.start();
          });

  long now() {
    return nanos.getAsLong();
  }
}
