package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Preflight;
import io.cairn.testing.FakeTaskContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks that file sources and sinks make before an upgrade. */
class FilePreflightTest {
  @TempDir private Path directory;

  private static void check(Object code) throws Exception {
    ((Preflight) code).preflight(new FakeTaskContext());
  }

  @Test
  void aSourceNeedsItsFile() throws Exception {
    Path file = directory.resolve("orders.txt");
    var source = FileSource.lines(file.toUri());
    IOException missing = assertThrows(IOException.class, () -> check(source.get()));
    assertTrue(String.valueOf(missing.getMessage()).contains("orders.txt"), missing::toString);
    Files.writeString(file, "one\n");
    check(source.get());
  }

  @Test
  void aSinkLeavesItsDirectoryAsItWas() throws Exception {
    Path output = directory.resolve("output");
    check(new TransactionalFileSink<String>(output.toUri(), text -> text));
    assertFalse(Files.exists(output));

    Path committed = Files.createDirectories(output.resolve("committed"));
    check(new TransactionalFileSink<String>(output.toUri(), text -> text));
    try (Stream<Path> left = Files.list(output)) {
      assertEquals(List.of(committed), left.toList());
    }
  }
}
