package io.cairn.cli.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What fails; that it works, and is used, is a test of the distribution. */
@Tag("full")
class ClassArchiveTest {
  @TempDir private Path directory;

  /** Java archives no classes of directories, and the class path of a test has some. */
  @Test
  void aFailureHasAReasonAndIsNotRepeatedAtEachStart() throws Exception {
    Path archive = directory.resolve("classes-1.jsa");
    Path old = Files.writeString(directory.resolve("classes-0.jsa"), "of another version");
    IOException e = assertThrows(IOException.class, () -> new ClassArchive(archive).make());
    assertTrue(String.valueOf(e.getMessage()).contains("non-empty director"), e.toString());
    assertEquals(0, Files.size(archive));
    assertTrue(Files.notExists(old));
    try (Stream<Path> left = Files.list(directory)) {
      assertEquals(List.of(archive), left.toList());
    }
  }

  @Test
  void whoMayNotWriteThereIsTold() {
    Path nowhere = directory.resolve("missing").resolve("classes-1.jsa");
    IOException e = assertThrows(IOException.class, () -> new ClassArchive(nowhere).make());
    assertTrue(
        String.valueOf(e.getMessage()).contains("run this command as the directory's owner"),
        e.toString());
  }
}
