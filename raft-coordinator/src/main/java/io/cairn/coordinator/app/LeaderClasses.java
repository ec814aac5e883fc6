package io.cairn.coordinator.app;

import io.cairn.protocol.v1.Deploy;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the classes that only a leader uses. A coordinator that leads for the first time would
 * otherwise load hundreds of them while commands and agents wait for it.
 */
final class LeaderClasses {
  private static final Logger log = LoggerFactory.getLogger(LeaderClasses.class);

  private static final Pattern WANTED =
      Pattern.compile(
          "io/cairn/(protocol|coordinator/(leader|session|replication|cluster|inspection|progress"
              + "|checkpoint|sickness))/[\\w/$]+\\.class");

  private LeaderClasses() {}

  /** Begins to load the classes on a thread of its own. */
  static void loadInBackground() {
    Thread thread = new Thread(LeaderClasses::load, "load-leader-classes");
    thread.setDaemon(true);
    thread.start();
  }

  private static void load() {
    try {
      for (Class<?> member : List.of(LeaderClasses.class, Deploy.class)) {
        CodeSource source = member.getProtectionDomain().getCodeSource();
        if (source != null && Files.isRegularFile(Path.of(source.getLocation().toURI()))) {
          loadFrom(Path.of(source.getLocation().toURI()));
        }
      }
    } catch (IOException | URISyntaxException | ClassNotFoundException e) {
      log.debug("the leader's classes will be loaded when they are needed", e);
    }
  }

  private static void loadFrom(Path jar) throws IOException, ClassNotFoundException {
    try (ZipFile file = new ZipFile(jar.toFile())) {
      for (String entry :
          file.stream().map(ZipEntry::getName).filter(WANTED.asMatchPredicate()).toList()) {
        String name = entry.substring(0, entry.lastIndexOf('.')).replace('/', '.');
        // Asking for a constructor links the class. It is not initialized, because a second
        // initializing thread can deadlock on classes that refer to each other.
        var unused =
            Class.forName(name, false, LeaderClasses.class.getClassLoader())
                .getDeclaredConstructors();
      }
    }
  }
}
