package io.cairn.benchmarks.sqlcluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class SqlResultsTest {
  private final SqlResults results = new SqlResults();

  private static List<SqlRun> ran(long millis, String output) {
    return List.of(new SqlRun(1_000, millis, 0, 2, 0, output));
  }

  private void add(int query, long cairn, long tuned, long forSt) {
    results.add(
        query,
        Map.of(
            Setup.CAIRN_COPIES,
            ran(cairn, ""),
            Setup.FLINK_TUNED,
            ran(tuned, ""),
            Setup.FLINK_FORST,
            ran(forSt, "")));
  }

  @Test
  void aRatioIsTheGeometricMeanOverTheFastestPeerOfEachQuery() {
    add(4, 100, 800, 900);
    add(5, 100, 450, 200);
    assertEquals(6, results.ratio(Setup.CAIRN_COPIES, Setup.FLINK_TUNED), 1e-9);
    assertEquals(4, results.ratio(Setup.CAIRN_COPIES, Setup.FLINK_TUNED, Setup.FLINK_FORST), 1e-9);
    assertEquals(
        Double.NaN, results.ratio(Setup.CAIRN_COPIES, Setup.FLINK_TUNED, Setup.FLINK_HEAP));
  }

  @Test
  void eachRoundComparesOnlyItsOwnRuns() {
    results.add(4, Map.of(Setup.CAIRN_HEAP, rounds(100, 400), Setup.FLINK_HEAP, rounds(200, 200)));
    List<Double> ratios = results.ratioInEachRound(Setup.CAIRN_HEAP, Setup.FLINK_HEAP);
    assertEquals(2, ratios.size());
    assertEquals(2, ratios.get(0), 1e-9);
    assertEquals(0.5, ratios.get(1), 1e-9);
  }

  private static List<SqlRun> rounds(long... millis) {
    return LongStream.of(millis).mapToObj(one -> ran(one, "").get(0)).toList();
  }

  @Test
  void refusesResultsThatDifferInTheirChecksum() {
    assertThrows(
        IllegalStateException.class,
        () ->
            results.add(
                4, Map.of(Setup.CAIRN_HEAP, ran(1, "5 77"), Setup.FLINK_HEAP, ran(1, "5 78"))));
  }

  @Test
  void aRunCountsNeitherTheLastCheckpointNorOneBeforeItsFirstEvent() {
    List<SqlEngine.Checkpoint> all =
        LongStream.of(50, 300, 600, 890)
            .mapToObj(at -> new SqlEngine.Checkpoint(at, at, 1, 0, at, 0))
            .toList();
    List<String> meter = List.of("begin 120", "begin 100", "end 900 2 -5", "end 880 3 7");
    assertEquals(new SqlRun(10, 800, 0, 2, 890, "5 2"), SqlRun.of(10, meter, 0, all));
  }

  @Test
  void largeStateGetsTheSameMemoryOnBothEngines() {
    SqlEngine.Memory cairn = SqlSizes.LARGE.memory(Setup.CAIRN_COPIES, 9, 1);
    SqlEngine.Memory flink = SqlSizes.LARGE.memory(Setup.FLINK_TUNED, 9, 1);
    assertEquals(
        flink.heapMebibytes() + flink.stateMebibytes(),
        cairn.heapMebibytes() + cairn.stateMebibytes());
  }
}
