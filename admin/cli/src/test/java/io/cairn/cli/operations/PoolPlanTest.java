package io.cairn.cli.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.PoolInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Carries plans out on a model of a pool, which checks that each move fits when it is made. */
class PoolPlanTest {
  private final List<String> agents = new ArrayList<>();
  private final List<PoolInfo.Job> jobs = new ArrayList<>();
  private int capacity;

  private void pool(int count, int slots) {
    agents.clear();
    jobs.clear();
    capacity = slots;
    for (int i = 1; i <= count; i++) {
      agents.add("a" + i);
    }
  }

  private static PoolInfo.Job job(
      long id, long restarts, Map<String, Integer> slots, String obstacle) {
    return new PoolInfo.Job(
        id,
        "job" + id,
        "RUNNING",
        restarts,
        new TreeMap<>(slots),
        List.of(),
        false,
        obstacle,
        false);
  }

  /** Adds a job, whose slots go to the least loaded agents in portions of this size. */
  private void submit(int size, int portion) {
    PoolInfo.Job job = job(jobs.size(), 0, Map.of(), "");
    jobs.add(job);
    for (int left = size; left > 0; left -= portion) {
      job.slots()
          .merge(
              Collections.min(agents, Comparator.comparingInt(this::used)),
              Math.min(left, portion),
              Integer::sum);
    }
  }

  private int used(String agent) {
    return jobs.stream().mapToInt(job -> job.slots().getOrDefault(agent, 0)).sum();
  }

  private int spread() {
    List<Integer> used = agents.stream().map(this::used).toList();
    return Collections.max(used) - Collections.min(used);
  }

  private long mostRestarts() {
    return jobs.stream().mapToLong(PoolInfo.Job::attempt).max().orElseThrow();
  }

  private PoolPlan plan() {
    return new PoolPlan(
        new PoolInfo(
            "default",
            agents.stream().map(id -> new PoolInfo.Agent(id, capacity, used(id), true)).toList(),
            List.copyOf(jobs)),
        PoolInfo.Job::attempt);
  }

  private void run(List<PoolPlan.Move> moves) {
    int total = agents.stream().mapToInt(this::used).sum();
    for (PoolPlan.Move move : moves) {
      jobs.set(
          (int) move.job().id(), job(move.job().id(), move.job().attempt() + 1, move.slots(), ""));
      assertTrue(agents.stream().allMatch(id -> used(id) <= capacity), move::toString);
      assertEquals(total, agents.stream().mapToInt(this::used).sum());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 7, 2",
    "2, 2, 14, 2",
    "2, 2, 16, 2",
    "2, 1, 16, 2",
    "2, 1, 40, 2",
    "3, 2, 40, 2",
    // With wider jobs and few spare slots, an even pool costs some jobs a third move.
    "3, 2, 24, 3"
  })
  void aRollingRestartOfTwentySmallJobsEndsEvenAfterFewMoves(
      int size, int portion, int slots, int moves) {
    pool(4, slots);
    for (int i = 0; i < 20; i++) {
      submit(size, portion);
    }
    for (int i = 0; i < 4; i++) {
      run(plan().vacate(agents.get(i), agents.subList(i + 1, 4)));
      assertEquals(0, used(agents.get(i)));
    }
    run(plan().evenOut());
    assertTrue(spread() <= 2, jobs::toString);
    assertEquals(moves, mostRestarts());
  }

  @Test
  void anyPoolBecomesEvenWithOneMoveOfEachJobAtMost() {
    for (int seed = 1; seed <= 300; seed++) {
      Random random = new Random(seed);
      pool(1 + random.nextInt(6), 200);
      for (int left = 1 + random.nextInt(20); left > 0; left--) {
        submit(1 + random.nextInt(9), 1 + random.nextInt(9));
      }
      agents.add("new");
      run(plan().evenOut());
      assertTrue(spread() <= 1 && mostRestarts() <= 1, "seed " + seed);
      assertEquals(List.of(), plan().evenOut(), "seed " + seed);
    }
  }

  @Test
  void aJobThatWouldLoseItsStateStays() {
    pool(2, 8);
    jobs.add(job(0, 0, Map.of("a1", 6), "it would lose its state"));
    jobs.add(job(1, 0, Map.of("a1", 2), ""));
    run(plan().evenOut());
    assertEquals(
        List.of(Map.of("a1", 6), Map.of("a2", 2)), jobs.stream().map(PoolInfo.Job::slots).toList());
  }
}
