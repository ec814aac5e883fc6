package io.cairn.cli.flink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CliException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptFileTest {
  private static final String SCRIPT = "-- a comment\nSELECT 'Zürich\n€';\n";

  @TempDir private Path directory;

  private Path write(String text, String charset) throws IOException {
    return Files.write(directory.resolve("a.sql"), text.getBytes(Charset.forName(charset)));
  }

  private String refusal(Path file, @Nullable String encoding) {
    CliException e = assertThrows(CliException.class, () -> ScriptFile.read(file, encoding));
    return String.valueOf(e.getMessage()).replace(directory + "/", "");
  }

  @Test
  void everyEncodingAndLineEndingGivesTheSameText() throws IOException {
    for (String end : List.of("\n", "\r\n", "\r")) {
      String text = SCRIPT.replace("\n", end);
      assertEquals(SCRIPT, ScriptFile.read(write(text, "UTF-8"), null));
      for (String charset : List.of("UTF-16LE", "UTF-16BE")) {
        assertEquals(SCRIPT, ScriptFile.read(write(text, charset), charset), charset);
        assertTrue(
            refusal(write(text, charset), null).startsWith("a.sql:1: this line is not text"));
      }
      for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
        Path marked = write("\uFEFF" + text, charset);
        assertEquals(SCRIPT, ScriptFile.read(marked, null), charset);
        assertEquals(SCRIPT, ScriptFile.read(marked, "windows-1252"), "the mark decides");
      }
      assertEquals(SCRIPT, ScriptFile.read(write(text, "windows-1252"), "windows-1252"));
    }
  }

  @Test
  void anEmptyFileIsAnEmptyScript() throws IOException {
    assertEquals("", ScriptFile.read(write("", "UTF-8"), null));
    assertEquals("", ScriptFile.read(write("\uFEFF", "UTF-16LE"), null));
  }

  @Test
  void anEncodingThatCannotBeToldIsRefusedWithTheLine() throws IOException {
    assertEquals(
        "a.sql:2: this line is not text in UTF-8; name the file's encoding, as in --encoding"
            + " windows-1252 or UTF-16LE",
        refusal(write(SCRIPT, "windows-1252"), null));
  }

  @Test
  void aWrongFileOrEncodingIsRefusedInOneLine() throws IOException {
    assertEquals("b.sql: there is no such file", refusal(directory.resolve("b.sql"), null));
    assertEquals(
        "--encoding 'latin 1' is unknown; give a name such as windows-1252",
        refusal(write(SCRIPT, "UTF-8"), "latin 1"));
    assertEquals(
        "b.jar is a jar; run it with 'cairn flink run'",
        refusal(Files.createFile(directory.resolve("b.jar")), null));
  }
}
