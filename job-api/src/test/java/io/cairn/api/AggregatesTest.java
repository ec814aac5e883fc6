package io.cairn.api;

import static io.cairn.api.Aggregates.all;
import static io.cairn.api.Aggregates.count;
import static io.cairn.api.Aggregates.max;
import static io.cairn.api.Aggregates.maxBy;
import static io.cairn.api.Aggregates.maxDouble;
import static io.cairn.api.Aggregates.maxLong;
import static io.cairn.api.Aggregates.min;
import static io.cairn.api.Aggregates.minBy;
import static io.cairn.api.Aggregates.minDouble;
import static io.cairn.api.Aggregates.minLong;
import static io.cairn.api.Aggregates.sumDecimal;
import static io.cairn.api.Aggregates.sumDouble;
import static io.cairn.api.Aggregates.top;
import static java.util.Comparator.comparing;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.Aggregates.Five;
import io.cairn.api.Aggregates.Four;
import io.cairn.api.Aggregates.Two;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class AggregatesTest {
  private static final Sale CHEAP = new Sale(-3, new BigDecimal("0.1"));
  private static final Sale DEAR = new Sale(-2, new BigDecimal("2.25"));
  private static final Sale AS_DEAR = new Sale(-4, new BigDecimal("2.250"));
  private static final Sale UNPRICED = new Sale(-1, null);

  record Sale(long id, BigDecimal eur) {}

  /** Returns the result, after checking that it is the same wherever the records are split. */
  private static <A, V> V resultOf(Aggregate<Sale, A, V> aggregate, Sale... sales)
      throws IOException {
    List<Sale> all = List.of(sales);
    V result = aggregate.result(stored(aggregate, all));
    for (int split = 0; split <= all.size(); split++) {
      A later = stored(aggregate, all.subList(split, all.size()));
      V ofLater = aggregate.result(later);
      A merged = aggregate.merge(stored(aggregate, all.subList(0, split)), later);
      assertEquals(result, aggregate.result(merged));
      assertEquals(ofLater, aggregate.result(later), "the second accumulator has changed");
    }
    return result;
  }

  private static <A> A stored(Aggregate<Sale, A, ?> aggregate, List<Sale> sales)
      throws IOException {
    byte[] bytes = bytes(aggregate, sales);
    return aggregate.serializer().read(new ByteReader(bytes, 0, bytes.length));
  }

  private static <A> byte[] bytes(Aggregate<Sale, A, ?> aggregate, List<Sale> sales)
      throws IOException {
    A accumulator = aggregate.begin();
    for (Sale sale : sales) {
      accumulator = aggregate.add(accumulator, sale);
    }
    ByteWriter out = new ByteWriter();
    aggregate.serializer().write(accumulator, out);
    return out.copy();
  }

  private static Aggregate<Sale, ?, Five<Long, BigDecimal, Double, BigDecimal, BigDecimal>>
      ofPrices() {
    return all(
        count(),
        sumDecimal(Sale::eur),
        sumDouble(Sale::eur),
        min(Sale::eur, BigDecimal.class),
        max(Sale::eur, BigDecimal.class));
  }

  @Test
  void nullValuesAreSkipped() throws IOException {
    assertEquals(
        new Five<>(4L, new BigDecimal("2.35"), 2.35, CHEAP.eur(), DEAR.eur()),
        resultOf(ofPrices(), UNPRICED, DEAR, CHEAP, UNPRICED));
  }

  @Test
  void onlyNullValuesGiveASumOfZeroAndNoExtremes() throws IOException {
    assertEquals(new Five<>(1L, BigDecimal.ZERO, 0.0, null, null), resultOf(ofPrices(), UNPRICED));
  }

  @Test
  void theExtremesOfPrimitivesMayBeNegative() throws IOException {
    assertEquals(
        new Four<>(-4L, -2L, -4.0, -2.0),
        resultOf(
            all(minLong(Sale::id), maxLong(Sale::id), minDouble(Sale::id), maxDouble(Sale::id)),
            CHEAP,
            AS_DEAR,
            DEAR));
  }

  @Test
  void ofRecordsWithEqualValuesTheFirstIsKept() throws IOException {
    Aggregate<Sale, ?, Two<Sale, Sale>> extremes =
        all(minBy(Sale::eur, Sale.class), maxBy(Sale::eur, Sale.class));
    assertEquals(new Two<>(CHEAP, DEAR), resultOf(extremes, UNPRICED, DEAR, CHEAP, AS_DEAR));
    assertEquals(new Two<>(AS_DEAR, AS_DEAR), resultOf(extremes, AS_DEAR, DEAR));
    assertEquals(new Two<>(null, null), resultOf(extremes, UNPRICED));
  }

  @Test
  void topTakesTheClassOfTheRecords() throws IOException {
    assertEquals(
        List.of(AS_DEAR, CHEAP),
        resultOf(top(2, comparing(Sale::id), Sale.class), CHEAP, DEAR, AS_DEAR));
  }

  @Test
  void theStoredFormOfTheAccumulatorsStays() throws IOException {
    assertEquals(
        "all(long,bigdecimal,double,extreme(bigdecimal),extreme(bigdecimal))",
        ofPrices().serializer().schema());
    String decimal = "00000001" + "01" + "01";
    assertEquals(
        "0000000000000001" + decimal + "3fb999999999999a" + "01" + decimal + "01" + decimal,
        HexFormat.of().formatHex(bytes(ofPrices(), List.of(CHEAP))));
  }
}
