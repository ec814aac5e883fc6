package io.cairn.localcluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreCheckTest {
  @TempDir Path directory;

  @Test
  void aStoreThatCannotBeWrittenIsNamedAtOnce() throws Exception {
    Path file = Files.writeString(directory.resolve("a file"), "no directory");
    String root = file.resolve("below").toUri().toString();
    IOException refused = assertThrows(IOException.class, () -> StoreCheck.run(root, Map.of()));
    String output = String.valueOf(refused.getMessage());
    assertTrue(output.startsWith(root + " cannot be written: "), output);
  }

  @Test
  void nothingIsLeftInOneThatCan() throws Exception {
    Path root = directory.resolve("store");
    StoreCheck.run(root.toUri().toString(), Map.of());
    String[] left = root.toFile().list();
    assertArrayEquals(new String[0], left);
  }
}
