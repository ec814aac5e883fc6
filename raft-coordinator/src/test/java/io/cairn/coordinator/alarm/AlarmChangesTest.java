package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.model.ClusterState;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlarmChangesTest {
  private static final List<Alarm> SICK =
      List.of(Alarm.warning(AlarmKind.AGENT_SICK, "a1", "is sick").because("its disk fails"));
  private final Scenario cluster = Scenario.bootstrapped();
  private ClusterState state = cluster.state();

  private void look(AlarmChanges leader, List<Alarm> alarms, long... seconds) {
    for (long second : seconds) {
      state =
          StateMachine.apply(
                  state, new Batch(0, second * 1_000, leader.of(state, alarms, second * 1_000)))
              .next();
    }
  }

  private List<String> recorded() {
    return state.timeline().entries().values().stream()
        .filter(one -> !one.alarm().isEmpty())
        .map(one -> one.lastWallMillis() / 1_000 + " " + one.member() + " " + one.text())
        .toList();
  }

  @Test
  void anAlarmBeginsAndEndsOnceAcrossAnElection() {
    look(new AlarmChanges(), SICK, 5, 10, 15);
    AlarmChanges next = new AlarmChanges();
    look(next, List.of(), 20, 25);
    look(next, SICK, 30, 35);
    look(next, List.of(), 40, 50, 60, 70, 100);
    assertEquals(
        List.of(
            "5 a1 warning agent-sick: is sick; its disk fails",
            "40 a1 the alarm agent-sick has ended"),
        recorded());
  }

  @Test
  void anAlarmOfASingleLookIsLeftOut() {
    AlarmChanges leader = new AlarmChanges();
    look(leader, SICK, 5);
    look(leader, List.of(), 10);
    look(leader, SICK, 15);
    assertEquals(List.of(), recorded());
  }

  @Test
  void anAlarmThatAnotherReplacesHasNotEnded() {
    AlarmChanges leader = new AlarmChanges();
    look(leader, SICK, 5, 10);
    look(leader, List.of(Alarm.critical(AlarmKind.AGENT_LOST, "a1", "is lost")), 15, 20, 35);
    look(leader, List.of(), 40, 60);
    assertEquals(
        List.of(
            "15 a1 critical agent-lost: is lost",
            "15 a1 the alarm agent-sick has given way to agent-lost",
            "40 a1 the alarm agent-lost has ended"),
        recorded().subList(1, 4));
  }
}
