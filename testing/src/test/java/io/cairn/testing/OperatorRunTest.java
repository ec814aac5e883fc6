package io.cairn.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Operator;
import io.cairn.api.OperatorState;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.TaskContext;
import io.cairn.api.Timers;
import io.cairn.api.ValueState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorRunTest {
  @TempDir Path directory;

  /** Emits how often a word has come, ten milliseconds after each thousand. */
  private static final class Counts implements KeyedOperator<String, String, String> {
    private ValueState<Long> count;
    private Timers timers;

    @Override
    public void open(KeyedContext context) {
      count = context.value("count", Serializers.longs());
      timers = context.timers();
    }

    @Override
    public void process(String word, String record, Output<String> out) throws Exception {
      if (word.isEmpty()) {
        throw new IllegalStateException("no word");
      }
      count.put(count.getOr(0L) + 1);
      timers.set(1_010);
    }

    @Override
    public void onTimer(String word, long atMillis, Output<String> out) throws Exception {
      out.emit(atMillis + " " + word + " " + count.getOr(0L));
    }
  }

  private static OperatorRun<String, String> counts() throws Exception {
    return OperatorRun.ofKeyed(Counts::new, word -> word, Serializers.string());
  }

  /** Keeps what it has seen in a list that is shared out. */
  private static final class Seen implements Operator<Integer, Integer> {
    private OperatorState<Integer> seen;

    @Override
    public void open(TaskContext context) {
      seen =
          context.operatorState("seen", Serializers.integers(), OperatorState.Redistribution.SPLIT);
    }

    @Override
    public void process(Integer number, Output<Integer> out) {
      seen.add(number);
    }

    @Override
    public void endOfInput(Output<Integer> out) throws Exception {
      for (int number : seen.get()) {
        out.emit(number);
      }
    }
  }

  @Test
  void stateAndTimersSurviveAFailureAndWhatCameSinceIsUndone() throws Exception {
    try (OperatorRun<String, String> run = counts()) {
      run.process("to", "be", "to");
      run.checkpoint();
      run.process("to");
      run.advanceTo(1_010);
      assertEquals(List.of("1010 be 1", "1010 to 3"), run.emitted().stream().sorted().toList());
      run.fail();
      // The time has not gone back, so they are due again at once.
      assertEquals(List.of("1010 be 1", "1010 to 2"), run.emitted().stream().sorted().toList());
      assertEquals(Optional.of(2L), run.value("count", "to", Serializers.longs()));
      assertEquals(Optional.empty(), run.value("count", "not", Serializers.longs()));
      assertThrows(IllegalArgumentException.class, () -> run.advanceTo(1_009));
    }
  }

  @Test
  void aFailureWithoutACheckpointBeginsAnew() throws Exception {
    try (OperatorRun<String, String> run = counts()) {
      run.process("to");
      run.fail();
      assertEquals(Optional.empty(), run.value("count", "to", Serializers.longs()));
    }
  }

  @Test
  void everyKeyIsThereAtEachParallelism() throws Exception {
    String[] words = IntStream.range(0, 100).mapToObj(i -> "word" + i).toArray(String[]::new);
    try (OperatorRun<String, String> run = counts()) {
      for (int parallelism : new int[] {3, 2, 5, 1}) {
        run.process(words);
        run.rescale(parallelism);
      }
      run.process(words);
      for (String word : words) {
        assertEquals(Optional.of(5L), run.value("count", word, Serializers.longs()));
      }
      run.advanceTo(2_000);
      assertEquals(words.length, run.emitted().size());
    }
  }

  @Test
  void aLaterVersionGoesOnFromWhatWasSaved() throws Exception {
    Path saved = directory.resolve("counts-1");
    try (OperatorRun<String, String> older = counts()) {
      older.rescale(2);
      older.process("to", "be");
      older.save(saved);
    }
    try (OperatorRun<String, String> newer = counts()) {
      newer.restore(saved);
      newer.process("to");
      assertEquals(Optional.of(2L), newer.value("count", "to", Serializers.longs()));
    }
  }

  @Test
  void listsAreSharedOut() throws Exception {
    try (OperatorRun<Integer, Integer> run = OperatorRun.of(Seen::new)) {
      run.process(1, 2, 3, 4, 5);
      run.rescale(3);
      run.process(6);
      run.fail();
      run.process(7);
      run.endOfInput();
      assertEquals(List.of(1, 2, 3, 4, 5, 7), run.emitted().stream().sorted().toList());
    }
  }

  @Test
  void whatTheOperatorThrowsComesOut() throws Exception {
    try (OperatorRun<String, String> run = counts()) {
      assertEquals(
          "no word", assertThrows(IllegalStateException.class, () -> run.process("")).getMessage());
    }
  }
}
