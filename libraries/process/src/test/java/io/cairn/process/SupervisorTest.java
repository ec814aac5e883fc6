package io.cairn.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class SupervisorTest {
  private static final Map<String, String> POD = Map.of("KUBERNETES_SERVICE_HOST", "10.0.0.1");
  private static final Map<String, String> SERVICE = Map.of("SYSTEMD_EXEC_PID", "70");

  @Test
  void onlyTheProcessThatASupervisorHasStartedIsSupervised() {
    assertEquals(Supervisor.KUBERNETES, Supervisor.of(POD, 1, 0));
    assertEquals(Supervisor.KUBERNETES, Supervisor.of(POD, 7, 1));
    assertEquals(Supervisor.NONE, Supervisor.of(POD, 90, 80));
    assertEquals(Supervisor.SYSTEMD, Supervisor.of(SERVICE, 70, 1));
    assertEquals(Supervisor.NONE, Supervisor.of(SERVICE, 71, 70));
    assertEquals(Supervisor.NONE, Supervisor.of(Map.of(), 1, 0));
  }

  @Test
  void theVariableOverridesTheDetection() {
    assertEquals(Supervisor.SYSTEMD, Supervisor.of(Map.of(Supervisor.VARIABLE, "systemd"), 9, 8));
    assertEquals(
        Supervisor.NONE,
        Supervisor.of(Map.of(Supervisor.VARIABLE, "none", "SYSTEMD_EXEC_PID", "9"), 9, 1));
  }
}
