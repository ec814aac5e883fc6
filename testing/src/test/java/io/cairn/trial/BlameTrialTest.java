package io.cairn.trial;

import static io.cairn.trial.TrialJobs.around;
import static io.cairn.trial.TrialJobs.byKey;
import static io.cairn.trial.TrialJobs.keyed;
import static io.cairn.trial.TrialJobs.numbers;
import static io.cairn.trial.TrialJobs.runningSums;
import static io.cairn.trial.TrialJobs.withoutKills;
import static io.cairn.trial.TrialJobs.writing;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.AsyncCalls;
import io.cairn.api.Job;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Timers;
import io.cairn.api.ValueState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The trial names the culprit and its mistake, and suspects nothing else. */
@Tag("slow")
class BlameTrialTest {

  private static void assertBlamesOnly(JobTrial trial, String reason, String cure) {
    String message = String.valueOf(assertThrows(AssertionError.class, trial::check).getMessage());
    assertTrue(message.contains("\n  likely reason: " + reason), message);
    assertTrue(message.contains(cure), message);
    assertFalse(message.contains("clock") || message.contains("lines"), message);
  }

  record Seen(Set<Long> numbers) {}

  @Test
  void aChangeOfASetFromStateGetsAdvice() {
    Job job =
        around(
            keyed(
                context -> {
                  ValueState<Seen> seen = context.value("seen", Seen.class);
                  return (key, number) -> {
                    if (seen.get() == null) {
                      seen.put(new Seen(new HashSet<>()));
                    }
                    return number + " " + seen.get().numbers().add(number);
                  };
                }));

    assertBlamesOnly(
        withoutKills(job),
        "operator 'suspect' or a step next to it changes an unmodifiable collection at"
            + " BlameTrialTest.java:",
        "change a copy, and store it with put(…)");
  }

  /** Its buffer is empty after a half and after each third of the input. */
  private static final class Bundles implements Operator<Long, String> {
    private final Deque<Long> waiting = new ArrayDeque<>();

    @Override
    public void process(Long number, Output<String> out) throws Exception {
      waiting.add(number);
      if (waiting.size() == TrialJobs.RECORDS / 6) {
        while (!waiting.isEmpty()) {
          out.emit("number " + waiting.remove());
        }
      }
    }
  }

  @Test
  void aBufferInAFieldIsNamedWhicheverTaskDies() {
    Job job =
        writing(
            builder ->
                numbers(builder, "numbers", 1).process("bundles", 1, Bundles::new, String.class));

    assertBlamesOnly(
        JobTrial.of(job),
        "operator 'bundles' gives different results after a restart",
        "it changes the field Bundles.waiting, which no checkpoint holds");
  }

  private static final class Reminders implements KeyedOperator<Long, Long, String> {
    private Timers timers;
    private long newest;

    @Override
    public void open(KeyedContext context) {
      timers = context.eventTimers();
    }

    @Override
    public void process(Long key, Long number, Output<String> out) {
      newest = number;
      timers.set(number + 5);
    }

    @Override
    public void onTimer(Long key, long atMillis, Output<String> out) throws Exception {
      out.emit(atMillis + " reminds of " + newest);
    }
  }

  @Test
  void aFieldThatAllKeysShareIsNamed() {
    assertBlamesOnly(
        JobTrial.of(around(Reminders::new)),
        "operator 'suspect' shares the field Reminders.newest between all keys",
        "keep what belongs to a key in keyed state");
  }

  private static CompletableFuture<Long> answerLater(Long number) {
    long micros = ThreadLocalRandom.current().nextLong(5_000);
    return new CompletableFuture<Long>().completeOnTimeout(number, micros, TimeUnit.MICROSECONDS);
  }

  @Test
  void callsWithoutOrderAreNamed() {
    Job job =
        writing(
            builder ->
                byKey(
                        numbers(builder, "numbers", 1)
                            .processAsync(
                                "lookup",
                                1,
                                () -> AsyncCalls.one(BlameTrialTest::answerLater),
                                Long.class))
                    .process("sums", 1, runningSums(), String.class));

    assertBlamesOnly(
        JobTrial.of(job),
        "operator 'lookup' emits its results in the order in which its calls complete, but 'sums'",
        "call inOrder()");
  }
}
