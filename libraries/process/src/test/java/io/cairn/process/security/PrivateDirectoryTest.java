package io.cairn.process.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateDirectoryTest {
  private static final String MODE = "unix:mode";

  @TempDir Path directory;

  private static String mode(Path path) throws IOException {
    return Integer.toOctalString((Integer) Files.getAttribute(path, MODE) % 4_096);
  }

  @Test
  void anEmptyDirectoryIsClosedToOthersAndKeepsItsGroup() throws IOException {
    Files.setAttribute(directory, MODE, Integer.parseInt("2775", 8));
    PrivateDirectory.create(directory);
    assertEquals("2770", mode(directory));
  }

  @Test
  void aNewDirectoryIsClosedAndOneWithContentIsLeftAlone() throws IOException {
    Files.setAttribute(directory, MODE, Integer.parseInt("755", 8));
    PrivateDirectory.create(directory.resolve("data"));
    PrivateDirectory.create(directory);
    assertTrue(mode(directory.resolve("data")).endsWith("0"));
    assertEquals("755", mode(directory));
  }
}
