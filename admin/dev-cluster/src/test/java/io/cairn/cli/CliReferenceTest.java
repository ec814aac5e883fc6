package io.cairn.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.ExitCode;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * The second half of docs/cli.md is what the commands say of themselves. To regenerate it: {@code
 * mvn -pl :cairn-dev-cluster test -Dtest=CliReferenceTest -Dcairn.reference=write}.
 */
final class CliReferenceTest {
  private static final Path PAGE = Path.of("..", "..", "docs", "cli.md");
  private static final String BEGIN = "<!-- From here on written by CliReferenceTest. -->\n";
  private static final String HOW =
      "run: mvn -pl :cairn-dev-cluster test -Dtest=CliReferenceTest -Dcairn.reference=write";

  @Test
  void theReferenceIsWhatTheCommandsSay() throws IOException {
    String page = Files.readString(PAGE);
    int begin = page.indexOf(BEGIN);
    assertTrue(begin > 0, PAGE + " lacks the line " + BEGIN);
    String wanted =
        page.substring(0, begin + BEGIN.length())
            + new CliReference(CairnMain.commandLine()).text();
    if ("write".equals(System.getProperty("cairn.reference"))) {
      Files.writeString(PAGE, wanted);
      return;
    }
    assertEquals(wanted, page, HOW);
  }

  @Test
  void everyExitCodeIsInTheTableOfTheCommandsOrOfTheProcesses() throws Exception {
    Path processes = PAGE.resolveSibling("troubleshooting.md");
    String page = Files.readString(PAGE) + Files.readString(processes);
    for (Field field : ExitCode.class.getFields()) {
      String row = "\n| " + field.getInt(null) + " | ";
      assertTrue(
          page.contains(row), field.getName() + " lacks a row in " + PAGE + " or " + processes);
    }
  }
}
