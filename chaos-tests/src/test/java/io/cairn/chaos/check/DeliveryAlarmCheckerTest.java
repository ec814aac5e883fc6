package io.cairn.chaos.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.Answers;
import io.cairn.admin.answer.HealthInfo;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pauses with alarms that are right, and with planted faults that the check must find. */
class DeliveryAlarmCheckerTest {
  private static final String KAFKA = "127.0.0.1:9092";
  private static final String POSTGRES = "127.0.0.1:5432";
  private static final String NO_ALARM = "";

  private final DeliveryAlarmChecker check = new DeliveryAlarmChecker("totals");
  private long nowMillis;
  private long messages;
  private long rows;

  /** What goes on for a while. */
  private enum Phase {
    WELL,
    POSTGRES_DOWN,
    KAFKA_DOWN,
    STUCK
  }

  /** Looks once a second, while the one alarm about the job has this text. */
  private void pass(int seconds, Phase phase, String alarm) {
    for (int i = 0; i < seconds; i++) {
      nowMillis += 1_000;
      messages += phase == Phase.WELL || phase == Phase.POSTGRES_DOWN ? 1 : 0;
      rows += phase == Phase.WELL ? 1 : 0;
      check.delivered(
          nowMillis,
          List.of(
              new DeliveryAlarmChecker.Store("kafka", KAFKA, messages, phase == Phase.KAFKA_DOWN),
              new DeliveryAlarmChecker.Store(
                  "postgres", POSTGRES, rows, phase == Phase.POSTGRES_DOWN)));
      ObjectNode health = JsonNodeFactory.instance.objectNode();
      if (!alarm.isEmpty()) {
        ObjectNode one = health.putArray("alarms").addObject();
        one.put("kind", "output-waits").put("what", alarm).putArray("subjects").add("totals");
      }
      check.health(nowMillis, Answers.read(health, HealthInfo.class));
    }
  }

  private void assertFinds(String expected) {
    List<String> found = check.verdict().violations();
    assertEquals(1, found.size(), found.toString());
    assertTrue(found.get(0).contains(expected), found.toString());
  }

  @Test
  void anAlarmThatNamesTheServerInTimeAndThenGoesHolds() {
    pass(29, Phase.POSTGRES_DOWN, NO_ALARM);
    pass(30, Phase.POSTGRES_DOWN, "output waits for " + POSTGRES);
    pass(10, Phase.STUCK, NO_ALARM);
    pass(60, Phase.WELL, NO_ALARM);
    assertEquals(List.of(), check.verdict().violations());
    assertEquals(1, check.verdict().examined());
  }

  @Test
  void aShortPauseNeedsNoAlarm() {
    pass(29, Phase.POSTGRES_DOWN, NO_ALARM);
    pass(5, Phase.WELL, NO_ALARM);
    assertEquals(List.of(), check.verdict().violations());
    assertEquals(0, check.verdict().examined());
  }

  @Test
  void aLongPauseWithoutAnAlarmIsFound() {
    pass(40, Phase.POSTGRES_DOWN, NO_ALARM);
    assertFinds("postgres has received nothing since 1000 ms");
  }

  @Test
  void anAlarmThatNamesOnlyOtherServersIsFound() {
    pass(40, Phase.POSTGRES_DOWN, "output waits for " + KAFKA + " and " + POSTGRES + "1");
    assertFinds("no alarm named [" + POSTGRES + "]");
  }

  @Test
  void anAlarmThatGoesWhileTheFaultLastsIsFound() {
    pass(40, Phase.POSTGRES_DOWN, POSTGRES);
    pass(10, Phase.POSTGRES_DOWN, NO_ALARM);
    assertFinds("no alarm named");
  }

  @Test
  void withoutKafkaItIsNamedForThePausesOfBothStores() {
    pass(40, Phase.KAFKA_DOWN, "cannot read from " + KAFKA);
    assertEquals(List.of(), check.verdict().violations());
    assertEquals(2, check.verdict().examined());
  }

  @Test
  void aPauseThatNoServerCausesNeedsSomeAlarmAboutTheJob() {
    pass(40, Phase.STUCK, "it restarts");
    assertEquals(List.of(), check.verdict().violations());
    pass(1, Phase.WELL, NO_ALARM);
    pass(40, Phase.STUCK, NO_ALARM);
    assertEquals(2, check.verdict().violations().size());
  }

  @Test
  void anAlarmThatStaysWhileDeliveryIsSteadyIsFound() {
    pass(40, Phase.POSTGRES_DOWN, POSTGRES);
    pass(40, Phase.WELL, POSTGRES);
    assertFinds("delivery is steady");
  }
}
