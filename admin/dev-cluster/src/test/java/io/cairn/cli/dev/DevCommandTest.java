package io.cairn.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.cli.CliException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class DevCommandTest {
  private static int slots(String... arguments) {
    return CommandLine.populateCommand(new DevCommand(), arguments).plan().slots();
  }

  @Test
  void theAgentsGetTheSlotsThatWereAskedFor() {
    assertEquals(8, slots());
    assertEquals(32, slots("--slots", "32"));
  }

  @Test
  void slotsThatAnAgentWouldRefuseAreAUsageError() {
    CliException refused = assertThrows(CliException.class, () -> slots("--slots", "0"));
    assertEquals("--slots should be 1 to 1024, but is 0", refused.getMessage());
    assertThrows(CliException.class, () -> slots("--slots", "1025"));
  }
}
