package io.cairn.testing;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Default;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.OperatorState;
import io.cairn.api.Output;
import io.cairn.api.RenamedFrom;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.Stream;
import io.cairn.api.Ttl;
import io.cairn.api.ValueState;
import io.cairn.api.Windows;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The built-in operators and operator state keep their values when a record changes. */
class SchemaChangeTest {
  @TempDir private Path directory;

  record Old(int second, int sum) {}

  record New(@Default("1") int count, @RenamedFrom("sum") long total, int second) {}

  record Text(String text) {}

  record Brief(int second) {}

  private static Stream<Old> olds(Stream<Integer> seconds) {
    return seconds
        .map(second -> new Old(second, second), Old.class)
        .withWatermarks(old -> Instant.ofEpochSecond(old.second()), ofDays(1));
  }

  private static Stream<New> news(Stream<Integer> seconds) {
    return seconds
        .map(second -> new New(1, second, second), New.class)
        .withWatermarks(one -> Instant.ofEpochSecond(one.second()), ofDays(1));
  }

  private static <T> Stream<String> sums(Stream<T> records, int panes, BinaryOperator<T> sum) {
    return records
        .keyBy(any -> "all", String.class)
        .window(Windows.sliding(ofSeconds(panes), ofSeconds(1)))
        .reduce("sums", sum)
        .map(Object::toString, String.class);
  }

  /** With 64 panes the window keeps a tree, whose summaries would each count as one record. */
  @ParameterizedTest
  @ValueSource(ints = {8, 64})
  void anOpenWindowGoesOnWithConvertedAccumulators(int panes) throws Exception {
    BinaryOperator<Old> before = (a, b) -> new Old(b.second(), a.sum() + b.sum());
    BinaryOperator<New> after =
        (a, b) -> new New(a.count() + b.count(), a.total() + b.total(), b.second());
    try (var run = StreamRun.of(Integer.class, in -> sums(olds(in), panes, before))) {
      run.clockReaches(Instant.parse("2027-01-01T00:00:00Z"));
      for (int second = 0; second < 100; second++) {
        run.process(second);
      }
      run.timeReaches(Instant.ofEpochSecond(100));
      run.upgrade(in -> sums(news(in), panes, after));
      run.process(100);
      run.timeReaches(Instant.ofEpochSecond(101));
      long total = (long) panes * (201 - panes) / 2;
      List<String> emitted = run.emitted();
      assertEquals(new New(panes, total, 100).toString(), emitted.get(emitted.size() - 1));
    }
  }

  private static <T> Stream<String> joined(Stream<T> records, Function<T, Integer> second) {
    var even = records.filter(one -> second.apply(one) % 2 == 0).keyBy(any -> "all", String.class);
    var odd = records.filter(one -> second.apply(one) % 2 == 1).keyBy(any -> "all", String.class);
    return even.join(odd, ofSeconds(0), ofSeconds(5))
        .map("pairs", (left, right) -> left + " " + second.apply(right), String.class);
  }

  @Test
  void aJoinFindsTheRecordsThatTheOldVersionHasKept() throws Exception {
    try (var run = StreamRun.of(Integer.class, in -> joined(olds(in), Old::second))) {
      run.clockReaches(Instant.parse("2027-01-01T00:00:00Z"));
      run.process(2, 4);
      run.upgrade(in -> joined(news(in), New::second));
      run.process(5);
      run.endOfInput();
      assertEquals(List.of(new New(1, 2, 2) + " 5", new New(1, 4, 4) + " 5"), run.emitted());
    }
  }

  /** Emits its list and its value with a TTL, and then keeps the given element in both. */
  private static <T> OperatorRun<String, String> keeping(
      Serializer<T> type, T element, OperatorState.Redistribution sharing) throws Exception {
    return OperatorRun.ofKeyed(
        () ->
            new KeyedOperator<String, String, String>() {
              private OperatorState<T> list;
              private ValueState<T> value;

              @Override
              public void open(KeyedContext context) {
                list = context.operatorState("kept", type, sharing);
                value = context.value("last", type, Ttl.of(ofDays(1)).processingTime());
              }

              @Override
              public void process(String key, String record, Output<String> out) throws Exception {
                out.emit(list.get() + " " + value.get());
                list.add(element);
                value.put(element);
              }
            },
        word -> word,
        Serializers.string());
  }

  private Path saved(OperatorState.Redistribution sharing) throws Exception {
    try (var run = keeping(Serializers.of(Old.class), new Old(3, 4), sharing)) {
      run.process("a");
      run.save(directory.resolve("old"));
    }
    return directory.resolve("old");
  }

  @ParameterizedTest
  @EnumSource(OperatorState.Redistribution.class)
  void operatorStateAndStateWithATtlFollowTwoUpgrades(OperatorState.Redistribution sharing)
      throws Exception {
    try (var run = keeping(Serializers.of(New.class), new New(2, 5, 6), sharing)) {
      run.restore(saved(sharing));
      run.process("a");
      assertEquals(List.of(List.of(new New(1, 4, 3)) + " " + new New(1, 4, 3)), run.emitted());
      run.save(directory.resolve("new"));
    }
    var texts =
        Serializers.of(Text.class).migratedFrom(New.class, one -> new Text("" + one.total()));
    try (var run = keeping(texts, new Text(""), sharing)) {
      run.restore(directory.resolve("new"));
      run.process("a");
      assertEquals(List.of("[Text[text=4], Text[text=5]] Text[text=5]"), run.emitted());
    }
  }

  @Test
  void aDroppedComponentNeedsConsentAndCostsNothingElse() throws Exception {
    var sharing = OperatorState.Redistribution.SPLIT;
    Path saved = saved(sharing);
    try (var run = keeping(Serializers.of(Brief.class), new Brief(0), sharing)) {
      String refusal =
          assertThrows(IncompatibleStateException.class, () -> run.restore(saved)).getMessage();
      assertTrue(
          refusal.endsWith("--drop-component operator/kept.sum --drop-component operator/last.sum"),
          refusal);
    }
    try (var run = keeping(Serializers.of(Brief.class), new Brief(0), sharing)) {
      run.restore(saved, "kept.sum", "last.sum");
      run.process("a");
      assertEquals(List.of("[Brief[second=3]] Brief[second=3]"), run.emitted());
    }
  }

  record Noted(@Default("1") int count, @RenamedFrom("sum") int total, int second) {}

  /** With 64 panes the new windows have a tree, which the old ones had not. */
  @ParameterizedTest
  @ValueSource(ints = {2, 64})
  void theOldVersionReturnsAfterTheWindowsAndTheAccumulatorHaveChangedAtOnce(int panes)
      throws Exception {
    Function<Stream<Integer>, Stream<String>> old =
        in -> sums(olds(in), 1, (a, b) -> new Old(b.second(), a.sum() + b.sum()));
    try (var run = StreamRun.of(Integer.class, old)) {
      run.process(1);
      run.upgrade(
          in ->
              sums(
                  in.map(second -> new Noted(1, second, second), Noted.class)
                      .withWatermarks(one -> Instant.ofEpochSecond(one.second()), ofDays(1)),
                  panes,
                  (a, b) -> new Noted(1, a.total() + b.total(), b.second())));
      for (int second = 2; second <= 30; second++) {
        run.process(second);
      }
      run.upgrade(old);
      run.endOfInput();
      assertEquals("Old[second=1, sum=1]", run.emitted().get(0));
      assertTrue(run.emitted().contains("Old[second=30, sum=" + (panes == 2 ? 59 : 464) + "]"));
    }
  }
}
