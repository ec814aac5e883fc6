package io.cairn.flink.adapter.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two versions disagree if their keys, windows or aggregations differ, and only then. */
public final class MeaningsTest {
  private static final String LINE = "GroupAggregate(groupBy=[%s], select=[shop, %s])";

  /** A POJO in Flink's sense. */
  public static final class Sale {
    public String shop = "";
    public String town = "";
    public long cents;
    public long items;
  }

  /** The same as a Java record. */
  public record Visit(String shop, String town) {}

  private static <T> String meaning(T example, Function<DataStream<T>, DataStream<?>> steps) {
    StreamExecutionEnvironment job = new StreamExecutionEnvironment();
    int last = steps.apply(job.fromData(List.of(example))).getId();
    return Meanings.of(job.getStreamGraph().getStreamNode(last), "");
  }

  private static String ofSales(Function<DataStream<Sale>, DataStream<?>> steps) {
    return meaning(new Sale(), steps);
  }

  private static Optional<String> afterSumByShop(Function<DataStream<Sale>, DataStream<?>> steps) {
    return Meanings.difference(
        ofSales(sales -> sales.keyBy(sale -> sale.shop).sum("cents")), ofSales(steps));
  }

  @Test
  void anotherKeyFunctionDiffers() {
    Optional<String> otherKeys = Optional.of("its key function gives other results");
    assertEquals(otherKeys, afterSumByShop(sales -> sales.keyBy(sale -> sale.town).sum("cents")));
    Visit visit = new Visit("", "");
    assertEquals(
        otherKeys,
        Meanings.difference(
            meaning(visit, visits -> visits.keyBy(Visit::shop).reduce((one, other) -> one)),
            meaning(visit, visits -> visits.keyBy(Visit::town).reduce((one, other) -> one))));
    Tuple2<String, String> pair = Tuple2.of("", "");
    assertEquals(
        otherKeys,
        Meanings.difference(
            meaning(pair, pairs -> pairs.keyBy(one -> one.f0).reduce((one, other) -> one)),
            meaning(pair, pairs -> pairs.keyBy(one -> one.f1).reduce((one, other) -> one))));
  }

  @Test
  void theKeysOfAFunctionWithoutStateMayChange() {
    assertEquals("", ofSales(sales -> sales.keyBy(sale -> sale.shop).map(sale -> sale.cents)));
  }

  @Test
  void anotherAggregationDiffers() {
    Optional<String> other = Optional.of("its aggregation gives other results");
    assertEquals(other, afterSumByShop(sales -> sales.keyBy(sale -> sale.shop).max("cents")));
    assertEquals(other, afterSumByShop(sales -> sales.keyBy(sale -> sale.shop).sum("items")));
  }

  @Test
  void otherWindowsDiffer() {
    Function<Duration, String> windows =
        size ->
            ofSales(
                sales ->
                    sales
                        .keyBy(sale -> sale.shop)
                        .window(TumblingEventTimeWindows.of(size))
                        .sum("cents"));
    assertEquals(
        Optional.of("TumblingEventTimeWindows(1000) -> TumblingEventTimeWindows(2000)"),
        Meanings.difference(
            windows.apply(Duration.ofSeconds(1)), windows.apply(Duration.ofSeconds(2))));
  }

  @Test
  void aFilterAndAnotherSpellingOfTheKeyDoNot() {
    assertEquals(
        Optional.empty(),
        afterSumByShop(
            sales ->
                sales
                    .filter(sale -> sale.cents > 0)
                    .keyBy(sale -> String.valueOf(sale.shop))
                    .sum("cents")));
  }

  @Test
  void aKeyFunctionThatThrowsOrDrawsItsKeysIsNotJudged() {
    assertEquals(
        Optional.empty(),
        afterSumByShop(sales -> sales.keyBy(sale -> sale.shop.split("/", -1)[1]).sum("cents")));
    assertEquals(
        Optional.empty(),
        afterSumByShop(sales -> sales.keyBy(sale -> UUID.randomUUID().toString()).sum("cents")));
  }

  @ParameterizedTest
  @CsvSource({
    "shop, MAX(cents) AS total, true",
    "shop, SUM(items) AS total, true",
    "town, SUM(cents) AS total, true",
    "shop, SUM(cents) AS EXPR$1, false",
    "shop, SUM(cents) AS total, false"
  })
  void inSqlAnotherFunctionOrKeyCountsAndAnotherNameDoesNot(
      String key, String value, boolean differs) {
    String before = Meanings.ofDescription(LINE.formatted("shop", "SUM(cents) AS total"));
    assertEquals(
        differs,
        Meanings.difference(before, Meanings.ofDescription(LINE.formatted(key, value)))
            .isPresent());
  }
}
