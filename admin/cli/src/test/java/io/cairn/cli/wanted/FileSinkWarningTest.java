package io.cairn.cli.wanted;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.Sink;
import io.cairn.api.files.TransactionalFileSink;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileSinkWarningTest {
  @TempDir Path directory;

  static final class ToFiles {
    Sink<String> sink() {
      return new TransactionalFileSink<String>(URI.create("file:///unused"), line -> line);
    }
  }

  static final class Elsewhere {}

  private Path jarOf(Class<?>... classes) throws IOException {
    Path jar = directory.resolve("job.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (Class<?> type : classes) {
        String name = type.getName().replace('.', '/') + ".class";
        out.putNextEntry(new ZipEntry(name));
        try (InputStream in = type.getResourceAsStream("/" + name)) {
          in.transferTo(out);
        }
      }
    }
    return jar;
  }

  @Test
  void aFileSinkIsWarnedOfOnlyIfCheckpointsAreFrequent() throws IOException {
    Path jar = jarOf(ToFiles.class, Elsewhere.class);
    String writesFiles = ToFiles.class.getName();

    assertEquals(
        List.of(
            "each task of a file sink may write 864000 files a day, because each checkpoint ends a"
                + " file; raise commitGoalMillis, or write to Kafka or a database"),
        FileSinkWarning.of(jar, writesFiles, Map.of("commitGoalMillis", 200L)));
    assertEquals(1, FileSinkWarning.of(jar, writesFiles, Map.of("intervalMillis", 50L)).size());
    assertEquals(List.of(), FileSinkWarning.of(jar, writesFiles, Map.of()));
    assertEquals(
        List.of(),
        FileSinkWarning.of(
            jar, writesFiles, Map.of("commitGoalMillis", 5_000L, "intervalMillis", 50L)));
    assertEquals(
        List.of(),
        FileSinkWarning.of(jar, Elsewhere.class.getName(), Map.of("intervalMillis", 50L)));
  }
}
