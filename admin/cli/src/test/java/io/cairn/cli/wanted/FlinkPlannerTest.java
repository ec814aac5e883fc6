package io.cairn.cli.wanted;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class FlinkPlannerTest {
  /** The compiler does not check the name of the service's file. */
  @Test
  void aPlannerIsRegisteredAsAService() {
    assertEquals(1, ServiceLoader.load(FlinkPlanner.class).stream().count());
  }
}
