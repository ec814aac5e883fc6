package io.cairn.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ValueComparisonTest {
  private static final class Node {
    private final long value;
    private transient long cache;
    private @Nullable Node next;

    Node(long value) {
      this.value = value;
    }

    @Override
    public String toString() {
      return value + " " + cache + " " + (next != null);
    }
  }

  private static List<String> losses(Object given, Object copy) {
    return ValueComparison.losses(given, copy).stream().map(ValueComparison.Loss::text).toList();
  }

  @Test
  void valuesThatDifferOnlyInTheirFormAreAlike() {
    assertEquals(List.of(), losses(new ArrayList<>(List.of(1, 2)), List.of(1, 2)));
    assertEquals(List.of(), losses(new TreeSet<>(Set.of(1, 2)), List.of(2, 1)));
    assertEquals(List.of(), losses(new PriorityQueue<>(List.of(1, 3, 2)), List.of(1, 2, 3)));
    assertEquals(
        List.of(), losses(Map.of(new Node(1), Double.NaN), Map.of(new Node(1), Double.NaN)));
    assertEquals(
        List.of(), losses(Optional.of(new BigDecimal("1.5")), Optional.of(new BigDecimal("1.50"))));
    assertEquals(List.of(), losses(List.of(new byte[] {1}), List.of(new byte[] {1})));
  }

  @Test
  void transientFieldsAndCyclesAreNoLoss() {
    Node given = new Node(1);
    given.cache = 7;
    given.next = given;
    Node copy = new Node(1);
    copy.next = copy;
    assertEquals(List.of(), losses(given, copy));
  }

  @Test
  void aLossNamesItsPlaceAndStaysText() {
    assertEquals(
        List.of("value[1][…] was 'a\\x1b\\n', and is read back as 'a'"),
        losses(List.of(Map.of(), Map.of(1, "a\u001b\n")), List.of(Map.of(), Map.of(1, "a"))));
    assertEquals(1, losses(new AtomicLong(1), new AtomicLong(0)).size());
    assertEquals(1, losses(Instant.ofEpochSecond(1, 1), Instant.ofEpochSecond(1)).size());
    assertEquals(1, losses(Set.of(1, 2), Set.of(1)).size());
    assertEquals(1, losses(new long[] {1, 2}, new long[] {1, 3}).size());
  }

  @Test
  void aFieldWithoutEqualsIsOnlyADoubtAndCanBeRepaired() {
    Node copy = new Node(0);
    assertFalse(ValueComparison.repair(List.of(new Node(5)), List.of(copy)).get(0).isCertain());
    assertEquals(5, copy.value);
    assertTrue(ValueComparison.losses(List.of(5), List.of(0)).get(0).isCertain());
  }
}
