package io.cairn.chaos;

import io.cairn.cli.CairnMain;
import io.cairn.process.JavaOptions;
import io.cairn.process.launch.Jvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Lets the processes that tests start begin with the archive of classes that {@code bin/cairn}
 * uses, which saves a third of the processor time of each start. It is made beside the first tests,
 * where the build names a place for it: making it costs as much as twenty starts.
 */
public final class SharedClasses implements LauncherSessionListener {
  private static final String CLASS_PATH = "java.class.path";
  private static final AtomicBoolean DONE = new AtomicBoolean();

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    String place = System.getProperty(JavaOptions.CLASS_ARCHIVE, "");
    if (place.isEmpty() || DONE.getAndSet(true)) {
      return;
    }
    List<String> all = List.of(System.getProperty(CLASS_PATH).split(File.pathSeparator, -1));
    List<String> jars = all.stream().filter(entry -> entry.endsWith(".jar")).toList();
    // Java takes an archive if its class path, of jars alone, begins that of the process.
    System.setProperty(
        CLASS_PATH,
        joined(Stream.concat(jars.stream(), all.stream().filter(entry -> !jars.contains(entry)))));
    File archive = new File(place);
    long newest =
        jars.stream().map(File::new).map(File::lastModified).max(Comparator.naturalOrder()).get();
    if (archive.lastModified() > newest) {
      return;
    }
    boolean unused = archive.delete(); // one that does not fit costs more than none
    try {
      make(joined(jars.stream()), Path.of(place));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String joined(Stream<String> entries) {
    return String.join(File.pathSeparator, entries.toList());
  }

  /** By {@code cairn prepare}; nobody waits for it. Of several at once one does the work. */
  private static void make(String jars, Path archive) throws IOException {
    var unused =
        Jvm.plain()
            .quick(192)
            .with(JavaOptions.ofEveryProcess())
            .with("-D" + JavaOptions.CLASS_ARCHIVE + "=" + archive)
            .classPath(jars)
            .launch(CairnMain.class, "prepare")
            .startUnread("prepare", Path.of(archive + ".log"));
  }
}
