package io.cairn.trial;

import static io.cairn.trial.TrialJobs.assertBlames;
import static io.cairn.trial.TrialJobs.byKey;
import static io.cairn.trial.TrialJobs.numbers;
import static io.cairn.trial.TrialJobs.withoutKills;
import static io.cairn.trial.TrialJobs.writing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Aggregate;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.Windows;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;

/** A merge that loses records is found, and one that merely differs from add is not blamed. */
class MergeTrialTest {
  private static final Windows SLIDING =
      Windows.sliding(Duration.ofMillis(60), Duration.ofMillis(20));

  private record Of<A>(
      A begin, BiFunction<A, Long, A> adds, BinaryOperator<A> merges, Class<A> type)
      implements Aggregate<Long, A, A> {
    @Override
    public A add(A accumulator, Long record) {
      return adds.apply(accumulator, record);
    }

    @Override
    public A merge(A one, A other) {
      return merges.apply(one, other);
    }

    @Override
    public A result(A accumulator) {
      return accumulator;
    }

    @Override
    public Serializer<A> serializer() {
      return Serializers.of(type);
    }
  }

  record Both(long count, long sum) {}

  private static Of<Long> sum(BinaryOperator<Long> merge) {
    return new Of<>(0L, Long::sum, merge, Long.class);
  }

  private static <A> Job job(Windows windows, Aggregate<Long, A, A> aggregate) {
    return writing(
        job ->
            byKey(numbers(job, "numbers", 1))
                .window(windows)
                .aggregate("totals", aggregate, (key, window, value) -> "" + value, String.class));
  }

  /** Checks the merge on numbers, without running the job. */
  private static <A> List<String> notes(Windows windows, Aggregate<Long, A, A> aggregate) {
    JobArguments arguments = JobArguments.of(Map.of("output", "file:///unused"));
    JobPlan plan = JobDefinition.of(job(windows, aggregate), arguments).plan();
    Samples samples = new Samples(plan);
    for (long number = 1; number < 100; number++) {
      samples.reading(new Probe.Task("totals", 0), number, number);
    }
    return MergeCheck.check(plan, samples);
  }

  private static <A> void assertFound(Windows windows, Of<A> aggregate, String mistake) {
    String message =
        assertThrows(AssertionError.class, () -> notes(windows, aggregate)).getMessage();
    assertTrue(message.contains("operator 'totals' " + mistake), message);
  }

  @Test
  void theTrialNamesAMergeThatDropsOneSide() {
    assertBlames(
        withoutKills(job(SLIDING, sum((one, other) -> one))),
        "the method merge of the aggregate of operator 'totals' drops its second accumulator",
        "adding 2 records gives '8', but merging the accumulators for '0' and '8' gives '0'");
  }

  @Test
  void aDroppedSideIsFoundEvenIfEmptyAccumulatorsAreHandled() {
    Of<Long> later = sum((one, other) -> other == 0 ? one : other);
    assertFound(SLIDING, later, "drops its first accumulator");
    assertFound(Windows.session(Duration.ofMillis(20)), later, "drops its first accumulator");
  }

  @Test
  void oneForgottenComponentIsFound() {
    assertFound(
        SLIDING,
        new Of<>(
            new Both(0, 0),
            (both, number) -> new Both(both.count() + 1, both.sum() + number),
            (one, other) -> new Both(one.count() + other.count(), other.sum()),
            Both.class),
        "loses or changes a part");
  }

  @Test
  void aMergeThatIsNeverCalledIsNotJudged() {
    assertEquals(
        List.of(), notes(Windows.tumbling(Duration.ofMillis(20)), sum((one, other) -> one)));
  }

  @Test
  void correctMergesPass() {
    Of<Long> last = new Of<>(0L, (old, number) -> number, (one, other) -> other, Long.class);
    Of<Long> any = new Of<>(0L, (old, number) -> old == 0 ? number : old, Long::max, Long.class);
    Of<Float> rounding =
        new Of<>(
            0f, (sum, number) -> sum + number / 7f, (a, b) -> (a / 3 + b / 3) * 3, Float.class);

    assertEquals(List.of(), notes(SLIDING, sum(Long::sum)));
    assertEquals(List.of(), notes(SLIDING, last));
    assertEquals(List.of(), notes(SLIDING, any));
    assertEquals(List.of(), notes(SLIDING, rounding));
  }

  @Test
  void aMergeByAnotherRuleGetsANote() {
    List<String> notes = notes(SLIDING, sum((one, other) -> one | other));

    assertTrue(
        notes.toString().contains("merge and add of operator 'totals' disagree"), notes::toString);
  }
}
