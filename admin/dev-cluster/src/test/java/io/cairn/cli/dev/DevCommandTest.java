package io.cairn.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CliException;
import io.cairn.localcluster.ClusterPlan;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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

  @Test
  void eachPoolGetsAgentsBesideThoseOfTheDefaultPool() {
    ClusterPlan plan =
        CommandLine.populateCommand(new DevCommand(), "--pool", "pay=2", "--pool", "ads").plan();

    assertEquals(List.of("a1", "a2", "a3", "a4", "a5"), plan.agents());
    assertEquals(Map.of("a3", "pay", "a4", "pay", "a5", "ads"), plan.pools());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Pay", "=2", "pay=", "pay=0", "pay=17", "pay=two", "pay=99999999999"})
  void aWrongPoolIsAUsageError(String pool) {
    CliException refused = assertThrows(CliException.class, () -> slots("--pool", pool));
    assertTrue(refused.getMessage().startsWith("--pool"), refused::getMessage);
  }
}
