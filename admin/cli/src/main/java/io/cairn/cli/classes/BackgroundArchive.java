package io.cairn.cli.classes;

import io.cairn.process.JavaOptions;
import io.cairn.process.threads.Daemons;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the JVM's class data sharing archive ({@link ClassArchive}) in the background, if a
 * coordinator or an agent finds that it is missing. The process does not wait for the archive,
 * because the archive speeds up only later starts. If several processes start together, only one of
 * them creates the archive.
 */
public final class BackgroundArchive {
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundArchive.class);

  private BackgroundArchive() {}

  /**
   * Starts creating the archive. Does nothing if {@code bin/cairn} has not passed a path for the
   * archive, or if the archive already exists.
   */
  public static void begin() {
    String place = System.getProperty(JavaOptions.CLASS_ARCHIVE, "");
    if (!place.isEmpty()) {
      Daemons.of("class-archive", () -> make(Path.of(place))).start();
    }
  }

  private static void make(Path archive) {
    try {
      new ClassArchive(archive).makeIfMissing();
    } catch (IOException e) { // For example, the installation may belong to another user.
      LOG.debug("no archive of classes was made: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
