package io.cairn.cli.wanted;

import io.cairn.api.files.TransactionalFileSink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Warns of a file sink in a job with frequent checkpoints, because each checkpoint ends a file.
 * Only the job's entry class is searched for that sink. A sink that is made elsewhere warns in the
 * job's log once it runs.
 */
public final class FileSinkWarning {
  /** At this interval, one task fills a directory of HDFS in five days. */
  private static final long SHORTEST_MILLIS = 400;

  private static final String SINK = TransactionalFileSink.class.getName().replace('.', '/');

  private FileSinkWarning() {}

  /** Returns the warning about a job with these named settings, or an empty list. */
  public static List<String> of(@Nullable Path jar, String entryClass, Map<String, Long> settings) {
    long goal = settings.getOrDefault("commitGoalMillis", 0L);
    long every = goal > 0 ? goal / 2 : settings.getOrDefault("intervalMillis", 0L);
    if (jar == null || every <= 0 || every >= SHORTEST_MILLIS || !namesSink(jar, entryClass)) {
      return List.of();
    }
    return List.of(
        ("each task of a file sink may write %d files a day, because each checkpoint ends a file;"
                + " raise %s, or write to Kafka or a database")
            .formatted(
                Duration.ofDays(1).toMillis() / every,
                goal > 0 ? "commitGoalMillis" : "the interval"));
  }

  private static boolean namesSink(Path jar, String entryClass) {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      ZipEntry entry = zip.getEntry(entryClass.replace('.', '/') + ".class");
      return entry != null
          && new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.ISO_8859_1)
              .contains(SINK);
    } catch (IOException unreadable) {
      return false; // The submission itself reports such a jar.
    }
  }
}
