package io.cairn.coordinator.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.protocol.WaitHistogram;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommitIntervalTest {
  private final WaitHistogram latencies = new WaitHistogram();

  private static double lateShare(double[] latencies, long interval, long goal) {
    return Arrays.stream(latencies)
        .map(one -> Math.max(0, Math.min(1, (interval + one - goal) / interval)))
        .average()
        .orElseThrow();
  }

  @ParameterizedTest(name = "goal {0}, median latency {1}")
  @CsvSource({"200, 20", "200, 50", "2000, 50", "2000, 500", "60000, 3000"})
  void theGoalIsMetAndHalfAgainTheIntervalWouldMissIt(long goal, long median) {
    Random random = new Random(goal + median);
    double[] all =
        DoubleStream.generate(() -> median * Math.exp(0.35 * random.nextGaussian()))
            .limit(5_000)
            .toArray();
    Arrays.stream(all).forEach(one -> latencies.add(one, 1));

    long interval = CommitInterval.choose(latencies, goal);

    assertTrue(lateShare(all, interval, goal) < 0.01, interval + " ms");
    assertTrue(lateShare(all, interval * 3 / 2, goal) > 0.01, interval + " ms");
  }

  @Test
  void aGoalOutOfReachGivesNoShorterIntervalThanACommitTakes() {
    latencies.add(300, 1_000);
    assertEquals(300, (double) CommitInterval.choose(latencies, 50), 27);
  }

  @Test
  void aStallThatNoIntervalCouldHideLeavesTheIntervalLong() {
    latencies.add(30, 1_000);
    long calm = CommitInterval.choose(latencies, 2_000);
    latencies.add(5_000, 50);
    assertEquals(1, (double) CommitInterval.choose(latencies, 2_000) / calm, 0.05);
  }

  @Test
  void fewCheckpointsOverlapWhenTheGoalIsBarelyOutOfReach() {
    latencies.add(60, 700);
    latencies.add(110, 250);
    latencies.add(160, 50);
    assertEquals(110, (double) CommitInterval.choose(latencies, 200), 10);
  }
}
