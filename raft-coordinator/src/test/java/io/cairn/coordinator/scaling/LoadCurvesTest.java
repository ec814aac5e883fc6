package io.cairn.coordinator.scaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.Setting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A load that triples and falls again, at once or over up to two hours, with noise and failovers.
 */
@Tag("slow")
class LoadCurvesTest {
  private static final int MOST_STEPS = 3;

  @Test
  void someCurvesAreFollowedInThreeStepsEachWay() throws Exception {
    follow(1, 30);
  }

  @Test
  @Tag("full")
  void aThousandCurvesAreFollowedInThreeStepsEachWay() throws Exception {
    follow(1, 1_000);
  }

  private static void follow(int first, int last) throws Exception {
    Map<String, Integer> counts = new TreeMap<>();
    for (int seed = first; seed <= last; seed++) {
      counts.merge(follow(seed), 1, Integer::sum);
    }
    System.out.println("seeds " + first + " to " + last + ", by steps up and down: " + counts);
  }

  private static String follow(long seed) throws Exception {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    double base = 100 * Math.pow(100, random.nextDouble());
    // At the base load, each operator has work for up to a few tasks, and count for at least one.
    double[] tasks = {
      1.5 * random.nextDouble(),
      3 * random.nextDouble(),
      0.6 + 3 * random.nextDouble(),
      random.nextDouble()
    };
    ModelledJob job =
        new ModelledJob(
            random,
            Arrays.stream(tasks).map(each -> each / base).toArray(),
            1_000,
            Map.of(Setting.MAX_PARALLELISM, 64L));
    job.reportsLag = random.nextInt(4) > 0;
    String of = "seed " + seed + ": ";
    List<Integer> unused = phase(job, random, base, base, 150);

    List<Integer> sizes = new ArrayList<>(phase(job, random, base, 3 * base, 120));
    assertEquals(sizes.stream().sorted().toList(), sizes, of + "shrinks while the load is high");
    assertTrue(job.lag() < 3 * base * 30, of + "still lags after " + sizes);
    phase(job, random, 3 * base, base, 150).stream().skip(1).forEach(sizes::add);

    // A load that falls slowly is still high at first, so the last step up may come that late.
    int peak = sizes.indexOf(Collections.max(sizes));
    List<Integer> up = sizes.subList(0, peak + 1);
    List<Integer> down = sizes.subList(peak, sizes.size());
    assertTrue(up.size() - 1 <= MOST_STEPS, of + "grew in the steps " + up);
    assertEquals(up.stream().sorted().toList(), up, of + "oscillates");
    assertTrue(down.size() - 1 <= MOST_STEPS, of + "shrank in the steps " + down);
    assertEquals(down.stream().sorted(Comparator.reverseOrder()).toList(), down, of + "oscillates");
    assertTrue(down.size() > 1, of + "has not shrunk from " + down);
    assertTrue(job.lag() < base * 30, of + "lags after " + down);
    double needed = tasks[0] + tasks[1] + tasks[2] + tasks[3];
    int slots = Slots.wanted(job.state(), job.job());
    assertTrue(slots <= 3 * needed + 4.5, of + slots + " slots for the work of " + needed);
    assertNull(job.job().scaling().trouble(), of);
    return (up.size() - 1) + "/" + (down.size() - 1);
  }

  /** Changes the load, and then holds it. Returns the job's size before, and after each step. */
  private static List<Integer> phase(
      ModelledJob job, Random random, double from, double to, int holdMinutes) throws Exception {
    job.steps.clear();
    job.steps.add(job.size());
    int ramp = random.nextInt(3) == 0 ? 1 : 1 + random.nextInt(240);
    for (int tick = 1; tick <= ramp + 2 * holdMinutes; tick++) {
      double load = from + (to - from) * Math.min(1, (double) tick / ramp);
      job.tick(load * (0.9 + 0.2 * random.nextDouble()));
      if (random.nextInt(100) == 0) {
        job.failOver();
      }
    }
    return List.copyOf(job.steps);
  }
}
