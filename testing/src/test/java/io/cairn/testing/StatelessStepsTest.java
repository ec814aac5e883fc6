package io.cairn.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.OperatorDescription;
import io.cairn.api.Output;
import io.cairn.api.SideOutput;
import io.cairn.api.Stream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the short form of the job API: steps, {@code reduce} and {@code mapWithState}. */
class StatelessStepsTest {
  record Count(String word, long count) {}

  private static void words(String line, Output<String> out) throws Exception {
    for (String word : line.split(" ", -1)) {
      out.emit(word);
    }
  }

  private static Stream<Count> counts(Stream<String> words) {
    return words
        .map(word -> new Count(word, 1), Count.class)
        .keyBy(Count::word, String.class)
        .reduce("counts", (sum, one) -> new Count(sum.word(), sum.count() + one.count()));
  }

  @Test
  void stepsAreNoOperatorsAndOperatorsGetTheDefaultParallelism() {
    JobDefinition job =
        JobDefinition.of(
            (builder, arguments) ->
                counts(
                        builder
                            .parallelism(3)
                            .source("lines", () -> null, String.class)
                            .flatMap(StatelessStepsTest::words, String.class)
                            .filter(word -> !word.isEmpty()))
                    .sink("out", 1, () -> new ListSink<>(new ArrayList<>())),
            JobArguments.none());

    assertEquals(
        List.of("lines 3", "counts 3", "out 1"),
        job.graph().operators().stream().map(StatelessStepsTest::describe).toList());
  }

  private static String describe(OperatorDescription operator) {
    return operator.id() + " " + operator.parallelism();
  }

  @Test
  void aNewVersionAddsAndRemovesStepsAndKeepsItsState() throws Exception {
    try (var run = StreamRun.of(String.class, StatelessStepsTest::counts)) {
      run.process("a", "b");
      run.upgrade(
          lines ->
              counts(
                  lines
                      .flatMap(StatelessStepsTest::words, String.class)
                      .filter(word -> !word.equals("b"))));
      run.process("a b");
      run.upgrade(StatelessStepsTest::counts);
      run.process("b");

      assertEquals(
          List.of(new Count("a", 1), new Count("b", 1), new Count("a", 2), new Count("b", 2)),
          run.emitted());
    }
  }

  @Test
  void stateOfMapWithStateSurvivesAFailureAndARescale() throws Exception {
    try (var run =
        StreamRun.of(
            String.class,
            words ->
                words
                    .keyBy(word -> word, String.class)
                    .mapWithState(
                        "seen",
                        Long.class,
                        (word, seen) -> {
                          seen.put(seen.getOr(0L) + 1);
                          return word + seen.get();
                        },
                        String.class))) {
      run.process("a");
      run.checkpoint();
      run.process("a");
      run.fail();
      run.rescale(3);
      run.process("a");

      assertEquals(List.of("a1", "a2", "a3"), run.emitted());
    }
  }

  @Test
  void aStepThatTwoEdgesShareRunsOnceForEachRecord() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    try (var run =
        StreamRun.of(
            Long.class,
            numbers -> {
              Stream<Integer> numbered = numbers.map(n -> calls.incrementAndGet(), Integer.class);
              return numbered.filter(n -> n > 0).union(numbered.map(n -> -n, Integer.class));
            })) {
      run.process(7L, 7L);
      run.checkpoint();
      run.process(7L);
      run.fail();

      assertEquals(List.of(-4, -2, -1, 1, 2, 4), run.emitted().stream().sorted().toList());
    }
  }

  @Test
  void aStepThatChangesAMutableRecordChangesItsOwnCopy() throws Exception {
    try (var run =
        StreamRun.of(
            byte[].class,
            arrays ->
                arrays
                    .map(array -> (int) ++array[0], Integer.class)
                    .union(arrays.map(array -> (int) ++array[0], Integer.class)))) {
      run.process(new byte[] {0}, new byte[] {0});

      assertEquals(List.of(1, 1, 1, 1), run.emitted());
    }
  }

  @Test
  void aStepCanEmitToASideOutput() throws Exception {
    SideOutput<Long> odd = new SideOutput<>("odd", Long.class);
    try (var run =
        StreamRun.of(
            Long.class,
            numbers ->
                numbers.flatMap(
                    (n, out) -> {
                      if (n % 2 == 0) {
                        out.emit(n);
                      } else {
                        out.emit(odd, n);
                      }
                    },
                    Long.class),
            odd)) {
      run.process(1L, 2L, 3L);

      assertEquals(List.of(2L), run.emitted());
      assertEquals(List.of(1L, 3L), run.emitted(odd));
    }
  }

  @Test
  void aMapThatReturnsNullFailsWithTheWayOut() throws Exception {
    try (var run = StreamRun.of(Long.class, numbers -> numbers.map(n -> null, Long.class))) {
      String message = assertThrows(NullPointerException.class, () -> run.process(1L)).getMessage();

      assertTrue(message.contains("use filter or flatMap"), message);
    }
  }

  @Test
  void aNullComponentPassesChannelsAndState() throws Exception {
    try (var run =
        StreamRun.of(
            Count.class,
            counts ->
                counts
                    .keyBy(Count::count, Long.class)
                    .reduce("first", 2, (first, next) -> first))) {
      run.process(new Count(null, 1));
      run.checkpoint();
      run.fail();
      run.process(new Count("later", 1));

      assertEquals(List.of(new Count(null, 1), new Count(null, 1)), run.emitted());
    }
  }
}
