package io.cairn.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What the manual tells systemd about exit codes, and what its table says of them. */
class ExitCodesTest {
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| ([0-9]+) \\| (?:both|agent|coordinator) \\|.*\\| ([^|]*)\\|$");
  private static final Pattern PREVENTED =
      Pattern.compile("(?m)^RestartPreventExitStatus=([0-9 ]+)$");

  @Test
  void systemdIsToldEveryCodeThatAnotherStartDoesNotCure() throws Exception {
    String manual = Files.readString(Path.of("../../docs/troubleshooting.md"));
    Set<String> incurable = new TreeSet<>();
    Matcher row = ROW.matcher(manual);
    while (row.find()) {
      String again = row.group(2).strip();
      if (!again.isEmpty() && !again.equals("yes")) {
        incurable.add(row.group(1));
      }
    }
    assertFalse(incurable.isEmpty());
    for (String process : List.of("coordinator", "agent")) {
      String unit = Files.readString(Path.of("../../deploy/systemd/cairn-" + process + ".service"));
      Matcher listed = PREVENTED.matcher(unit);
      assertTrue(listed.find(), process);
      assertEquals(String.join(" ", incurable), listed.group(1), process);
    }
  }
}
