package io.cairn.benchmarks;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BenchMainTest {
  /**
   * Picocli finds a mistake in the options, such as a name that is used twice, only at run time.
   */
  @Test
  void everySuiteCanPrintItsUsage() {
    for (CommandLine suite : BenchMain.commandLine().getSubcommands().values()) {
      assertTrue(suite.getUsageMessage().contains("bench " + suite.getCommandName()));
    }
  }
}
