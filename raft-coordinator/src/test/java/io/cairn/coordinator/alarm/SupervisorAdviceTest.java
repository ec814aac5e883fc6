package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.process.Supervisor;
import io.cairn.storage.blob.StoreTrouble;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SupervisorAdviceTest {
  private static String fitted(Supervisor supervisor, AlarmKind kind, String next) {
    return SupervisorAdvice.fitted(List.of(Alarm.warning(kind, "p-0", "").next(next)), supervisor)
        .get(0)
        .next();
  }

  @Test
  void aSilentProcessIsRestartedByItsSupervisor() {
    String next = SupervisorAdvice.RESTART + ", or 'cairn member replace p-0'";
    assertEquals(next, fitted(Supervisor.NONE, AlarmKind.COORDINATOR, next));
    assertEquals(
        "'systemctl restart cairn-coordinator' on its machine, or 'cairn member replace p-0'",
        fitted(Supervisor.SYSTEMD, AlarmKind.COORDINATOR, next));
    assertEquals(
        "'systemctl restart cairn-agent' (or cairn-agent@NAME) on its machine",
        fitted(Supervisor.SYSTEMD, AlarmKind.AGENT_LOST, SupervisorAdvice.RESTART));
    assertEquals(
        "'kubectl describe pod p-0' and 'kubectl logs p-0' say why; delete the pod if it"
            + " hangs; docs/kubernetes.md#runbooks",
        fitted(Supervisor.KUBERNETES, AlarmKind.COORDINATOR, next));
  }

  @Test
  void everyAdviceToRestartForNewCredentialsNamesTheSupervisorsCommand() {
    for (StoreTrouble trouble : StoreTrouble.values()) {
      boolean restarts = trouble.advice().contains("restart");
      assertEquals(
          restarts,
          fitted(Supervisor.KUBERNETES, AlarmKind.STORE, trouble.advice())
              .contains("kubectl rollout restart"),
          trouble::name);
      assertEquals(
          restarts,
          fitted(Supervisor.SYSTEMD, AlarmKind.STORE, trouble.advice())
              .contains("systemctl restart"),
          trouble::name);
    }
  }
}
