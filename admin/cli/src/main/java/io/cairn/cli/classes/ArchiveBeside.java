package io.cairn.cli.classes;

import io.cairn.process.Daemons;
import io.cairn.process.JavaOptions;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the archive of classes beside a coordinator or agent that starts without one: for the next
 * start. The process does not wait for it, and when several start together, one makes it.
 */
public final class ArchiveBeside {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveBeside.class);

  private ArchiveBeside() {}

  /** Begins, if {@code bin/cairn} has named a place and nothing is there. */
  public static void begin() {
    String place = System.getProperty(JavaOptions.CLASS_ARCHIVE, "");
    if (!place.isEmpty()) {
      Daemons.of("class-archive", () -> make(Path.of(place))).start();
    }
  }

  private static void make(Path archive) {
    try {
      new ClassArchive(archive).makeIfMissing();
    } catch (IOException e) { // an installation that belongs to somebody else, for example
      LOG.debug("no archive of classes was made: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
