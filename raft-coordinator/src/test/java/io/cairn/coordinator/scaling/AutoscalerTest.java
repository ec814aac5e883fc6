package io.cairn.coordinator.scaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.alarm.Alarm;
import io.cairn.coordinator.alarm.AlarmKind;
import io.cairn.coordinator.alarm.StateAlarms;
import io.cairn.coordinator.cluster.Ages;
import io.cairn.coordinator.state.model.Scaling;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.Setting;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class AutoscalerTest {
  /** One task of count and write takes 1,000 records a second. */
  private static final double[] COST = {0.00001, 0.00001, 0.0009, 0.0001};

  private static ModelledJob job(int slots, Map<Setting, Long> settings) {
    return new ModelledJob(new Random(1), COST, slots, settings);
  }

  private static ModelledJob job() {
    return job(100, Map.of(Setting.MAX_PARALLELISM, 32L));
  }

  private static List<String> alarms(ModelledJob job) {
    return StateAlarms.of(job.state(), Ages.first(job.state())).stream()
        .filter(alarm -> alarm.kind() == AlarmKind.SCALING)
        .map(Alarm::toString)
        .toList();
  }

  private static void assertSays(Object text, String... parts) {
    for (String part : parts) {
      assertTrue(text.toString().contains(part), () -> part + " is not in: " + text);
    }
  }

  @Test
  void oneStepSizesTheJobAndSaysWhy() {
    ModelledJob job = job();
    job.run(1, 2_700);
    assertEquals(List.of(), job.steps, "two measurements are not enough");

    job.tick(2_700);

    assertEquals(List.of(1, 1, 5, 5), job.parallelism());
    assertTrue(
        job.job().scaling().reason().matches("count 1 → 5: count needs 2\\d\\d % of its time"),
        job.job().scaling()::reason);
    job.run(120, 2_700);
    assertEquals(1, job.steps.size());
  }

  @Test
  void aStepThatAHotKeyMakesUselessIsTakenBackAndNotRepeated() {
    ModelledJob job = job();
    job.hotShare = 0.95;

    job.run(240, 1_500);

    assertEquals(List.of(8, 4), job.steps);
    assertSays(alarms(job), "count/0 has a hot key", "cairn job tap shop enrich");

    job.hotShare = 0;
    job.run(240, 1_500);
    assertTrue(job.parallelism().get(ModelledJob.COUNT) > 1, "the step is tried again after hours");
    assertEquals(List.of(), alarms(job));
  }

  @Test
  void aStepThatASlowStoreMakesUselessIsTakenBack() {
    ModelledJob job = job();
    job.storeLimit = 200;

    job.run(60, 300);

    assertEquals(List.of(1, 1, 1, 1), job.parallelism());
    assertEquals(2, job.steps.size());
    assertSays(alarms(job), "the sink write is slow");
  }

  @Test
  void aJobThatOnlyTakesAdviceKeepsItsSizeAndWantsNoSlots() {
    ModelledJob job =
        job(100, Map.of(Setting.MAX_PARALLELISM, 32L, Setting.SCALING_ADVICE_ONLY, 1L));

    job.run(2, 2_700);

    assertEquals(List.of(), job.steps);
    assertSays(job.job().scaling().reason(), "advises count 1 → 5");
    assertEquals(3, Slots.wanted(job.state(), job.job()));
  }

  @Test
  void aJobGrowsAsFarAsTheSlotsAllowAndAsksForTheRest() {
    ModelledJob job = job(4, Map.of(Setting.MAX_PARALLELISM, 32L));

    job.run(5, 2_700);

    assertEquals(List.of(1, 1, 2, 2), job.parallelism());
    assertEquals(7, Slots.wanted(job.state(), job.job()));
    assertSays(alarms(job), "waits for slots", "start another agent");
  }

  @Test
  void aJobStaysInItsRange() {
    ModelledJob job = job(100, Map.of(Setting.MIN_PARALLELISM, 2L, Setting.MAX_PARALLELISM, 3L));
    job.run(60, 1);
    assertEquals(List.of(2, 2, 2, 2), job.parallelism());

    job.run(10, 9_000);

    assertEquals(List.of(2, 2, 3, 3), job.parallelism());
    assertSays(alarms(job), "count needs more than its 3 tasks", "raise maxParallelism");
  }

  @Test
  void aShortLullDoesNotShrinkTheJobAndANewLeaderGoesOnCounting() throws Exception {
    ModelledJob job = job();
    job.run(30, 2_700);
    job.run(25, 300);
    job.run(1, 2_700);
    job.run(20, 300);
    job.failOver();
    job.run(9, 300);
    assertEquals(1, job.steps.size());

    job.run(2, 300);

    assertEquals(List.of(1, 1, 1, 1), job.parallelism());
  }

  @Test
  void aJobWithoutARangeIsNotMeasured() {
    ModelledJob job = job(100, Map.of(Setting.RETAINED, 5L));

    job.run(10, 2_700);

    assertEquals(Scaling.NONE, job.job().scaling());
  }

  @Test
  void aJobThatWouldLoseItsStateOnlyGetsAdvice() {
    var job = new ModelledJob(new Random(1), COST, 100, Map.of(Setting.MAX_PARALLELISM, 32L), true);
    job.run(10, 2_700);
    assertEquals(List.of(), job.steps);
    assertSays(job.job().scaling().reason(), "advises count 1 →", "would cost the job's state");
  }
}
